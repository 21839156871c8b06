package org.clusterarium.test.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;
import org.clusterarium.testservers.TestServer;

/** A {@link RedisProcess} as an administrator runs it: started from a configuration file, and operated with redis-cli. */
public final class CliNode implements AutoCloseable {
    /** Which server a process runs. */
    public enum Kind {
        REDIS_SERVER(TestServer.REDIS_7),
        REDIS_8(TestServer.REDIS_8),
        REDIS_8_6(TestServer.REDIS_8_6),
        REDIS_8_8(TestServer.REDIS_8_8),
        VALKEY_8(TestServer.VALKEY_8),
        VALKEY_9(TestServer.VALKEY_9),
        /** Administrated with the client of redis 7.0. */
        JAVA_NODE(TestServer.REDIS_7);

        private final TestServer programs;

        Kind(TestServer programs) {
            this.programs = programs;
        }

        /** Its own redis-cli; skips the test where it is missing. */
        public String cli() {
            return programs.cli();
        }

        /** The words that start it, before a configuration file; skips the test where they are missing. */
        public List<String> command() {
            return this == JAVA_NODE ? JavaNode.command() : List.of(programs.server());
        }
    }

    private static final int LIMIT_SECONDS = 120;

    private Kind kind;
    private final int port;
    private final Path folder;
    private final String password;
    private RedisProcess process;

    private CliNode(Kind kind, int port, Path folder, String password, List<String> program) {
        this.kind = kind;
        this.port = port;
        this.folder = folder;
        this.password = password;
        this.process = launchProcess(program);
    }

    private RedisProcess launchProcess(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.add(folder.resolve("redis.conf").toString());
        return RedisProcess.launch(new ServerSetup(
                command, NodeAddress.of("127.0.0.1", port), folder, folder.resolve("server.log"), password));
    }

    /** Starts a cluster node with AOF and waits until it answers. */
    public static CliNode start(Kind kind, int port, int nodeTimeoutMillis, Path parent) throws IOException {
        CliNode server = launch(kind, port, parent, """
                cluster-enabled yes
                cluster-node-timeout %d
                appendonly yes
                """.formatted(nodeTimeoutMillis), "");
        server.awaitAnswer();
        return server;
    }

    /** Starts a server without cluster and persistence, as its users do: a Java node by {@code java -jar}, without options. */
    public static CliNode standalone(Kind kind, int port, Path parent) throws IOException {
        List<String> program = kind == Kind.JAVA_NODE
                ? List.of(JavaNode.JAVA, "-jar", Tools.nodeJar().toString())
                : kind.command();
        CliNode server = new CliNode(kind, port, configured(kind, port, parent, "save \"\"\n"), "", program);
        server.awaitAnswer();
        return server;
    }

    /**
     * Starts a server on a port without waiting for it.
     *
     * @param directives lines of its configuration beside port, folder and log
     * @param password what redis-cli is to authenticate with, empty for none; not written into the configuration
     */
    public static CliNode launch(Kind kind, int port, Path parent, String directives, String password)
            throws IOException {
        return new CliNode(kind, port, configured(kind, port, parent, directives), password, kind.command());
    }

    /** Makes the server's folder with its configuration. */
    private static Path configured(Kind kind, int port, Path parent, String directives) throws IOException {
        Path folder = Files.createDirectories(parent.resolve(kind.name().toLowerCase(Locale.ROOT) + "-" + port));
        String common =
                "port %d%nbind 127.0.0.1%ndir %s%nlogfile %s%n".formatted(port, folder, folder.resolve("server.log"));
        Files.writeString(folder.resolve("redis.conf"), common + directives);
        return folder;
    }

    /** Waits until the server answers PING. */
    public void awaitAnswer() {
        process.awaitAnswer();
    }

    public Kind kind() {
        return kind;
    }

    public int port() {
        return port;
    }

    /** What clients authenticate with, empty for nothing. */
    public String password() {
        return password;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** The node's id. */
    public String id() {
        return ask("CLUSTER", "MYID");
    }

    /** Asks over a connection, which takes a hundredth of what a process takes; empty where the answer is no text, or none comes. */
    public String ask(String... command) {
        return process.ask(command);
    }

    /** Runs redis-cli against this node; returns what it printed, without the last line end. */
    public String cli(String... arguments) {
        List<String> command = new ArrayList<>(List.of(kind.cli(), "-h", "127.0.0.1", "-p", Integer.toString(port)));
        command.addAll(List.of(arguments));
        return run(command, "", password);
    }

    /** Runs redis-cli with commands on its standard input. */
    public String pipe(String input, String... options) {
        List<String> command = new ArrayList<>(List.of(kind.cli(), "-h", "127.0.0.1", "-p", Integer.toString(port)));
        command.addAll(List.of(options));
        return run(command, input, password);
    }

    /** One field of an INFO section or of CLUSTER INFO. */
    public String field(String name, String... command) {
        return ask(command)
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /** The flags field that this node's CLUSTER NODES shows for another one. */
    public String flagsOf(String id) {
        return ask("CLUSTER", "NODES")
                .lines()
                .filter(line -> line.startsWith(id))
                .map(line -> line.split(" ")[2])
                .findFirst()
                .orElse("");
    }

    public boolean clusterIsOk() {
        return field("cluster_state", "CLUSTER", "INFO").equals("ok");
    }

    /** Ends the process as SIGKILL does. */
    public void kill() {
        process.kill();
    }

    /** Ends it in order, as SIGTERM does: it saves its data first. */
    public void stop() {
        process.stop();
    }

    /** SIGSTOP: it hangs, and its connections stay. */
    public void suspend() {
        process.pause();
    }

    /** SIGCONT. */
    public void proceed() {
        process.resume();
    }

    /** SIGCONT to all at once. */
    public static void proceed(List<CliNode> servers) {
        RedisProcess.resumeAll(servers.stream().map(server -> server.process).toList());
    }

    /** Starts it again from its files. */
    public void restart() {
        process.launchAgain();
        awaitAnswer();
    }

    /** Stops it in order, and starts another server on its files. */
    public void upgradeTo(Kind newer) {
        stop();
        kind = newer;
        process = launchProcess(newer.command());
        awaitAnswer();
    }

    /** The server's log, for messages of failing tests. */
    public String log() {
        return process.log();
    }

    @Override
    public void close() {
        process.close();
    }

    /** Runs a program to its end and returns its output. */
    public static String run(List<String> command, String input) {
        return run(command, input, "");
    }

    /** Runs a program to its end, at most {@link #LIMIT_SECONDS}; redis-cli gets the password without showing it to the process list. */
    private static String run(List<String> command, String input, String password) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            if (!password.isEmpty()) {
                builder.environment().put("REDISCLI_AUTH", password);
            }
            Process process = builder.start();
            CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
            try (var writer = process.outputWriter()) {
                writer.write(input);
            }
            String output =
                    new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            process.waitFor();
            return output.stripTrailing();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
