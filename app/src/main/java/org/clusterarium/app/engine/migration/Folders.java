package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.slf4j.LoggerFactory;

/** Reads, writes, lists and deletes the files of a migration. They hold the user's data, so only the user may read them. */
final class Folders {
    private static final TextLimits LIMITS = TextLimits.of(InputLimit.PLAN_LINES);

    private Folders() {}

    static <T> RecordFile<T> format(String name, Class<T> type) {
        return new RecordFile<>(name, type, LIMITS);
    }

    static <T> void write(RecordFile<T> format, T record, Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        format.write(record, text);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    static <T> T read(RecordFile<T> format, Path file) throws IOException {
        return format.read(new StringReader(Files.readString(file)));
    }

    /** Lists a folder, sorted by name. A missing folder gives an empty list. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    /** Deletes a file, or a folder with its contents. Anything that cannot be deleted now is tried again at the end of the migration. */
    static void delete(Path path) {
        try {
            for (Path inner : list(path)) {
                delete(inner);
            }
            BusyFiles.delete(path);
        } catch (IOException e) {
            LoggerFactory.getLogger(Folders.class).warn("{} was not deleted: {}", path, e.toString());
        }
    }

    static MigrationException failed(Path path, IOException failure) {
        return new MigrationException(Notice.Kind.DISK, path.toString(), String.valueOf(failure.getMessage()));
    }
}
