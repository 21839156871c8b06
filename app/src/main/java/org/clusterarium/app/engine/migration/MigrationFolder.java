package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.ProcessLock;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.text.RecordFile;

/** The folder of one migration: its record, and the spools of its streams. Only one process at a time can lock it. Thread-safe. */
final class MigrationFolder implements AutoCloseable {
    private static final RecordFile<MigrationRecord> FORMAT = Folders.format("Migration", MigrationRecord.class);
    private static final String RECORD = "migration";
    private static final String STREAMS = "streams-";
    /** The start of 2020 in Unix time, from which stream numbers count. */
    private static final long FIRST_SECOND = 1_577_836_800;

    private final Path path;
    private final ProcessLock lock;
    private volatile MigrationRecord record;

    private Side[] sides = {};

    private MigrationFolder(Path path, ProcessLock lock, MigrationRecord record) {
        this.path = path;
        this.lock = lock;
        this.record = record;
    }

    /** All migrations that were begun and not finished. */
    static Map<Path, MigrationRecord> all(Path root) {
        Map<Path, MigrationRecord> all = new LinkedHashMap<>();
        try {
            for (Path folder : Folders.list(root)) {
                if (Files.exists(folder.resolve(RECORD))) {
                    all.put(folder, Folders.read(FORMAT, folder.resolve(RECORD)));
                }
            }
            return all;
        } catch (IOException e) {
            throw Folders.failed(root, e);
        }
    }

    /** Locks the folder, applies the change to its record, and saves the record. */
    static MigrationFolder take(Path path, UnaryOperator<Optional<MigrationRecord>> change) {
        try {
            ProcessLock lock = ProcessLock.ifFree(OwnerOnly.folder(path).resolve(RECORD))
                    .orElseThrow(() -> new MigrationException(Kind.IN_USE));
            try {
                Path file = path.resolve(RECORD);
                MigrationRecord record = change.apply(
                                Files.exists(file) ? Optional.of(Folders.read(FORMAT, file)) : Optional.empty())
                        .orElseThrow();
                MigrationFolder folder = new MigrationFolder(path, lock, record);
                folder.save(record);
                folder.deleteOtherStreams();
                return folder;
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw Folders.failed(path, e);
        }
    }

    /** Saves the servers of these sides now and with each change of the record. */
    synchronized void keep(Side... both) {
        sides = both;
        try {
            SightingsFile.save(path, both);
        } catch (MigrationException unwritten) {
            close();
            throw unwritten;
        }
    }

    /** The folder of all migrations. */
    Path root() {
        return Objects.requireNonNull(path.getParent());
    }

    MigrationRecord record() {
        return record;
    }

    synchronized void save(MigrationRecord changed) {
        try {
            Folders.write(FORMAT, changed, path.resolve(RECORD));
            record = changed;
            SightingsFile.save(path, sides);
        } catch (IOException e) {
            throw Folders.failed(path, e);
        }
    }

    /** Returns the folder of the spools that are used after this number of switches. */
    Path streams(int switches) {
        return path.resolve(STREAMS + switches);
    }

    void deleteOtherStreams() {
        Folders.delete(streams(record.switches() - 1));
        Folders.delete(streams(record.switches() + 1));
    }

    /** Returns a new, higher stream number. It also grows with the clock, because the target may still have positions of a migration whose folder is gone. */
    synchronized int nextStream() {
        int next = (int) Math.max(record.lastStream() + 1L, Instant.now().getEpochSecond() - FIRST_SECOND);
        save(record.withStream(next));
        return next;
    }

    /** Deletes the folder. Returns a notice if files are left. */
    Optional<Notice> delete() {
        close();
        Folders.delete(path);
        return Optional.of(Notice.of(
                        Kind.NOT_DELETED, String.valueOf(path.getParent()), String.valueOf(path.getFileName())))
                .filter(any -> Files.exists(path));
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            // the lock ends with the process
        }
    }
}
