package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.setup.SetupException;
import org.clusterarium.model.setup.SetupFiles;

/** Writes the files of new servers. Only their owner can read them. */
public final class SetupFolder {
    private static final int PASSWORD_BYTES = 32;

    private SetupFolder() {}

    /**
     * Writes all files, and returns their new password.
     *
     * @throws SetupException unless the folder is new or empty: earlier files may hold the only copy of a password
     */
    public static String write(Setup setup, Path folder) throws IOException {
        if (Files.exists(folder) && !isEmptyFolder(folder)) {
            throw new SetupException(SetupException.Mistake.FOLDER, folder);
        }
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        for (Map.Entry<String, String> file : SetupFiles.of(setup, password).entrySet()) {
            AtomicFile.write(folder.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        return password;
    }

    private static boolean isEmptyFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }
}
