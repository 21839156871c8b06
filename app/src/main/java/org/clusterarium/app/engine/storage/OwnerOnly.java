package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;

/** Files and folders that other users of the machine must not read. Where the file system knows no owners, the folder around them decides. */
public final class OwnerOnly {
    static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    /** Permissions of a public file, before the process's umask is applied. */
    static final Set<PosixFilePermission> PUBLIC_FILE = PosixFilePermissions.fromString("rw-rw-rw-");

    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");

    private OwnerOnly() {}

    /**
     * Makes an empty file; one that exists stays as it is.
     *
     * @throws IOException if it cannot be made
     */
    public static void create(Path file) throws IOException {
        try {
            Files.createFile(file, attributes(file, FILE));
        } catch (FileAlreadyExistsException others) {
            // another process was quicker
        }
    }

    /**
     * Makes a folder and those above it that are missing; what exists stays as it is, because it may be shared on purpose.
     *
     * @throws IOException if it cannot be made
     */
    public static Path folder(Path folder) throws IOException {
        return Files.createDirectories(folder, attributes(folder, FOLDER));
    }

    /**
     * Opens a text file for appending; creates file and folder if necessary. A last line that was cut off, as by a full disk, is terminated first, so that it does
     * not corrupt the next line.
     *
     * @throws IOException if it cannot be written
     */
    public static FileChannel appendLines(Path file) throws IOException {
        boolean isCutOff = Files.exists(file) && isCutOff(file);
        FileChannel channel = appendBytes(file);
        if (isCutOff) {
            write(channel, new byte[] {'\n'});
        }
        return channel;
    }

    /**
     * Opens a file for appending, and leaves its content as it is; creates file and folder if necessary.
     *
     * @throws IOException if it cannot be written
     */
    public static FileChannel appendBytes(Path file) throws IOException {
        if (!Files.exists(file)) {
            Path around = file.toAbsolutePath().getParent();
            if (around != null) {
                folder(around);
            }
            create(file);
        }
        return FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    }

    /** Writes all bytes, or throws. {@link #appendLines} terminates a partly written line when the file is opened again. */
    public static void write(FileChannel channel, byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    /**
     * Whether its group or other users may read a file. False where the file system knows no owners.
     *
     * @throws IOException if the file is missing
     */
    public static boolean isShared(Path file) throws IOException {
        return isPosix(file)
                && !Collections.disjoint(
                        Files.getPosixFilePermissions(file),
                        Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.OTHERS_READ));
    }

    private static boolean isCutOff(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return channel.size() > 0 && channel.read(last, channel.size() - 1) == 1 && last.get(0) != '\n';
        }
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    static FileAttribute<?>[] attributes(Path file, Set<PosixFilePermission> permissions) {
        return isPosix(file)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : new FileAttribute<?>[0];
    }
}
