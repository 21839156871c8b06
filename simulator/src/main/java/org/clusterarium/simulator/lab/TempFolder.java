package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.jspecify.annotations.Nullable;

/**
 * A folder that disappears with everything in it. Its process holds a lock on a file inside: a folder whose lock is free is left over from a
 * process that was killed, and the next one removes it.
 */
public final class TempFolder implements AutoCloseable {
    private static final String PREFIX = "clusterarium-lab-";
    private static final String LOCK = "inhabited.lock";
    private static final int ATTEMPTS = 10;

    private final Path path;
    private final FileChannel lock;

    private TempFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** Creates one among the temporary files of the system, and removes what killed processes left there. */
    public static TempFolder create() throws IOException {
        return create(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Removes what killed processes left in the parent, and creates a folder there. */
    static TempFolder create(Path parent) throws IOException {
        String ownPrefix = PREFIX + ProcessHandle.current().pid() + "-";
        removeAbandoned(parent, ownPrefix);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Path path = Files.createTempDirectory(parent, ownPrefix);
            FileChannel lock = tryLockFolder(path, StandardOpenOption.CREATE);
            if (lock != null) {
                return new TempFolder(path, lock);
            }
        }
        throw new IOException("No folder in " + parent + " can be locked");
    }

    /**
     * Removes the folders of killed processes. It skips this process's folders, because opening and closing their lock file would release the lock.
     * It also skips a folder without a lock file, which is just being created or is not ours.
     */
    private static void removeAbandoned(Path parent, String ownPrefix) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path folder : folders) {
                boolean isOfOtherProcess = !String.valueOf(folder.getFileName()).startsWith(ownPrefix);
                if (isOfOtherProcess && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                    FileChannel lock = tryLockFolder(folder, StandardOpenOption.WRITE);
                    if (lock != null) {
                        removeUnlessBusy(folder, lock);
                    }
                }
            }
        }
    }

    /** Locks a folder. Returns null if another process holds the lock, or if locking fails. */
    private static @Nullable FileChannel tryLockFolder(Path folder, StandardOpenOption how) {
        Path file = folder.resolve(LOCK);
        if (how != StandardOpenOption.CREATE && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return null;
        }
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, how);
            if (tryLock(channel)) {
                return channel;
            }
            channel.close();
            return null;
        } catch (IOException gone) {
            return null;
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException ofThisProcess) {
            return false;
        }
    }

    /** Removes an abandoned folder. A failure is only logged: the lab starts anyway, and a later one tries again. */
    private static void removeUnlessBusy(Path folder, FileChannel lock) {
        try {
            remove(folder, lock);
        } catch (IOException e) {
            System.getLogger(TempFolder.class.getName())
                    .log(System.Logger.Level.DEBUG, "A folder left over from a killed lab cannot be removed: " + e);
        }
    }

    /** The lock goes last, so that a folder which is only partly removed is found again. */
    private static void remove(Path folder, FileChannel lock) throws IOException {
        Path file = folder.resolve(LOCK);
        try (lock) {
            Files.walkFileTree(folder, new Remover(folder, file));
        }
        BusyFiles.delete(file);
        BusyFiles.delete(folder);
    }

    /** Deletes all that is in a folder; does nothing if there is none. */
    public static void empty(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            Files.walkFileTree(folder, new Remover(folder, folder));
        }
    }

    /** Creates a folder inside. */
    Path folder(String name) throws IOException {
        return Files.createDirectory(path.resolve(name));
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(path)) {
            remove(path, lock);
        } else {
            lock.close();
        }
    }

    private static final class Remover extends SimpleFileVisitor<Path> {
        private final Path root;
        private final Path kept;

        Remover(Path root, Path kept) {
            this.root = root;
            this.kept = kept;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (!file.equals(kept)) {
                BusyFiles.delete(file);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
            if (!folder.equals(root)) {
                BusyFiles.delete(folder);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
