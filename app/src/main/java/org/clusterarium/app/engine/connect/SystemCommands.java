package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.text.OperatingSystem;
import org.clusterarium.model.text.PlainText;

/** Starts programs of the system. Texts of servers only reach them as arguments, variables or input, never as part of a script. */
public final class SystemCommands {
    private static final int TIMEOUT_SECONDS = 30;
    private static final int REST_SECONDS = 5;
    private static final int MAX_OUTPUT = 64 << 10;
    private static final OperatingSystem SYSTEM = OperatingSystem.of(System.getProperties());
    /** A path that no shell expands. Windows would add a missing suffix by itself. */
    private static final Pattern SCRIPT = Pattern.compile(
            SYSTEM == OperatingSystem.WINDOWS
                    ? "\\s*((?:[A-Za-z]:)?[\\w.\\\\-]*\\\\[\\w.-]+\\.\\w+)(?:\\s|$)"
                    : "\\s*([\\w./-]*/[\\w.-]+)(?:\\s|$)");
    /** What cmd does not run: it takes a slash for an option, and opens scripts of other shells in an editor. */
    private static final Pattern NOT_FOR_CMD =
            Pattern.compile("\\s*(\\.{1,2}/\\S+|\\S+\\.(?:ps1|sh))(?:\\s|$)", Pattern.CASE_INSENSITIVE);
    /** The toast appears under the name of PowerShell, because Windows only shows those of registered programs. */
    private static final String TOAST = String.join(
            ";",
            "$m=[Windows.UI.Notifications.ToastNotificationManager,Windows.UI.Notifications,ContentType=WindowsRuntime]",
            "$x=$m::GetTemplateContent('ToastText02')",
            "$t=$x.GetElementsByTagName('text')",
            "$t.Item(0).InnerText=$env:CLUSTERARIUM_TITLE",
            "$t.Item(1).InnerText=$env:CLUSTERARIUM_TEXT",
            "$m::CreateToastNotifier('{1AC14E77-02E7-4E5D-B744-2EB1AE5198B7}\\WindowsPowerShell\\v1.0\\powershell.exe')"
                    + ".Show([Windows.UI.Notifications.ToastNotification]::new($x))");

    private SystemCommands() {}

    /**
     * Shows a desktop notification.
     *
     * @throws IOException if the system has no program for it, or that program fails
     */
    public static void showOnDesktop(String title, String text) throws IOException, InterruptedException {
        run(onDesktop(SYSTEM, title, text), Map.of("CLUSTERARIUM_TITLE", title, "CLUSTERARIUM_TEXT", text), "");
    }

    public static List<String> onDesktop(OperatingSystem system, String title, String text) {
        if (system == OperatingSystem.WINDOWS) {
            return List.of("powershell", "-NoProfile", "-NonInteractive", "-Command", TOAST);
        } else if (system == OperatingSystem.MACOS) {
            String script = "on run a\ndisplay notification (item 2 of a) with title (item 1 of a)\nend run";
            return List.of("osascript", "-e", script, "--", title, text);
        }
        // the body is markup
        String plain = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return List.of("notify-send", "--app-name=Clusterarium", "--icon=dialog-warning", "--", title, plain);
    }

    /**
     * Runs a command line in the system's shell.
     *
     * @throws IOException if it ends with an error, or not within 30 seconds
     */
    public static void inShell(String line, Map<String, String> variables, String input)
            throws IOException, InterruptedException {
        run(shell(line), variables, input);
    }

    /**
     * Runs a command line in the system's shell, and returns its output.
     *
     * @throws IOException as {@link #inShell} does; the message has its error output, and nothing of its output
     */
    static String outputOf(String line) throws IOException, InterruptedException {
        Process process = start(builder(shell(line), Map.of()));
        process.getOutputStream().close();
        CompletableFuture<String> output = read(process.getInputStream());
        CompletableFuture<String> errors = read(process.getErrorStream());
        try {
            await(process, "the command");
        } catch (IOException failed) {
            String said = PlainText.line(rest(errors).strip().replaceAll("\\s+", " "));
            throw new IOException(failed.getMessage() + (said.isEmpty() ? "" : ": " + said));
        }
        return rest(output);
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8);
                    } catch (IOException closed) {
                        return "";
                    }
                },
                task -> Thread.ofPlatform().daemon().start(task));
    }

    /** Does not wait for a program that the command has left in the background. */
    private static String rest(CompletableFuture<String> text) {
        return text.completeOnTimeout("", REST_SECONDS, TimeUnit.SECONDS).join();
    }

    private static List<String> shell(String line) {
        // cmd removes the first and the last quotation mark, which must not be those of the user
        return SYSTEM == OperatingSystem.WINDOWS
                ? List.of("cmd", "/s", "/c", '"' + line + '"')
                : List.of("/bin/sh", "-c", line);
    }

    /** The first word of a command line, if it is the path of a file that does not exist or cannot be run. Other mistakes show only when the shell runs the line. */
    public static Optional<String> missingScript(String line) {
        return missingScript(SYSTEM, line);
    }

    static Optional<String> missingScript(OperatingSystem system, String line) {
        Matcher foreign = NOT_FOR_CMD.matcher(line);
        if (system == OperatingSystem.WINDOWS && foreign.lookingAt()) {
            return Optional.of(foreign.group(1));
        }
        Matcher script = SCRIPT.matcher(line);
        return script.lookingAt() && !Files.isExecutable(Path.of(script.group(1)))
                ? Optional.of(script.group(1))
                : Optional.empty();
    }

    private static void run(List<String> command, Map<String, String> variables, String input)
            throws IOException, InterruptedException {
        Process process = start(builder(command, variables)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        Thread.startVirtualThread(() -> feed(process, input));
        await(process, command.getFirst());
    }

    static ProcessBuilder builder(List<String> command, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command);
        // the command must not see the passwords of the servers
        builder.environment().keySet().removeIf(name -> name.matches("(REDISCLI|CLUSTERARIUM).*_(AUTH|PASSWORD)"));
        builder.environment().putAll(variables);
        return builder;
    }

    private static void await(Process process, String name) throws IOException, InterruptedException {
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(name + " did not end within " + TIMEOUT_SECONDS + " s");
            } else if (process.exitValue() != 0) {
                throw new IOException(name + " ended with exit code " + process.exitValue());
            }
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    static Process start(ProcessBuilder builder) throws IOException {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new IOException(builder.command().getFirst() + " could not be started", e);
        }
    }

    private static void feed(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write((input + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException unread) {
            // a command need not read its input
        }
    }
}
