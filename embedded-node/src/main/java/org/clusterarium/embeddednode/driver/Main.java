package org.clusterarium.embeddednode.driver;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.clusterarium.embeddednode.config.CommandLine;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.config.ConfigFile;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.node.ServerKind;
import org.jspecify.annotations.Nullable;

/** The node as a program, with redis-server's command line, signals and exit codes. */
public final class Main {
    private static final String VERSION =
            "Clusterarium node v=7.0.15 (behaves as redis-server 7.0) sha=00000000:0 malloc=jvm bits=64";
    private static final String SENTINEL = "--sentinel";
    private static final String USAGE = """
            Usage: java -jar clusterarium-node.jar [/path/to/redis.conf] [options]
                   java -jar clusterarium-node.jar /path/to/sentinel.conf --sentinel
                   java -jar clusterarium-node.jar -v or --version
                   java -jar clusterarium-node.jar -h or --help

            Examples:
                   java -jar clusterarium-node.jar (run the server with default conf)
                   java -jar clusterarium-node.jar /etc/redis/6379.conf
                   java -jar clusterarium-node.jar --port 7777
                   java -jar clusterarium-node.jar /etc/myredis.conf --loglevel verbose
            """;

    private Main() {}

    /** Ends with 0 after an orderly shutdown, 1 after any error. */
    public static void main(String[] arguments) {
        // Commands of different clients run in order of arrival only if netty may replace the selector's set of ready
        // keys. The jar opens its package.
        System.setProperty("io.netty.tryReflectionSetAccessible", "true");
        int code = run(arguments);
        System.out.flush();
        Runtime.getRuntime().halt(code);
    }

    private static int run(String[] arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        if (first.equals("-v") || first.equals("--version")) {
            System.out.println(VERSION);
            return 0;
        }
        if (first.equals("-h") || first.equals("--help")) {
            System.out.print(USAGE);
            return 0;
        }
        if (first.equals("-")) {
            System.err.println("Reading the configuration from standard input is not offered; name a file.");
            return 1;
        }
        try {
            List<String> options = new ArrayList<>(List.of(arguments));
            ServerKind kind = options.removeIf(SENTINEL::equals) ? ServerKind.SENTINEL : ServerKind.REDIS;
            ProgramArguments parsed = ProgramArguments.read(options, kind);
            Path file = parsed.file();
            if (kind == ServerKind.SENTINEL && file != null && !canBeReplaced(file)) {
                System.err.println("Sentinel config file " + file + " is not writable. Exiting...");
                return 1;
            }
            return serve(arguments, parsed, kind);
        } catch (ConfigException e) {
            System.err.print(e.text());
            return 1;
        } catch (IOException | ExecutionException e) {
            System.err.println("Fatal: " + e);
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /** The configuration file is replaced as a whole, which its folder must allow too. */
    private static boolean canBeReplaced(Path file) {
        return Files.isWritable(file) && Files.isWritable(file.resolveSibling("."));
    }

    private static int serve(String[] arguments, ProgramArguments parsed, ServerKind kind)
            throws IOException, InterruptedException, ExecutionException {
        ConfigStore config = parsed.config();
        if (config.get(Directives.DAEMONIZE) && !Daemon.isChild()) {
            return Daemon.launch(arguments);
        }
        NodeTap console = Daemon.isChild() ? NodeTap.NONE : new NodeConsole(config, System.out);
        EmbeddedNode node;
        try {
            node = EmbeddedNode.start(
                    new EmbeddedNode.Start(config, parsed.file(), console, EmbeddedNode.newSeed(), kind));
        } catch (NodeStartException e) {
            if (Daemon.isChild() || !config.get(Directives.LOGFILE).isEmpty()) {
                System.err.println(e.getMessage());
            }
            return 1;
        }
        Path pidFile = writePidFile(config, console);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            node.close();
            delete(pidFile);
            Runtime.getRuntime().halt(node.onExit().getNow(1));
        }));
        if (Daemon.isChild()) {
            System.out.println(Daemon.LISTENING);
        }
        int code = node.onExit().get();
        delete(pidFile);
        return code;
    }

    /** Writes the pid file if one is configured, which is always so for a daemon. As in redis-server, a failure is only logged. */
    private static @Nullable Path writePidFile(ConfigStore config, NodeTap console) {
        String name = config.get(Directives.PIDFILE);
        if (name.isEmpty()) {
            return null;
        }
        Path file = Path.of(config.get(Directives.DIR)).resolve(name);
        try {
            Files.writeString(file, ProcessHandle.current().pid() + "\n", StandardCharsets.US_ASCII);
            return file;
        } catch (IOException e) {
            console.logged(LogLevel.WARNING, "Failed to write PID file: " + e, System.currentTimeMillis() * 1000);
            return null;
        }
    }

    private static void delete(@Nullable Path file) {
        if (file != null) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                System.err.println("The pid file cannot be removed: " + e);
            }
        }
    }

    /** Shows the log on a stream when no log file is configured. */
    private static final class NodeConsole implements NodeTap {
        private final NodeConfig config;
        private final PrintStream out;

        NodeConsole(NodeConfig config, PrintStream out) {
            this.config = config;
            this.out = out;
        }

        @Override
        public void logged(LogLevel level, String text, long unixMicros) {
            if (config.get(Directives.LOGFILE).isEmpty() && level.isWanted(config)) {
                out.print(NodeLog.format(config, level, text, unixMicros));
                out.flush();
            }
        }
    }

    /**
     * Implements {@code daemonize yes}. Java cannot fork, so this starts a second process without a terminal, with the environment variable {@value #CHILD_MARK}
     * set. The parent exits once the child prints a line to report that it listens.
     */
    static final class Daemon {
        static final String CHILD_MARK = "CLUSTERARIUM_NODE_DAEMON";
        static final String LISTENING = "listening";

        private Daemon() {}

        static boolean isChild() {
            return System.getenv(CHILD_MARK) != null;
        }

        /**
         * Starts the child process and waits until it listens.
         *
         * @return the parent's exit code: 0 if the child listens, otherwise the child's
         */
        static int launch(String[] arguments) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>();
            Path setsid = Path.of("/usr/bin/setsid");
            if (java.nio.file.Files.isExecutable(setsid)) {
                command.add(setsid.toString());
            }
            command.add(ProcessHandle.current().info().command().orElse("java"));
            command.add("-cp");
            command.add(System.getProperty("java.class.path"));
            command.add(Main.class.getName());
            command.addAll(List.of(arguments));
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put(CHILD_MARK, "yes");
            builder.redirectError(ProcessBuilder.Redirect.INHERIT);
            Process child = builder.start();
            child.getOutputStream().close();
            String first = child.inputReader().readLine();
            if (LISTENING.equals(first)) {
                return 0;
            }
            child.waitFor(5, TimeUnit.SECONDS);
            return child.isAlive() ? 1 : child.exitValue();
        }
    }

    /**
     * The parsed command line and configuration file.
     *
     * @param config both merged, with {@code dir} made absolute
     * @param file the configuration file, null when there is none
     */
    record ProgramArguments(ConfigStore config, @Nullable Path file) {
        /**
         * Parses the arguments and the configuration file.
         *
         * @throws ConfigException with redis-server's message if the file cannot be read or has an error
         */
        static ProgramArguments read(List<String> arguments, ServerKind kind) throws ConfigException {
            CommandLine commandLine = CommandLine.of(arguments);
            String name = commandLine.file();
            Path file = name == null ? null : Path.of(name).toAbsolutePath();
            String text = file == null ? "" : text(file);
            ConfigStore config = kind == ServerKind.SENTINEL ? ConfigStore.forSentinel() : new ConfigStore();
            ConfigFile.read(commandLine.merged(text), config, ProgramArguments::included);
            if (file != null) {
                config.startedFrom(text);
            }
            Path folder = Path.of(config.get(Directives.DIR)).toAbsolutePath().normalize();
            config.set(Directives.DIR, folder.toString());
            return new ProgramArguments(config, file);
        }

        private static String text(Path file) throws ConfigException {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new ConfigException("Fatal error, can't open config file '" + file + "': " + reason(e) + "\n");
            }
        }

        private static @Nullable String included(String path) {
            try {
                return Files.readString(Path.of(path));
            } catch (IOException e) {
                return null;
            }
        }

        private static String reason(IOException e) {
            if (e instanceof java.nio.file.NoSuchFileException) {
                return "No such file or directory";
            }
            return e instanceof java.nio.charset.CharacterCodingException
                    ? "it is not a text in UTF-8"
                    : String.valueOf(e.getMessage());
        }
    }
}
