package org.clusterarium.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;

/**
 * Hosts 1, 2 and 3 with a real server and a real Sentinel each: the server of host 1 is the master. Every host has a loopback address of its own.
 */
public final class WatchedGroup implements AutoCloseable {
    public static final String NAME = "mymaster";

    private static final int TIMEOUT_SECONDS = 90;
    private static final int HOSTS = 3;

    private final Kind servers;
    private final Kind sentinels;
    private final Path folder;
    private final int failoverTimeoutMillis;
    private final int port = FreePorts.next(HOSTS);
    private final List<Process> processes = new ArrayList<>();

    /** Returns when every Sentinel knows all others and both replicas. */
    public WatchedGroup(Kind kind, Path folder) {
        this(kind, kind, folder, 10_000);
    }

    /**
     * The same with Sentinels of another kind.
     *
     * @param failoverTimeoutMillis twice as long Sentinels wait between two failovers
     */
    public WatchedGroup(Kind servers, Kind sentinels, Path folder, int failoverTimeoutMillis) {
        this.servers = servers;
        this.sentinels = sentinels;
        this.failoverTimeoutMillis = failoverTimeoutMillis;
        this.folder = folder;
        for (int host = 1; host <= HOSTS; host++) {
            startServer(host, port, host == 1 ? "" : "replicaof " + address(1) + " " + port + "\n");
        }
        for (int host = 2; host <= HOSTS; host++) {
            int replica = host;
            Await.until(
                    "a replica follows",
                    TIMEOUT_SECONDS,
                    () -> server(replica, "INFO", "replication").contains("master_link_status:up"));
        }
        for (int host = 1; host <= HOSTS; host++) {
            startSentinel(host, "");
        }
        for (int host = 1; host <= HOSTS; host++) {
            int sentinel = host;
            Await.until(
                    "Sentinels know each other",
                    TIMEOUT_SECONDS,
                    () -> sentinel(sentinel, "INFO", "sentinel")
                            .contains("status=ok,address=" + address(1) + ":" + port + ",slaves=2,sentinels=3"));
            assertThat(sentinel(sentinel, "SENTINEL", "DEBUG", "INFO-PERIOD", "500"))
                    .isEqualTo("OK");
        }
    }

    public static String address(int host) {
        return "127.0.0." + (30 + host);
    }

    /** {@code host:port} of the Sentinel of a host. */
    public String sentinelAddress(int host) {
        return address(host) + ":" + sentinelPort();
    }

    private int sentinelPort() {
        return port + 1;
    }

    /** Of a server that nobody watches. */
    public int otherPort() {
        return port + 2;
    }

    public int port() {
        return port;
    }

    public Process startServer(int host, int at, String directives) {
        return start(servers, host, at, "appendonly yes\nsave \"\"\nrepl-diskless-sync-delay 0\n" + directives);
    }

    public Process startSentinel(int host, String directives) {
        return start(
                sentinels,
                host,
                sentinelPort(),
                """
                sentinel monitor %1$s %2$s %3$d 2
                sentinel down-after-milliseconds %1$s 3000
                sentinel failover-timeout %1$s %4$d
                """.formatted(NAME, address(1), port, failoverTimeoutMillis) + directives,
                "--sentinel");
    }

    private Process start(Kind kind, int host, int at, String directives, String... options) {
        try {
            Path home = Files.createDirectories(home(host, at));
            Path file = home.resolve("server.conf");
            Files.writeString(
                    file,
                    "bind %1$s%nbind-source-addr %1$s%nprotected-mode no%nport %2$d%ndir %3$s%n"
                                    .formatted(address(host), at, home)
                            + directives);
            List<String> command = new ArrayList<>(kind.command());
            command.add(file.toString());
            command.addAll(List.of(options));
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("log").toFile())
                    .start();
            processes.add(process);
            Await.until(
                    "it answers", TIMEOUT_SECONDS, () -> ask(host, at, "PING").equals("PONG"));
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path home(int host, int at) {
        return folder.resolve(host + "-" + at);
    }

    /** Where the configuration of a host's Sentinel is. */
    public Path sentinelHome(int host) {
        return home(host, sentinelPort());
    }

    /** In the order in which they were started: three servers, three Sentinels, and whatever came then. */
    public Process process(int number) {
        return processes.get(number);
    }

    /** The Sentinel of a host. */
    public Process sentinelProcess(int host) {
        return process(HOSTS + host - 1);
    }

    public static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    public String server(int host, String... command) {
        return ask(host, port, command);
    }

    public String sentinel(int host, String... command) {
        return ask(host, sentinelPort(), command);
    }

    /** The same at every Sentinel. */
    public void sentinels(String... command) {
        for (int host = 1; host <= HOSTS; host++) {
            assertThat(sentinel(host, command)).isEqualTo("OK");
        }
    }

    private static String ask(int host, int at, String... command) {
        try (RespClient client = RespClient.impatient(address(host), at, "")) {
            return String.valueOf(client.call(command));
        } catch (IOException noAnswer) {
            return "";
        }
    }

    @Override
    public void close() {
        processes.forEach(WatchedGroup::kill);
    }
}
