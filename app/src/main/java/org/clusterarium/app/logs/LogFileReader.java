package org.clusterarium.app.logs;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.input.ProxyInputStream;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.serverlog.LogFile;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.LineSplitter;
import org.clusterarium.model.text.PastedLine;

/** One reading of {@link LogFiles}. Files are read in parallel, each as a stream, and share the limits. */
final class LogFileReader {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};
    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};

    /** The folder in which macOS packs the attributes of files. */
    private static final String MAC_ATTRIBUTES = "__MACOSX/";

    private final ZoneId zone;
    private final LongConsumer progress;
    private final AtomicLong files = new AtomicLong();
    private final AtomicLong lines = new AtomicLong();
    private final AtomicLong keptLines = new AtomicLong();

    /** What was read of a file, and what is wrong with it. */
    private record Outcome(Optional<LogFile> file, List<LogGap> complaints) {}

    LogFileReader(ZoneId zone, LongConsumer progress) {
        this.zone = zone;
        this.progress = progress;
    }

    LogFiles read(List<Path> paths) {
        List<LogGap> complaints = new ArrayList<>();
        List<Path> all = new ArrayList<>();
        for (Path path : paths) {
            try (Stream<Path> inside = Files.walk(path)) {
                inside.filter(Files::isRegularFile)
                        .limit(InputLimit.LOG_FILES.count() + 1L)
                        .sorted()
                        .forEach(all::add);
                InputLimit.LOG_FILES.require(all.size(), path.toString());
            } catch (NoSuchFileException e) {
                complaints.add(new LogGap.FileMissing(path.toString()));
            } catch (IOException | UncheckedIOException e) {
                complaints.add(new LogGap.FileUnreadable(path.toString(), Failures.message(e)));
            }
        }
        List<Outcome> read =
                all.parallelStream().flatMap(path -> read(path).stream()).toList();
        read.forEach(one -> complaints.addAll(one.complaints()));
        return new LogFiles(
                read.stream()
                        .flatMap(one -> one.file().stream())
                        .filter(file -> !file.isForeign())
                        .toList(),
                complaints);
    }

    /** Reads a file, or each file that is packed in it. */
    private List<Outcome> read(Path path) {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(path))) {
            InputLimit.LOG_SIZE.require(Files.size(path), path.toString());
            return beginsWith(raw, ZIP_MAGIC)
                    ? readZip(path)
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

    private List<Outcome> readZip(Path path) throws IOException {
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

    private Outcome read(LogFile file, IOSupplier<InputStream> content) {
        List<LogGap> complaints = new ArrayList<>();
        InputLimit.LOG_FILES.require(files.incrementAndGet(), file.name());
        // servers log the bytes of keys and names as they are
        try (InputStream raw = content.get();
                Reader text = TextFiles.decode(new Watched(unpacked(raw), file), CodingErrorAction.REPLACE)) {
            addLines(new LineSplitter(text, InputLimit.LINE.count()), file, complaints);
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

    private static void addLines(LineSplitter text, LogFile file, List<LogGap> complaints) throws IOException {
        JsonLine json = new JsonLine();
        for (LineSplitter.Found found = text.next(); found != LineSplitter.Found.END; found = text.next()) {
            String line = PastedLine.bare(text.line());
            // Valkey's own JSON needs no unwrapping
            file.add(line.startsWith("{") && !line.startsWith("{\"pid\":") ? json.plain(line) : line);
            if (found == LineSplitter.Found.LONG_LINE && complaints.isEmpty()) {
                complaints.add(new LogGap.LineTooLong(file.name(), file.lines()));
            }
        }
    }

    /** The bytes of a file. After each block of them, it checks the limits and reports the progress. */
    private final class Watched extends ProxyInputStream {
        private final LogFile file;
        private long bytes;
        private long countedLines;
        private long countedKeptLines;

        Watched(InputStream content, LogFile file) {
            super(content);
            this.file = file;
        }

        @Override
        protected void afterRead(int count) {
            bytes += Math.max(0, count);
            InputLimit.LOG_SIZE.require(bytes, file.name());
            InputLimit.LOG_EVENTS.require(keptLines.addAndGet(file.keptLines() - countedKeptLines), file.name());
            progress.accept(lines.addAndGet(file.lines() - countedLines));
            countedKeptLines = file.keptLines();
            countedLines = file.lines();
        }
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
}
