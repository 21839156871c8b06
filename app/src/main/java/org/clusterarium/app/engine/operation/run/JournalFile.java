package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.ProcessLock;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.operation.OperationJournal.JournalEntry;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;

/**
 * The journal file of one operation, open for appending. While it is open, a lock keeps other processes from resuming the operation.
 * Every line is forced to disk before the method returns.
 */
public final class JournalFile implements AutoCloseable {
    static final String SUFFIX = ".journal";

    /** The subfolder for the journals of operations that have ended. */
    static final String ARCHIVE = "ended";

    private final Path path;
    private final ProcessLock lock;
    private final FileChannel channel;
    /** Lines that are not on disk yet; written with the next event. */
    private final StringBuilder pending = new StringBuilder();

    private JournalFile(Path path, ProcessLock lock, FileChannel channel) {
        this.path = path;
        this.lock = lock;
        this.channel = channel;
    }

    /**
     * Begins a journal; makes the folder if necessary.
     *
     * @throws IOException if it exists already or cannot be written
     */
    public static JournalFile create(Path folder, Operation operation) throws IOException {
        OwnerOnly.folder(folder);
        Path path = folder.resolve(operation.id() + SUFFIX);
        if (Files.exists(path)) {
            throw new IOException("There is a journal of this name already: " + path);
        }
        StringBuilder header = new StringBuilder();
        OperationJournal.writeHeader(operation, header);
        byte[] bytes = header.toString().getBytes(StandardCharsets.UTF_8);
        ProcessLock lock = null;
        try {
            lock = ProcessLock.take(path);
            // whole or not at all: a process that is killed here leaves no unreadable journal
            AtomicFile.write(path, bytes);
            forceFolder(folder);
            return new JournalFile(path, lock, openForAppend(path));
        } catch (IOException e) {
            if (lock != null) {
                lock.close();
            }
            throw writeFailure(path, e);
        }
    }

    /**
     * Opens a journal to continue it. Converts the journal of an earlier release, and removes a truncated last line.
     *
     * @throws IOException if it cannot be written, or another process holds it
     */
    public static JournalFile reopen(Path path) throws IOException {
        ProcessLock lock = ProcessLock.take(path);
        try {
            byte[] content = TextFiles.bytes(path, InputLimit.JOURNAL_SIZE);
            Optional<String> converted = OperationJournal.converted(new String(content, StandardCharsets.UTF_8));
            if (converted.isPresent()) {
                content = converted.get().getBytes(StandardCharsets.UTF_8);
                AtomicFile.write(path, content);
                forceFolder(path.resolveSibling(""));
            }
            int end = content.length;
            while (end > 0 && content[end - 1] != '\n') {
                end--;
            }
            FileChannel channel = openForAppend(path);
            channel.truncate(end);
            channel.force(true);
            return new JournalFile(path, lock, channel);
        } catch (IOException | MalformedTextException e) {
            lock.close();
            throw e;
        }
    }

    /** Reads what is known of an operation. */
    public static OperationJournal read(Path path) throws IOException {
        // the last line may end inside a multi-byte character, which this reader replaces
        try (var reader =
                new InputStreamReader(TextFiles.open(path, InputLimit.JOURNAL_SIZE), StandardCharsets.UTF_8)) {
            return OperationJournal.read(reader);
        }
    }

    /** Moves the journal of an ended operation to where it is not read at each start; it stays if it is in use, or cannot be moved. */
    static void archive(Path path) {
        if (isInUse(path)) {
            return;
        }
        try {
            Path ended = OwnerOnly.folder(path.resolveSibling(ARCHIVE));
            Files.move(path, ended.resolve(path.getFileName()));
            ProcessLock.forget(path);
        } catch (IOException stays) {
            // it will be read again, which costs a millisecond
        }
    }

    /** The operation id in the file name of a journal. */
    public static String id(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    /** Whether a process, this one included, has the journal open. */
    public static boolean isInUse(Path path) {
        return holder(path).isPresent();
    }

    /** Whether a process has the journal open, and the operation has not failed. A window keeps a failed one open until its user decides. */
    static boolean isUnderWay(Path path) {
        try {
            return isInUse(path) && read(path).state().phase() != OperationPhase.FAILED;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Describes the process that is running the operation, so that the user can find it; empty if there is none. */
    public static Optional<String> holder(Path path) {
        try {
            return ProcessLock.holder(path);
        } catch (IOException noJournal) {
            return Optional.empty();
        }
    }

    /** When the operation was begun, Unix time: the time of its first entry, or of the file if it has none. */
    public static long startedMillis(Path path) throws IOException {
        OperationJournal journal = read(path);
        return journal.entries().isEmpty()
                ? Files.getLastModifiedTime(path).toMillis()
                : journal.entries().get(0).timeMillis();
    }

    public Path path() {
        return path;
    }

    /** Writes an event and forces it to the disk, after those that could not be written before. */
    public void append(OperationEvent event, long timeMillis) throws IOException {
        write(pending + line(event, timeMillis));
        pending.setLength(0);
    }

    /** Keeps an event, to write it with the next one: the disk is full now, or the event can wait. */
    public void appendLater(OperationEvent event, long timeMillis) {
        pending.append(line(event, timeMillis));
    }

    private static String line(OperationEvent event, long timeMillis) {
        try {
            StringBuilder line = new StringBuilder();
            OperationJournal.write(new JournalEntry(timeMillis, event), line);
            return line.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            channel.close();
        }
    }

    private void write(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        long end = channel.size();
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(false);
        } catch (IOException e) {
            truncateTo(end, e);
            throw writeFailure(path, e);
        }
    }

    /** Truncates a partly written line, as on a full disk. It would corrupt the next line. */
    private void truncateTo(long end, IOException cause) {
        try {
            channel.truncate(end);
        } catch (IOException stays) {
            cause.addSuppressed(stays);
        }
    }

    private static IOException writeFailure(Path path, IOException cause) {
        return new IOException(
                "The journal " + path + " cannot be written: " + cause.getMessage()
                        + ". Nothing begins without it; make room, then cluster resume goes on.",
                cause);
    }

    private static FileChannel openForAppend(Path path) throws IOException {
        return FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    }

    /** Syncs the folder, so that the name of a new file is on disk. Not every operating system supports this. */
    private static void forceFolder(Path folder) {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException notOnThisSystem) {
            // Windows keeps names with the file
        }
    }
}
