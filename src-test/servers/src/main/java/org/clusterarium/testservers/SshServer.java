package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * A real sshd on a loopback port, and the files with which the current user logs in there. Set {@code user.home} to the given home folder, and name the server by
 * its alias.
 */
public final class SshServer implements AutoCloseable {
    private static final Path SSHD = Path.of("/usr/sbin/sshd");

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final Path folder;
    private final int port = FreePorts.next(1);
    private final Process process;

    private SshServer(Path home, String alias, String clientOption, List<String> options, List<String> launcher)
            throws IOException {
        Needed.that(Files.isExecutable(SSHD), "sshd is missing: install openssh-server");
        if (IS_ROOT) {
            // the service makes this folder, without which sshd does not start as root
            Files.createDirectories(Path.of("/run/sshd"));
        }
        Path client = Files.createDirectories(home.resolve(".ssh"));
        folder = Files.createDirectory(home.resolve("sshd-" + alias));
        Path key = newKey(client.resolve(alias), "ed25519", "");
        authorize(key);
        List<String> config = new ArrayList<>(options);
        config.addAll(List.of(
                "ListenAddress 127.0.0.1:" + port,
                "HostKey " + newKey(folder.resolve("ecdsa"), "ecdsa", ""),
                "HostKey " + newKey(folder.resolve("ed25519"), "ed25519", ""),
                "AuthorizedKeysFile " + folder.resolve("authorized_keys"),
                // without PAM, the sshd of root refuses an account that has no password
                "UsePAM " + (IS_ROOT ? "yes" : "no"),
                "KbdInteractiveAuthentication no",
                "PasswordAuthentication no",
                "StrictModes no",
                "PidFile none",
                "LogLevel VERBOSE"));
        append(client.resolve("known_hosts"), knownHost("ed25519"));
        append(
                client.resolve("config"),
                String.join(
                                "\n  ",
                                "Host " + alias,
                                "HostName 127.0.0.1",
                                "Port " + port,
                                "IdentityFile " + key,
                                "IdentityAgent none",
                                clientOption)
                        + "\n");
        // ssh refuses a configuration that the group may write
        Files.setPosixFilePermissions(client.resolve("config"), PosixFilePermissions.fromString("rw-------"));
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(
                SSHD.toString(),
                "-D",
                "-e",
                "-f",
                Files.write(folder.resolve("config"), config).toString()));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        Await.until(() -> "sshd listens: " + log(), () -> log().contains("Server listening"));
    }

    /** @param options lines of sshd_config */
    public static SshServer start(Path home, String alias, String... options) throws IOException {
        return new SshServer(home, alias, "", List.of(options), List.of());
    }

    /**
     * Starts a server whose alias leads through the server with the alias {@code jump}.
     *
     * @param launcher the words before its command, such as {@link ProductionServers#withNames}
     */
    public static SshServer startBehind(String jump, Path home, String alias, String... launcher) throws IOException {
        return new SshServer(home, alias, "ProxyJump " + jump, List.of(), List.of(launcher));
    }

    /** Makes a key pair, and returns the file of the private key. */
    public static Path newKey(Path file, String type, String passphrase) throws IOException {
        Process keygen = new ProcessBuilder(
                        "ssh-keygen", "-q", "-a", "1", "-t", type, "-N", passphrase, "-f", file.toString())
                .start();
        if (keygen.onExit().join().exitValue() != 0) {
            throw new IOException("ssh-keygen did not make " + file);
        }
        return file;
    }

    public void authorize(Path privateKey) throws IOException {
        append(folder.resolve("authorized_keys"), Files.readString(Path.of(privateKey + ".pub")));
    }

    /** The line of known_hosts for the host key of the type {@code ed25519} or {@code ecdsa}. */
    public String knownHost(String type) throws IOException {
        return "[127.0.0.1]:" + port + " " + Files.readString(folder.resolve(type + ".pub"));
    }

    public int port() {
        return port;
    }

    public String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How many logins have succeeded so far. */
    public long logins() {
        return log().lines()
                .filter(line -> line.startsWith("Accepted publickey"))
                .count();
    }

    /** Ends the open sessions. New ones are accepted. */
    public void endSessions() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /** Stops the open sessions without closing their connections, as a lost network does. */
    public void suspendSessions() {
        Signals.suspend(process.descendants().toList());
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        endSessions();
        process.destroyForcibly().onExit().join();
    }
}
