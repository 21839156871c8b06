package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.clusterarium.model.text.InputLimit;

/** Passwords in files. A blank at either end can be a part of the password or the trace of an editor, so it stays, and the user is told. */
public final class PasswordFile {
    private PasswordFile() {}

    /** The first line that is not blank; empty if there is none. */
    public static String read(Path file, Consumer<String> warnings) throws IOException {
        String password = TextFiles.read(file, InputLimit.SECRET_FILE)
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
        warnOfBlanks(password, file.toString(), warnings);
        return password;
    }

    /** @param place the file, or the line of a file, that has the password */
    public static void warnOfBlanks(String password, String place, Consumer<String> warnings) {
        if (!password.equals(password.strip())) {
            warnings.accept(
                    "The password in " + place + " begins or ends with a space. If the login fails, remove it.");
        }
    }
}
