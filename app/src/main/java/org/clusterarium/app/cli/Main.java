package org.clusterarium.app.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.cli.base.Terminal;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.engine.connect.HttpProxies;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.WindowLauncher;

/** Where the program starts: without an argument the window, otherwise the command line. */
public final class Main {
    /** Short commands that need no cleanup, so they end with Runtime.halt. System.exit would search all libraries for a logger, which takes a sixth of their run time. */
    private static final Set<String> BRIEF = Set.of("cluster", "sentinel", "keys");

    /** Error messages for a broken pipe on Unix and on an English Windows. */
    private static final Set<String> BROKEN_PIPE =
            Set.of("Broken pipe", "The pipe is being closed", "The pipe has been ended");

    private static final Set<String> WITHOUT_SUBCOMMANDS = Set.of("migrate", "watch");

    /** Set by {@code make-cache}: commands that run before the real one, with semicolons between them and commas between their words. */
    private static final String REHEARSED = "clusterarium.start.commands";

    private static final int WRONG_USAGE = 2;

    private Main() {}

    public static void main(String[] words) {
        String[] arguments = withJsonAfterCommand(words);
        boolean isBrief = arguments.length > 0 && BRIEF.contains(arguments[0]);
        boolean json = List.of(arguments).contains("--json");
        if (isBrief) {
            WarmUp.start(json);
        } else {
            // the window and the collector post to webhooks, and this must precede their first socket
            HttpProxies.ofProcess();
        }
        Environment environment = new Environment(System.getProperties(), System.getenv(), System.in);
        PrintWriter out = Terminal.writer(System.out, json);
        PrintWriter err = Terminal.writer(System.err, false);
        if (!areDecoded(arguments, new Console(out, err, json))) {
            System.exit(WRONG_USAGE);
        }
        rehearse(System.getProperty(REHEARSED, ""), environment);
        // a plain start does not need to load picocli
        int status = arguments.length == 0
                ? WindowLauncher.load().open(environment, new Console(out, err, false), Optional.empty())
                : ClusterariumCommand.commandLine(environment, arguments)
                        .setOut(out)
                        .setErr(err)
                        .execute(arguments);
        int exitCode = finalExitCode(status, System.out, System.err);
        if (isBrief && !isShuttingDown()) {
            Runtime.getRuntime().halt(exitCode);
        }
        System.exit(exitCode);
    }

    /** An AOT cache holds the classes of a single run, so that run must do the work of several commands. */
    private static void rehearse(String commands, Environment environment) {
        if (!commands.isEmpty()) {
            for (String command : commands.split(";", -1)) {
                String[] words = command.split(",", -1);
                ClusterariumCommand.commandLine(environment, words).execute(words);
            }
        }
    }

    /** Java puts U+FFFD for each byte of an argument that the locale cannot decode. Such an argument would name another key or file, so this prints the cause. */
    static boolean areDecoded(String[] arguments, Console console) {
        for (String argument : arguments) {
            if (argument.contains("\ufffd")) {
                console.failed(
                        "An argument is no valid text in " + System.getProperty("native.encoding")
                                + ", the encoding of this locale."
                                + " Choose a UTF-8 locale, such as LC_ALL=C.UTF-8. In a key that is in double quotes, \\x stands for a byte.");
                return false;
            }
        }
        return true;
    }

    /** Whether a signal is already shutting down the JVM. Then the shutdown hooks are running, and the signal decides the exit code. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException ending) {
            return true;
        }
    }

    /** Returns the exit code: the status, but no success if the output could not be written, for example to a full disk. */
    static int finalExitCode(int status, PrintStream out, PrintStream err) {
        if (!out.checkError() || isReaderGone()) {
            return status;
        }
        err.println("clusterarium: The output could not be written, or not all of it.");
        return Verdicts.isOk(status) ? 1 : status;
    }

    /** Whether the next program of a pipe has closed it, as {@code head -1} does. That is not an error. */
    private static boolean isReaderGone() {
        // closing it would close the output of the process
        @SuppressWarnings("resource")
        FileOutputStream output = new FileOutputStream(FileDescriptor.out);
        try {
            output.write('\n');
            return false;
        } catch (IOException e) {
            return BROKEN_PIPE.contains(String.valueOf(e.getMessage()));
        }
    }

    /** Moves a leading {@code --json} behind the name of the command. At the very end, {@code cluster call} would send it to the servers. */
    static String[] withJsonAfterCommand(String... words) {
        if (words.length < 2 || !words[0].equals("--json")) {
            return words;
        }
        List<String> ordered = new ArrayList<>(List.of(words));
        String json = ordered.removeFirst();
        ordered.add(Math.min(ordered.size(), WITHOUT_SUBCOMMANDS.contains(words[1]) ? 1 : 2), json);
        return ordered.toArray(String[]::new);
    }

    /**
     * Starts the parts of the JDK that every short command needs: virtual threads, sockets, files and number formats. A second processor does this while the
     * first one reads the command line. With {@code --json} it also loads Jackson. Nothing is sent, and no class of a command is touched, so the two threads cannot block each other.
     */
    static final class WarmUp {
        private WarmUp() {}

        static void start(boolean json) {
            Thread.ofPlatform().daemon().start(() -> {
                Thread.startVirtualThread(WarmUp::run);
                if (json) {
                    Json.warmUp();
                }
            });
        }

        private static void run() {
            try (Socket socket = new Socket()) {
                socket.setTcpNoDelay(true);
                String host = InetAddress.getByName("127.0.0.1").getHostAddress();
                ProxySelector.getDefault().select(URI.create("socket://" + host + ":1"));
                Files.getLastModifiedTime(Path.of("."));
                new MessageFormat("{0} {0,choice,0#a|1<b}", Locale.ENGLISH).format(new Object[] {1.5});
            } catch (IOException e) {
                // the command will meet the same problem and report it
            }
        }
    }
}
