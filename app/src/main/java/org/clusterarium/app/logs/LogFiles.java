package org.clusterarium.app.logs;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.function.IOSupplier;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.PastedLine;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Log files of servers, read from disk: plain or compressed, single, in folders or in ZIP files.
 *
 * @param files the files that have at least one line from a server
 * @param complaints the files that are damaged, unreadable or left out
 */
public record LogFiles(List<LogFile> files, List<LogGap> complaints) {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};
    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};

    /** The folder in which macOS packs the attributes of files. */
    private static final String MAC_ATTRIBUTES = "__MACOSX/";

    public LogFiles {
        files = List.copyOf(files);
        complaints = List.copyOf(complaints);
    }

    /** What was read of a file, and what is wrong with it. */
    private record Outcome(Optional<LogFile> file, List<LogGap> complaints) {}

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
        List<Outcome> read =
                all.parallelStream().flatMap(path -> read(path, zone).stream()).toList();
        read.forEach(one -> complaints.addAll(one.complaints()));
        return new LogFiles(
                read.stream()
                        .flatMap(one -> one.file().stream())
                        .filter(file -> !file.isForeign())
                        .toList(),
                complaints);
    }

    /** Reads a file, or each file that is packed in it. */
    private static List<Outcome> read(Path path, ZoneId zone) {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(path))) {
            return beginsWith(raw, ZIP_MAGIC)
                    ? readZip(path, zone)
                    : List.of(read(
                            new LogFile(
                                    path.toString(),
                                    zone,
                                    Files.getLastModifiedTime(path).toInstant()),
                            () -> raw));
        } catch (IOException e) {
            return List.of(new Outcome(
                    Optional.empty(), List.of(new LogGap.FileUnreadable(path.toString(), Failures.message(e)))));
        }
    }

    private static List<Outcome> readZip(Path path, ZoneId zone) throws IOException {
        // a name that is not marked as UTF-8 is in an unknown code page, and this one refuses no byte
        try (ZipFile zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1)) {
            return zip.stream()
                    .filter(entry -> !entry.isDirectory() && !entry.getName().startsWith(MAC_ATTRIBUTES))
                    .sorted(Comparator.comparing(ZipEntry::getName))
                    .map(entry -> read(
                            new LogFile(path + "/" + entry.getName(), zone, Instant.ofEpochMilli(entry.getTime())),
                            () -> new BufferedInputStream(zip.getInputStream(entry))))
                    .toList();
        }
    }

    private static Outcome read(LogFile file, IOSupplier<InputStream> content) {
        List<LogGap> complaints = new ArrayList<>();
        JsonLine json = new JsonLine();
        // servers log the bytes of keys and names as they are
        try (InputStream raw = content.get();
                BufferedReader lines =
                        new BufferedReader(TextFiles.decode(unpacked(raw), CodingErrorAction.REPLACE), 1 << 16)) {
            for (String written = lines.readLine(); written != null; written = lines.readLine()) {
                String line = PastedLine.bare(written);
                // Valkey's own JSON needs no unwrapping
                file.add(line.startsWith("{") && !line.startsWith("{\"pid\":") ? json.plain(line) : line);
            }
        } catch (EOFException | ZipException e) {
            complaints.add(new LogGap.FileDamaged(file.name()));
        } catch (IOException e) {
            complaints.add(new LogGap.FileUnreadable(file.name(), Failures.message(e)));
        }
        if (file.isForeign() && complaints.isEmpty()) {
            complaints.add(new LogGap.FileForeign(file.name()));
        }
        return new Outcome(Optional.of(file), complaints);
    }

    private static InputStream unpacked(InputStream raw) throws IOException {
        return beginsWith(raw, GZIP_MAGIC) ? new GZIPInputStream(raw, 1 << 16) : raw;
    }

    private static boolean beginsWith(InputStream raw, byte[] magic) throws IOException {
        raw.mark(magic.length);
        byte[] first = raw.readNBytes(magic.length);
        raw.reset();
        return Arrays.equals(first, magic);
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
