package org.clusterarium.installer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Puts the native libraries of JavaFX beside those of the JDK. On Windows both bring Microsoft's C++ runtime, and only the newer one suits both. */
final class NativeLibraries {
    /** The first eight bytes of the structure VS_FIXEDFILEINFO in a DLL. The file's version follows. */
    private static final long VERSION_SIGNATURE = 0x0001_0000_FEEF_04BDL;

    private NativeLibraries() {}

    /**
     * Copies all files of a folder. If the runtime has a file already, the higher version stays.
     *
     * @throws IOException also if such a file has no version
     */
    static void add(Path libraries, Path runtime) throws IOException {
        try (Stream<Path> files = Files.list(libraries)) {
            for (Path file : files.toList()) {
                Path target = runtime.resolve(file.getFileName());
                if (!Files.exists(target) || version(file) > version(target)) {
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** The four numbers of a DLL's version, with 16 bits each. */
    private static long version(Path library) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(library)).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = bytes.limit() - 2 * Long.BYTES; at >= 0; at--) {
            if (bytes.getLong(at) == VERSION_SIGNATURE) {
                // the more significant half comes first
                return Long.rotateLeft(bytes.getLong(at + Long.BYTES), Integer.SIZE);
            }
        }
        throw new IOException("JavaFX and the JDK both have this library, and it has no version: " + library);
    }
}
