package org.clusterarium.app.support;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.Needed;
import org.clusterarium.testservers.TestServer;

/** A redis-server process of the machine, for tests that want the real thing, or the Java node; skips the test where none is installed. */
public final class RealRedis implements AutoCloseable {
    /** Each of the processes that run tests beside each other has ports of its own. */
    private static final int FIRST_PORT = 20_400 + 100 * Integer.getInteger("test.fork", 1);

    private static final int LAST_PORT = FIRST_PORT + 99;

    private List<String> command;
    private final Path folder;
    private final NodeAddress address;
    private Process process;

    private RealRedis(List<String> command, Path folder, NodeAddress address) throws IOException {
        this.command = command;
        this.folder = folder;
        this.address = address;
        this.process = launch();
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    /** Starts a server on a free port and waits until it accepts connections. */
    public static RealRedis start(String... options) {
        return startOn(freePort(), options);
    }

    /** A server that has a configuration file. */
    public static RealRedis startWithFile(Path configuration) {
        return startAt(List.of(TestServer.REDIS_7.server(), configuration.toString()), "127.0.0.1", freePort());
    }

    public static RealRedis startOn(int port, String... options) {
        return startAt("127.0.0.1", port, options);
    }

    /** One of the other servers, on a free port; the test is skipped where it is missing. */
    public static RealRedis start(TestServer server, String... options) {
        return startAt(server, "127.0.0.1", freePort(), options);
    }

    /** One that speaks nothing but TLS and wants certificates of its clients. */
    public static RealRedis startEncrypted(Certificates made, String name) {
        int port = freePort();
        return startOn(
                port,
                "--port",
                "0",
                "--tls-port",
                "" + port,
                "--tls-cert-file",
                made.certificate(name),
                "--tls-key-file",
                made.key(name),
                "--tls-ca-cert-file",
                made.certificate("ca"));
    }

    /** @param host a loopback address; systems other than Linux have only 127.0.0.1 */
    public static RealRedis startAt(String host, int port, String... options) {
        return startAt(TestServer.REDIS_7, host, port, options);
    }

    /** As {@link #startAt(String, int, String...)}, of any server. */
    public static RealRedis startAt(TestServer server, String host, int port, String... options) {
        Needed.address(host);
        // by default a master waits five seconds for more replicas before it copies
        List<String> program = List.of(server.server(), "--repl-diskless-sync-delay", "0");
        return startAt(program, host, port, options);
    }

    /** @param configuration what it watches; it writes to the file */
    public static RealRedis startSentinel(Path configuration) {
        return startSentinel(TestServer.REDIS_7, configuration);
    }

    /** As {@link #startSentinel(Path)}, of any server. */
    public static RealRedis startSentinel(TestServer server, Path configuration) {
        List<String> program = List.of(server.server(), configuration.toString(), "--sentinel");
        return startAt(program, "127.0.0.1", freePort());
    }

    /** The Java node in its place, in a process of its own. */
    public static RealRedis startJavaNode(String... options) {
        return startJavaNodeOn(freePort(), options);
    }

    static RealRedis startJavaNodeOn(int port, String... options) {
        Path jar = Path.of("../embedded-node/target/clusterarium-node.jar");
        Needed.that(Files.exists(jar), "the node's jar is not built: run mvn package or verify, not test");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> program =
                List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-jar", jar.toString());
        return startAt(program, "127.0.0.1", port, options);
    }

    private static RealRedis startAt(List<String> program, String host, int port, String... options) {
        try {
            Path folder = Files.createTempDirectory("clusterarium-real-redis");
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of(
                    "--port", Integer.toString(port), "--bind", host, "--save", "", "--dir", folder.toString()));
            command.addAll(List.of(options));
            RealRedis server = new RealRedis(command, folder, NodeAddress.of(host, port));
            server.awaitConnections();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The next free port of the range reserved for these tests. */
    public static int freePort() {
        return freePort("127.0.0.1");
    }

    /** As {@link #freePort()}, of another loopback address. */
    public static int freePort(String host) {
        return freePorts(host, 1);
    }

    /** The first of so many neighbouring ports. */
    static int freePorts(String host, int count) {
        for (int first = FIRST_PORT; first + count - 1 <= LAST_PORT; first++) {
            if (IntStream.range(first, first + count)
                    .allMatch(port -> isFree(host, port) && isFree(host, port + NodeAddress.BUS_PORT_OFFSET))) {
                return first;
            }
        }
        throw new IllegalStateException(count + " free ports between " + FIRST_PORT + " and " + LAST_PORT);
    }

    private static boolean isFree(String host, int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(host))) {
            return probe.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    public NodeAddress address() {
        return address;
    }

    /** Where it keeps its files. */
    public Path folder() {
        return folder;
    }

    /** What it has told so far. */
    public String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** After it was killed: on the same port, with the files that it left. */
    public void startAgain() {
        try {
            process = launch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitConnections();
    }

    /** The same with another version, and with these options added. */
    public void startAgain(TestServer version, String... options) {
        startAgainAs(version.server(), options);
    }

    /** The same version, with these options added. */
    public void startAgainWith(String... options) {
        startAgainAs(command.getFirst(), options);
    }

    private void startAgainAs(String program, String... options) {
        List<String> other = new ArrayList<>(command);
        other.set(0, program);
        other.addAll(List.of(options));
        List<String> usual = command;
        command = other;
        startAgain();
        command = usual;
    }

    private void awaitConnections() {
        Eventually.isTrue("redis-server accepts connections on port " + address.port(), this::accepts);
    }

    /** Ends it as a power cut does. */
    public void kill() {
        process.destroyForcibly();
        try {
            process.waitFor(60, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        kill();
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean accepts() {
        try (Socket socket = new Socket(address.host(), address.port())) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
