package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An exclusive lock, across processes and within this one, for running an operation or writing a file. It locks a separate {@code .lock} file: on Linux and macOS a
 * process loses its lock on a file as soon as it closes any channel to it ({@code fcntl(2)}).
 */
public final class ProcessLock implements AutoCloseable {
    private static final String SUFFIX = ".lock";
    private static final Set<Path> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();
    /** Offset of the locked byte: far beyond the holder's text, so that other processes can read that text on every system. */
    private static final long LOCK_OFFSET = 1L << 40;

    private static final int MAX_BYTES = 200;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String THIS_PROGRAM = "this program";
    private static final String HOLDER =
            "process " + ProcessHandle.current().pid() + " of user " + System.getProperty("user.name", "?");

    private final Path file;
    private final FileChannel channel;

    private ProcessLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** @throws IOException if another process has it, or it cannot be written */
    public static synchronized ProcessLock take(Path journal) throws IOException {
        Path file = fileOf(journal);
        if (!HELD_BY_THIS_PROCESS.add(file)) {
            throw inUse(journal, THIS_PROGRAM);
        }
        FileChannel channel = null;
        try {
            OwnerOnly.create(file);
            channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (channel.tryLock(LOCK_OFFSET, 1, false) == null) {
                throw inUse(journal, readHolder(channel));
            }
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(HOLDER.getBytes(StandardCharsets.UTF_8)), 0);
            return new ProcessLock(file, channel);
        } catch (IOException | RuntimeException e) {
            if (channel != null) {
                channel.close();
            }
            HELD_BY_THIS_PROCESS.remove(file);
            throw e;
        }
    }

    /**
     * The lock of a file; empty if another process has it.
     *
     * @throws IOException if the lock cannot be written
     */
    public static Optional<ProcessLock> ifFree(Path file) throws IOException {
        try {
            return Optional.of(take(file));
        } catch (InUseException taken) {
            return Optional.empty();
        }
    }

    /** Takes the lock, and waits up to five seconds while another process holds it. Use it for locks that are held only briefly. */
    public static ProcessLock await(Path file) throws IOException {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            try {
                return take(file);
            } catch (InUseException taken) {
                if (System.nanoTime() > end) {
                    throw taken;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Describes the process that holds the lock, so that the user can find it; empty if the lock is free. */
    public static synchronized Optional<String> holder(Path journal) throws IOException {
        // synchronized, because another thread must not meet the lock that this look takes for a moment
        if (!Files.exists(fileOf(journal))) {
            return Optional.empty();
        }
        try {
            take(journal).close();
            return Optional.empty();
        } catch (InUseException inUse) {
            return Optional.of(inUse.holder());
        }
    }

    private static String readHolder(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(MAX_BYTES);
        channel.read(text, 0);
        String holder = StandardCharsets.UTF_8.decode(text.flip()).toString();
        return holder.isEmpty() ? "another process" : holder;
    }

    /** Deletes the lock of an operation that has ended, and is not resumed. */
    public static void forget(Path journal) throws IOException {
        Files.deleteIfExists(fileOf(journal));
    }

    private static Path fileOf(Path journal) throws IOException {
        Path absolute = journal.toAbsolutePath();
        Path folder = absolute.getParent();
        if (folder == null) {
            throw new IOException("No journal: " + journal);
        }
        return folder.toRealPath().resolve(absolute.getFileName() + SUFFIX);
    }

    /** Another process has the lock. */
    static final class InUseException extends IOException {
        private static final long serialVersionUID = 1L;

        private final String holder;

        private InUseException(Path journal, String holder) {
            super("The operation is open in " + holder + ". Continue or end it there: " + journal.getFileName());
            this.holder = holder;
        }

        String holder() {
            return holder;
        }
    }

    private static InUseException inUse(Path journal, String holder) {
        return new InUseException(journal, holder);
    }

    @Override
    public synchronized void close() throws IOException {
        if (channel.isOpen()) {
            try {
                channel.close();
            } finally {
                HELD_BY_THIS_PROCESS.remove(file);
            }
        }
    }
}
