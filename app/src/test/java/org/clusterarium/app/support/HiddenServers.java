package org.clusterarium.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Needed;
import org.clusterarium.testservers.TestServer;

/**
 * Empty redis-servers in a network of their own, as containers are: they reach each other at addresses that lead nowhere from here, all with the same
 * port, and are published at ports of this machine that follow each other. Needs Linux with unshare and ip, and the right to use them; in CI it must
 * have them.
 */
public final class HiddenServers implements AutoCloseable {
    private static final int PORT = 6_379;

    private static final List<String> OWN_NETWORK =
            List.of("unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child", "sh", "-c");

    private final Path folder;
    private final Process network;
    private final List<TcpProxy> doors = new ArrayList<>();

    private HiddenServers(Path folder, int servers) throws IOException {
        this.folder = folder;
        StringBuilder script = new StringBuilder("ip link set lo up\n");
        for (int i = 0; i < servers; i++) {
            Files.createDirectory(folder.resolve("" + i));
            script.append(
                    ("redis-server --port %d --bind %s --cluster-announce-ip %s --unixsocket %s --dir %s --cluster-enabled yes"
                                    + " --cluster-node-timeout 1000 --repl-diskless-sync-delay 0 --protected-mode no --save '' &%n")
                            .formatted(PORT, host(i), host(i), socket(i), folder.resolve("" + i)));
        }
        network = inOwnNetwork(script + "wait", folder.resolve("log"));
    }

    /** @param folder for their files; its path must be short, because those of sockets are limited */
    public static HiddenServers start(Path folder, int servers) {
        TestServer.installed("unshare");
        try {
            boolean permitted = inOwnNetwork("ip link set lo up && command -v redis-server", folder.resolve("trial"))
                            .waitFor()
                    == 0;
            Needed.that(permitted, "servers cannot have a network of their own here");
            HiddenServers hidden = new HiddenServers(folder, servers);
            hidden.publish(servers);
            return hidden;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Process inOwnNetwork(String script, Path log) throws IOException {
        List<String> command = new ArrayList<>(OWN_NETWORK);
        command.add(script);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private void publish(int servers) {
        for (int i = 0; i < servers; i++) {
            Path socket = socket(i);
            Eventually.isTrue("a hidden server listens", () -> Files.exists(socket));
        }
        Eventually.isTrue("ports that follow each other are free", () -> openDoors(servers));
    }

    private boolean openDoors(int servers) {
        try {
            doors.add(TcpProxy.to(UnixDomainSocketAddress.of(socket(0)), 0));
            while (doors.size() < servers) {
                int port = doors.get(0).address().port() + doors.size();
                doors.add(TcpProxy.to(UnixDomainSocketAddress.of(socket(doors.size())), port));
            }
            return true;
        } catch (IOException | IllegalArgumentException inUse) {
            doors.forEach(TcpProxy::close);
            doors.clear();
            return false;
        }
    }

    private Path socket(int server) {
        return folder.resolve(server + ".sock");
    }

    private static String host(int server) {
        return "127.0.77." + (server + 1);
    }

    /** What the server says of itself, and where the others reach it. */
    public static NodeAddress announced(int server) {
        return new NodeAddress(host(server), PORT, 0);
    }

    /** Where the server is reached from here. */
    public NodeAddress published(int server) {
        return doors.get(server).address();
    }

    @Override
    public void close() {
        doors.forEach(TcpProxy::close);
        network.destroyForcibly();
        try {
            assertThat(network.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
