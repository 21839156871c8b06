package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.clusterarium.embeddednode.driver.BusyFiles;

/** Writes a file atomically: to a temporary file in the same folder, which is flushed to disk and then renamed. */
public final class AtomicFile {
    private AtomicFile() {}

    /**
     * Replaces or creates a file; makes its folder if necessary. Symbolic links are followed. Devices and pipes such as {@code /dev/stdout} are written directly.
     *
     * @throws IOException if it cannot be written; what was there before is then untouched
     */
    public static void write(Path named, byte[] content) throws IOException {
        write(named, content, true);
    }

    /** Replaces or creates a file that is meant for others, such as a web page. Its permissions follow the user's umask. */
    public static void publish(Path named, byte[] content) throws IOException {
        write(named, content, false);
    }

    private static void write(Path named, byte[] content, boolean isPrivate) throws IOException {
        boolean exists = Files.exists(named);
        if (exists && !Files.isRegularFile(named)) {
            Files.write(named, content, StandardOpenOption.WRITE);
            return;
        }
        Path file = exists ? named.toRealPath() : named;
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IOException("Not a file: " + file);
        }
        if (isPrivate) {
            OwnerOnly.folder(folder);
        } else {
            Files.createDirectories(folder);
        }
        Path temp = Files.createTempFile(
                folder,
                file.getFileName().toString(),
                ".tmp",
                OwnerOnly.attributes(folder, isPrivate ? OwnerOnly.FILE : OwnerOnly.PUBLIC_FILE));
        try {
            try (FileChannel channel = FileChannel.open(temp, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            BusyFiles.move(temp, file);
        } finally {
            Files.deleteIfExists(temp);
        }
    }
}
