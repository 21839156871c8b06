package org.clusterarium.app.cli.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.PasswordFile;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.ShellText;

/**
 * The secrets of {@code clusterarium watch}: lines {@code KEY=VALUE} for all deployments, and {@code NAME.KEY=VALUE} for one. The value is the rest of the
 * line, without quotes or escapes. Messages never repeat a line.
 */
final class SecretsFile {
    static final String SERVERS = "password";
    static final String COMMAND = "password-command";
    static final String SENTINELS = "sentinel-password";
    static final String SSH = "ssh-password";
    static final String WEBHOOK = "webhook";

    /** systemd names the folder with the credentials of a service in this variable, and keeps other users out of it. */
    private static final String CREDENTIALS = "CREDENTIALS_DIRECTORY";

    private static final Pattern LINE = Pattern.compile(
            "((?:[^=]+\\.)?(?:" + String.join("|", SERVERS, COMMAND, SENTINELS, SSH) + ")|" + WEBHOOK + ")=(.*)");

    private final Map<String, String> values;

    private SecretsFile(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Reads the named file, or else the systemd credential {@code secrets}. Without both there are no secrets.
     *
     * @throws IOException if it cannot be read, other users can read it, or a line is not understood
     */
    static SecretsFile read(Optional<Path> named, Map<String, String> environment, Consumer<String> warnings)
            throws IOException {
        Optional<Path> file = named.or(() -> credentials(environment)
                .map(folder -> folder.resolve("secrets"))
                .filter(Files::exists));
        Map<String, String> values = new HashMap<>();
        if (file.isPresent()) {
            requirePrivate(file.get(), environment);
            List<String> lines =
                    TextFiles.read(file.get(), InputLimit.SECRET_FILE).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                Matcher line = LINE.matcher(lines.get(i));
                if (line.matches() && !line.group().startsWith("#")) {
                    values.put(line.group(1), line.group(2));
                    if (!line.group(1).equals(WEBHOOK)) {
                        PasswordFile.warnOfBlanks(line.group(2), "line " + (i + 1) + " of " + file.get(), warnings);
                    }
                } else if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
                    throw new IOException(
                            "Line " + (i + 1) + " of " + file.get()
                                    + " must begin with password=, NAME.password=, password-command=, sentinel-password=, ssh-password= or webhook=.");
                }
            }
        }
        return new SecretsFile(values);
    }

    /** @throws IOException if the file is missing, or other users can read it */
    static void requirePrivate(Path file, Map<String, String> environment) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(file + " does not exist, or you cannot read it.");
        }
        boolean isCredential = credentials(environment)
                .filter(file.toAbsolutePath().normalize()::startsWith)
                .isPresent();
        if (!isCredential && OwnerOnly.isShared(file)) {
            throw new IOException(
                    "Other users can read " + file + ". Run: chmod 600 " + ShellText.quoted(file.toString()));
        }
    }

    private static Optional<Path> credentials(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(CREDENTIALS))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of);
    }

    /** Returns the deployment's own value for the key, or else the value for all deployments. An empty value means that the deployment has no such secret. */
    Optional<char[]> of(String deployment, String key) {
        return Optional.ofNullable(values.getOrDefault(deployment + "." + key, values.get(key)))
                .filter(value -> !value.isEmpty())
                .map(String::toCharArray);
    }

    /** Returns the command that prints the deployment's password; empty for none. The deployment's own lines come first, then its settings, then the lines for all. */
    String passwordCommand(String deployment, String ofSettings) {
        if (values.containsKey(deployment + "." + SERVERS)) {
            return "";
        }
        return values.getOrDefault(
                deployment + "." + COMMAND, ofSettings.isEmpty() ? values.getOrDefault(COMMAND, "") : ofSettings);
    }

    Optional<String> webhook() {
        return Optional.ofNullable(values.get(WEBHOOK)).map(String::strip);
    }
}
