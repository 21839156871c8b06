package org.clusterarium.embeddednode.driver;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Works on files that another program may have open for a moment, such as a virus scanner. Windows refuses to change such files, so there
 * each method retries for about two seconds. On other systems it tries once.
 */
public final class BusyFiles {
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);
    private static final int MAX_ATTEMPTS = File.separatorChar == '\\' ? 100 : 1;

    private BusyFiles() {}

    /**
     * Renames a file and replaces the target, in one step where the file system can do that.
     *
     * @throws IOException if the last attempt fails
     */
    public static void move(Path from, Path to) throws IOException {
        try {
            retry(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
        } catch (AtomicMoveNotSupportedException e) {
            retry(() -> Files.move(from, to, StandardCopyOption.REPLACE_EXISTING));
        }
    }

    /**
     * Deletes a file or an empty folder, if it exists.
     *
     * @throws IOException if the last attempt fails
     */
    public static void delete(Path file) throws IOException {
        retry(() -> Files.deleteIfExists(file));
    }

    /** Work on a file that can be repeated after a failure. */
    public interface Access<T> {
        T run() throws IOException;
    }

    /**
     * Returns the result of the first attempt that the system does not refuse.
     *
     * @throws IOException if the last attempt fails
     */
    public static <T> T retry(Access<T> access) throws IOException {
        return retry(MAX_ATTEMPTS, access);
    }

    static <T> T retry(int maxAttempts, Access<T> access) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return access.run();
            } catch (FileSystemException e) {
                if (attempt == maxAttempts || !mayBeBusy(e)) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    /** Whether the failure may be a sharing violation, for which the JDK has no specific exception. */
    private static boolean mayBeBusy(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }
}
