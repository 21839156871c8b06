package org.clusterarium.embeddednode.driver;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.clusterarium.model.text.Failures;

/** Replaces files atomically: readers, also after a crash, see the old content or the new one, never a mixture. */
final class Durable {
    private Durable() {}

    /** Writes a temporary file and renames it; with fsync, the content is on disk before the rename. */
    static void replace(Path file, byte[] content, boolean fsync) throws IOException {
        Path temporary = temporary(file);
        try {
            write(temporary, content, fsync);
            rename(temporary, file, fsync);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** A temporary path next to the file, unique to this process. */
    static Path temporary(Path file) {
        return file.resolveSibling("temp-" + ProcessHandle.current().pid() + "-" + file.getFileName());
    }

    static void rename(Path from, Path to, boolean fsync) throws IOException {
        BusyFiles.move(from, to);
        if (fsync) {
            syncFolder(to);
        }
    }

    /** The reason for a failure, in the operating system's wording where it is known. */
    static String reason(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof NoSuchFileException) {
            return "No such file or directory";
        } else if (cause instanceof AccessDeniedException) {
            return "Permission denied";
        }
        String reason = cause instanceof FileSystemException system ? system.getReason() : cause.getMessage();
        return reason == null ? cause.toString() : reason;
    }

    /** Opens a new or emptied file for writing. */
    static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    }

    static void write(Path file, byte[] content, boolean fsync) throws IOException {
        try (FileChannel channel = create(file)) {
            writeFully(channel, ByteBuffer.wrap(content));
            if (fsync) {
                channel.force(true);
            }
        }
    }

    static void writeFully(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Syncs the file's folder to make a rename durable. Skipped on Windows, which cannot open folders and does this automatically. */
    private static void syncFolder(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null || java.io.File.separatorChar == '\\') {
            return;
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
