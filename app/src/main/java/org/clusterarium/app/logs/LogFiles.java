package org.clusterarium.app.logs;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.text.Failures;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Log files of servers, read from disk: plain or compressed, single or in folders.
 *
 * @param files the files that have at least one line from a server
 * @param complaints the files that are damaged, unreadable or left out
 */
public record LogFiles(List<LogFile> files, List<LogGap> complaints) {
    private static final int GZIP_MAGIC = 0x1f8b;

    public LogFiles {
        files = List.copyOf(files);
        complaints = List.copyOf(complaints);
    }

    /** What was read of a file, and what is wrong with it. */
    private record Outcome(LogFile file, List<LogGap> complaints) {}

    /**
     * Reads these files, and all files in these folders.
     *
     * @param zone the time zone for servers that do not log theirs
     */
    public static LogFiles read(List<Path> paths, ZoneId zone) {
        List<LogGap> complaints = new ArrayList<>();
        List<Path> all = new ArrayList<>();
        for (Path path : paths) {
            try (Stream<Path> inside = Files.walk(path)) {
                inside.filter(Files::isRegularFile).sorted().forEach(all::add);
            } catch (NoSuchFileException e) {
                complaints.add(new LogGap.FileMissing(path.toString()));
            } catch (IOException | UncheckedIOException e) {
                complaints.add(new LogGap.FileUnreadable(path.toString(), Failures.message(e)));
            }
        }
        List<Outcome> read = all.parallelStream().map(path -> read(path, zone)).toList();
        read.forEach(one -> complaints.addAll(one.complaints()));
        return new LogFiles(
                read.stream()
                        .map(Outcome::file)
                        .filter(file -> !file.isForeign())
                        .toList(),
                complaints);
    }

    private static Outcome read(Path path, ZoneId zone) {
        LogFile file = new LogFile(
                path.toString(), zone, Instant.ofEpochMilli(path.toFile().lastModified()));
        List<LogGap> complaints = new ArrayList<>();
        JsonLine json = new JsonLine();
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(path));
                BufferedReader lines =
                        new BufferedReader(new InputStreamReader(unpacked(raw), StandardCharsets.UTF_8), 1 << 16)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // Valkey's own JSON needs no unwrapping
                file.add(line.startsWith("{") && !line.startsWith("{\"pid\":") ? json.plain(line) : line);
            }
        } catch (EOFException | ZipException e) {
            complaints.add(new LogGap.FileDamaged(path.toString()));
        } catch (IOException e) {
            complaints.add(new LogGap.FileUnreadable(path.toString(), Failures.message(e)));
        }
        if (file.isForeign() && complaints.isEmpty()) {
            complaints.add(new LogGap.FileForeign(path.toString()));
        }
        return new Outcome(file, complaints);
    }

    private static InputStream unpacked(InputStream raw) throws IOException {
        raw.mark(2);
        int first = raw.read() << 8 | raw.read();
        raw.reset();
        return first == GZIP_MAGIC ? new GZIPInputStream(raw, 1 << 16) : raw;
    }

    /** Lines that Docker ({@code json-file}) or journald ({@code journalctl -o json}) wrapped into JSON. Not thread-safe. */
    static final class JsonLine {
        private final JsonFactory factory = new JsonFactory();
        private String text = "";
        private String time = "";
        private String host = "";

        /** Unwraps a line and prefixes it with its time and host. Returns it unchanged if it is not in a known JSON format. */
        String plain(String line) {
            text = "";
            time = "";
            host = "";
            try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), line)) {
                parser.nextToken();
                while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                    String field = parser.currentName();
                    if (parser.nextToken().isStructStart()) {
                        parser.skipChildren();
                    } else {
                        take(field, parser.getString());
                    }
                }
            } catch (JacksonException notJson) {
                return line;
            }
            return text.isEmpty() ? line : (time + " " + host + " " + text).stripLeading();
        }

        private void take(String field, String value) {
            switch (field) {
                case "log", "MESSAGE", "message", "msg" -> text = value.stripTrailing();
                case "time", "timestamp", "@timestamp" -> time = value;
                case "__REALTIME_TIMESTAMP" -> {
                    if (value.matches("\\d{1,18}")) {
                        time = Instant.EPOCH
                                .plus(Long.parseLong(value), ChronoUnit.MICROS)
                                .toString();
                    }
                }
                case "_HOSTNAME", "container_name", "pod", "host" -> host = value;
                default -> {}
            }
        }
    }
}
