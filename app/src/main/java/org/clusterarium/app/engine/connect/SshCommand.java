package org.clusterarium.app.engine.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.text.OperatingSystem;

/**
 * Starts the user's {@code ssh}, which reads its own configuration, keys and agent. It never prompts: a helper script answers from a variable. Jump hosts
 * inherit that helper, but none of the options.
 *
 * @param password of the user on the last host, or of any key
 * @param home has the folder {@code .ssh}
 */
record SshCommand(SshSettings settings, Supplier<Optional<char[]>> password, Path home) {
    static final String LOCKED_KEY = "No passphrase for:";
    static final String UNANSWERED = "No answer for:";

    private static final boolean IS_WINDOWS = OperatingSystem.of(System.getProperties()) == OperatingSystem.WINDOWS;
    private static final int MAX_JUMPS = 8;
    private static final List<String> USUAL_KEYS = List.of("id_rsa", "id_ecdsa", "id_ed25519");
    /** A dead session ends after 20 s. A shared connection is not used, because it would keep the forward after this program has ended. */
    private static final List<String> OPTIONS = List.of(
            "LogLevel=DEBUG1",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=3",
            "ConnectTimeout=15",
            "ControlPath=none",
            "ClearAllForwardings=no",
            "ExitOnForwardFailure=no",
            "RemoteCommand=none",
            "RequestTTY=no",
            "ForwardAgent=no",
            "ForwardX11=no");

    /** Ends ssh when the input ends, so also if this program is killed. Ctrl-C must not end it: an operation needs its servers to stop safely. */
    private static final String GUARD = """
            trap '' INT
            exec 3<&0 </dev/null
            (read -r line <&3; kill $$) >/dev/null 2>&1 &
            export CLUSTERARIUM_SSH_PID=$$
            exec "$@" 3<&-
            """;

    /** If the helper merely failed at a password prompt, ssh would send an empty password. */
    private static final String ASKPASS = """
            #!/bin/sh
            answer() { printf '%%s\\n' "$CLUSTERARIUM_SSH_PASSWORD"; exit; }
            case $1 in
            "Enter passphrase"*)
                [ -z "$CLUSTERARIUM_SSH_PASSWORD" ] || answer
                printf '%s %%s\\n' "$1" >&2; exit 1;;
            "The authenticity"*|"Warning: the"*) printf '%%s\\n' "$1" | grep -v '^Are you sure' >&2; echo no; exit;;
            "Confirm user presence"*|"Accept updated"*) exit 1;;
            *[Pp]assword*) [ "$PPID" != "$CLUSTERARIUM_SSH_PID" ] || answer;;
            esac
            printf '%s %%s\\n' "$1" >&2
            kill "$PPID"
            """.formatted(LOCKED_KEY, UNANSWERED);

    /** cmd cannot safely look at a prompt, so this helper answers all of them. */
    private static final String ASKPASS_OF_WINDOWS =
            "@setlocal EnableDelayedExpansion\r\n@echo(!CLUSTERARIUM_SSH_PASSWORD!\r\n";

    /** @param remote the command for the server; empty for none */
    SshProcess start(List<String> options, List<String> remote) throws IOException {
        Path folder = Files.createTempDirectory("clusterarium-ssh");
        Path askpass = folder.resolve(IS_WINDOWS ? "askpass.cmd" : "askpass");
        Path config = folder.resolve("config");
        Runnable cleanUp =
                () -> Stream.of(askpass, config, folder).map(Path::toFile).forEach(File::delete);
        try {
            List<String> ssh = withConfig(config);
            List<String> destination = destination();
            Optional<String> secret = password.get().map(String::new).filter(text -> !text.isEmpty());
            if (IS_WINDOWS
                    && secret.isPresent()
                    && !configured(ssh, destination, "proxyjump").isEmpty()) {
                // a jump host would get it
                secret = Optional.empty();
            }
            if (!IS_WINDOWS || secret.isPresent()) {
                Files.writeString(askpass, IS_WINDOWS ? ASKPASS_OF_WINDOWS : ASKPASS)
                        .toFile()
                        .setExecutable(true);
            }
            Map<String, String> answering = variables(askpass, secret);
            boolean isPassphrase = secret.isPresent()
                    && Stream.concat(Stream.of(settings.keyFile()), keys(ssh, destination, MAX_JUMPS).stream())
                            .anyMatch(key -> unlocks(key, answering));
            boolean isPassword =
                    secret.isPresent() && !isPassphrase && settings.keyFile().isEmpty();
            // ssh would report a wrong passphrase as a refused login
            Map<String, String> variables = variables(askpass, secret.filter(usable -> isPassphrase || isPassword));
            List<String> guard = IS_WINDOWS ? List.of() : List.of("/bin/sh", "-c", GUARD, "clusterarium");
            List<String> command = flat(List.of(guard, ssh, options(isPassword), options, destination, remote));
            return new SshProcess(SystemCommands.start(SystemCommands.builder(command, variables)), cleanUp);
        } catch (IOException | RuntimeException e) {
            cleanUp.run();
            throw e;
        }
    }

    private static Map<String, String> variables(Path askpass, Optional<String> secret) {
        return Map.of(
                "SSH_ASKPASS",
                askpass.toString(),
                "SSH_ASKPASS_REQUIRE",
                "force",
                "CLUSTERARIUM_SSH_PASSWORD",
                secret.orElse(""));
    }

    private List<String> destination() {
        return flat(List.of(
                settings.user().isEmpty() ? List.of() : List.of("-l", settings.user()),
                settings.port() == SshSettings.CONFIGURED_PORT
                        ? List.of()
                        : List.of("-p", String.valueOf(settings.port())),
                List.of("--", settings.host())));
    }

    private List<String> options(boolean isPassword) {
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(
                isPassword
                        ? List.of("NumberOfPasswordPrompts=1")
                        : List.of("PasswordAuthentication=no", "KbdInteractiveAuthentication=no"));
        if (IS_WINDOWS) {
            options.addAll(List.of("StrictHostKeyChecking=yes", "KbdInteractiveAuthentication=no"));
        }
        if (!settings.knownHostsFile().isEmpty()) {
            options.add("UserKnownHostsFile=" + quoted(Path.of(settings.knownHostsFile())));
        }
        List<String> words =
                new ArrayList<>(options.stream().map(option -> "-o" + option).toList());
        if (!settings.keyFile().isEmpty()) {
            words.addAll(List.of("-oIdentitiesOnly=yes", "-i", settings.keyFile()));
        }
        return words;
    }

    /** ssh looks for its files in the home folder of the account. If {@code user.home} is another, as for the collector's service, a file leads it there. */
    private List<String> withConfig(Path config) throws IOException {
        Path folder = home.resolve(".ssh");
        if (IS_WINDOWS
                || !Files.isDirectory(folder)
                || String.join(" ", configured(List.of("ssh", "-F", "/dev/null"), destination(), "userknownhostsfile"))
                        .startsWith(folder + "/")) {
            return List.of("ssh");
        }
        List<String> lines = new ArrayList<>(List.of(
                "Include " + quoted(folder.resolve("config")),
                "UserKnownHostsFile " + quoted(folder.resolve("known_hosts"))));
        if (settings.keyFile().isEmpty()) {
            USUAL_KEYS.stream()
                    .map(folder::resolve)
                    .filter(Files::exists)
                    .forEach(key -> lines.add("IdentityFile " + quoted(key)));
        }
        lines.add("Include /etc/ssh/ssh_config");
        return List.of("ssh", "-F", Files.write(config, lines).toString());
    }

    /** The key files that ssh would try, also for jump hosts. */
    private List<String> keys(List<String> ssh, List<String> destination, int jumpsLeft) throws IOException {
        List<String> keys = new ArrayList<>();
        for (String key : configured(ssh, destination, "identityfile")) {
            keys.add(key.replaceFirst("^(~|%d)", Matcher.quoteReplacement(home.toString())));
        }
        for (String jumps : jumpsLeft == 0 ? List.<String>of() : configured(ssh, destination, "proxyjump")) {
            for (String jump : jumps.split(",", -1)) {
                keys.addAll(keys(ssh, List.of(jump.startsWith("ssh://") ? jump : "ssh://" + jump), jumpsLeft - 1));
            }
        }
        return keys;
    }

    /** Whether the secret unlocks this key. It then stays on this computer, also if the server refuses the key. */
    private static boolean unlocks(String key, Map<String, String> variables) {
        try {
            return new File(key).isFile()
                    && output(List.of("ssh-keygen", "-y", "-P", "", "-f", key), variables)
                            .isEmpty()
                    && !output(List.of("ssh-keygen", "-y", "-f", key), variables)
                            .isEmpty();
        } catch (IOException unknown) {
            return true;
        }
    }

    /** The values of a keyword, as {@code ssh -G} prints them. */
    private static List<String> configured(List<String> ssh, List<String> destination, String keyword)
            throws IOException {
        return output(flat(List.of(ssh, List.of("-G"), destination)), Map.of()).stream()
                .filter(line -> line.startsWith(keyword + " "))
                .map(line -> line.substring(keyword.length() + 1))
                .toList();
    }

    private static List<String> output(List<String> command, Map<String, String> variables) throws IOException {
        Process process = SystemCommands.start(
                SystemCommands.builder(command, variables).redirectError(ProcessBuilder.Redirect.DISCARD));
        process.getOutputStream().close();
        try (BufferedReader out = process.inputReader(UTF_8)) {
            return out.readAllLines();
        }
    }

    private static List<String> flat(List<List<String>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    /** Single quotes, because Windows loses double ones on the way to a program. */
    private static String quoted(Path file) {
        return "'" + file.toAbsolutePath().toString().replace("'", "\\'") + "'";
    }
}
