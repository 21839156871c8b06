package org.clusterarium.testservers;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * One server process: Redis, Valkey, a Sentinel or the Java node. The {@code start} methods wait until it accepts connections, and skip the test if
 * the program is missing. Their defaults are Redis 7.0, 127.0.0.1, a free port and a temporary folder.
 */
public final class RedisProcess implements AutoCloseable {
    static final String LOOPBACK = "127.0.0.1";

    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final int ANSWER_SECONDS = 30;
    private static final int EXIT_SECONDS = 60;
    /** With the program's own client name, the program does not report the test's connection as an application. */
    private static final List<NodeCommand> CLIENT_NAME = List.of(
            NodeCommand.of("HELLO", "2", "SETNAME", "clusterarium"),
            NodeCommand.of("CLIENT", "SETINFO", "LIB-NAME", "clusterarium"));

    private final ServerSetup setup;
    private final boolean ownsFolder;
    private final ServerConnection connection;
    private volatile Process process;

    private RedisProcess(ServerSetup setup, boolean ownsFolder) {
        this.setup = setup;
        this.ownsFolder = ownsFolder;
        List<NodeCommand> handshake = new ArrayList<>(login(setup));
        handshake.addAll(CLIENT_NAME);
        this.connection = new ServerConnection(setup.address(), SEND_TIMEOUT, handshake);
        this.process = spawn(setup.command(), setup.log());
    }

    /** Starts the process and does not wait for it. Closing it keeps its folder. */
    public static RedisProcess launch(ServerSetup setup) {
        return new RedisProcess(setup, false);
    }

    public static RedisProcess start(String... options) {
        return start(TestServer.REDIS_7, options);
    }

    public static RedisProcess start(TestServer version, String... options) {
        return startAt(version, LOOPBACK, FreePorts.next(1), options);
    }

    public static RedisProcess startOn(int port, String... options) {
        return startAt(LOOPBACK, port, options);
    }

    /** @param host a loopback address; systems other than Linux have only 127.0.0.1 */
    public static RedisProcess startAt(String host, int port, String... options) {
        return startAt(TestServer.REDIS_7, host, port, options);
    }

    /** Starts a server of any version at this address. */
    public static RedisProcess startAt(TestServer version, String host, int port, String... options) {
        Needed.address(host);
        return startProgram(ServerSetup.withoutSyncDelay(version), NodeAddress.of(host, port), options);
    }

    /** Starts a server that keeps its default delay before a full sync, for tests that compare replies and settings. */
    public static RedisProcess startWithDefaults(TestServer version, String... options) {
        return startProgram(List.of(version.server()), freeAddress(), options);
    }

    /** Starts a server from a configuration file. */
    public static RedisProcess startWithFile(Path configuration) {
        return startProgram(List.of(TestServer.REDIS_7.server(), configuration.toString()), freeAddress());
    }

    /** Starts a server that accepts only TLS and requires client certificates. */
    public static RedisProcess startEncrypted(Certificates made, String name) {
        int port = FreePorts.next(1);
        List<String> options = new ArrayList<>(List.of("--port", "0", "--tls-port", "" + port));
        options.addAll(List.of("--tls-cert-file", made.certificate(name), "--tls-key-file", made.key(name)));
        options.addAll(List.of("--tls-ca-cert-file", made.certificate("ca")));
        return startOn(port, options.toArray(String[]::new));
    }

    /** Starts a Sentinel, which rewrites its configuration file. */
    public static RedisProcess startSentinel(Path configuration) {
        return startSentinel(TestServer.REDIS_7, configuration);
    }

    /** Starts a Sentinel of any version from its configuration file. */
    public static RedisProcess startSentinel(TestServer version, Path configuration) {
        return startProgram(List.of(version.server(), configuration.toString(), "--sentinel"), freeAddress());
    }

    /** Starts a Sentinel whose configuration file has these lines. */
    public static RedisProcess startSentinel(TestServer version, String lines) {
        String program = version.server();
        Path folder = ServerSetup.temporaryFolder();
        try {
            Path file = Files.writeString(folder.resolve("sentinel.conf"), lines);
            return started(ServerSetup.of(List.of(program, file.toString(), "--sentinel"), freeAddress(), folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static RedisProcess startProgram(List<String> program, NodeAddress address, String... options) {
        return started(ServerSetup.of(program, address, ServerSetup.temporaryFolder(), options));
    }

    private static RedisProcess started(ServerSetup setup) {
        RedisProcess server = new RedisProcess(setup, true);
        try {
            server.awaitConnections();
            return server;
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
    }

    private static NodeAddress freeAddress() {
        return NodeAddress.of(LOOPBACK, FreePorts.next(1));
    }

    private static Process spawn(List<String> command, Path log) {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<NodeCommand> login(ServerSetup setup) {
        return setup.password().isEmpty() ? List.of() : List.of(NodeCommand.of("AUTH", setup.password()));
    }

    public NodeAddress address() {
        return setup.address();
    }

    /** Where the server keeps its files. */
    public Path folder() {
        return setup.folder();
    }

    /** What the server has logged so far, across restarts. */
    public String log() {
        try {
            return new String(Files.readAllBytes(setup.log()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a command over a connection that stays open, and waits up to ten seconds for the reply. */
    public NodeReply send(String name, String... arguments) {
        return connection.send(NodeCommand.of(name, arguments));
    }

    /** Sends a command over a new connection. Returns an empty string if the reply is not text, or takes more than five seconds. */
    public String ask(String... words) {
        return sendOnce(words).exact();
    }

    private NodeReply sendOnce(String... words) {
        try (ServerConnection once = new ServerConnection(address(), ASK_TIMEOUT, login(setup))) {
            return once.send(NodeCommand.of((Object[]) words));
        }
    }

    /** Waits until the server has loaded its data and answers PING. */
    public void awaitAnswer() {
        Await.until(
                address().hostAndPort() + " answers",
                ANSWER_SECONDS,
                () -> ask("PING").equals("PONG") || failIfExited(),
                this::log);
    }

    /** Waits until the server has loaded its data. Any other reply than LOADING counts, such as NOAUTH. */
    public void awaitLoaded() {
        Await.until(
                () -> address().hostAndPort() + " has loaded its data\n" + log(), () -> isLoaded() || failIfExited());
    }

    private boolean isLoaded() {
        NodeReply reply = sendOnce("PING");
        return reply.answered() && !reply.complaint().startsWith("LOADING");
    }

    private void awaitConnections() {
        Await.until(
                () -> address().hostAndPort() + " accepts connections\n" + log(), () -> accepts() || failIfExited());
    }

    private boolean accepts() {
        try (Socket socket = new Socket(address().host(), address().port())) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private boolean failIfExited() {
        if (!process.isAlive()) {
            throw new AssertionError(address().hostAndPort() + " exited with " + process.exitValue() + "\n" + log());
        }
        return false;
    }

    /** Starts the ended server again with its port and files, and does not wait for it. */
    public void launchAgain() {
        process = spawn(setup.command(), setup.log());
    }

    /** Starts the ended server again with its port and files, and waits until it accepts connections. */
    public void startAgain() {
        startAgainWith();
    }

    /** Starts the server again, with another version and more options for this run only. */
    public void startAgain(TestServer version, String... options) {
        startAgainAs(version.server(), options);
    }

    /** Starts the server again, with more options for this run only. */
    public void startAgainWith(String... options) {
        startAgainAs(program(), options);
    }

    /** Starts the server again without arguments after its configuration file, which would override what it has saved there. */
    public void startAgainFromItsFile() {
        process = spawn(setup.command().subList(0, setup.command().indexOf(program()) + 2), setup.log());
        awaitConnections();
    }

    private String program() {
        return setup.command().stream()
                .filter(word -> !word.equals("env") && !word.contains("="))
                .findFirst()
                .orElseThrow();
    }

    private void startAgainAs(String program, String... options) {
        List<String> command = new ArrayList<>(setup.command());
        // a program that sets variables may stand before the server
        command.set(command.indexOf(program()), program);
        command.addAll(List.of(options));
        process = spawn(command, setup.log());
        awaitConnections();
    }

    /** Sends SIGSTOP: the server hangs, and its connections stay open. */
    public void pause() {
        Signals.suspend(process);
    }

    /** Sends SIGCONT. */
    public void resume() {
        Signals.proceed(process);
    }

    /** Sends SIGCONT to all these servers at once. */
    public static void resumeAll(List<RedisProcess> servers) {
        Signals.proceed(servers.stream().map(server -> server.process).toList());
    }

    /** Sends SIGTERM, so the server saves its data, and waits up to a minute for its exit. */
    public void stop() {
        process.destroy();
        awaitExit();
    }

    /** Sends SIGABRT and waits for the exit. From Redis 6.2 on, the server writes a bug report first. */
    public void abort() {
        Signals.abort(process);
        awaitExit();
    }

    public long pid() {
        return process.pid();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        killWithoutWaiting();
        awaitExit();
    }

    /** Sends SIGKILL and returns at once, so that several servers can die together. */
    public void killWithoutWaiting() {
        process.destroyForcibly();
    }

    private void awaitExit() {
        try {
            process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills the server and deletes its folder, if that is a temporary one. */
    @Override
    public void close() {
        kill();
        connection.close();
        if (ownsFolder && Files.exists(folder())) {
            try (Stream<Path> files = Files.walk(folder())) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
