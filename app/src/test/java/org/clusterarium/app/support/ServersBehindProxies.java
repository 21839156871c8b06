package org.clusterarium.app.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.Needed;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;
import org.clusterarium.testservers.TestServer;

/**
 * Empty cluster nodes in their own network namespace, as in containers. They all use the same port, on addresses that the test cannot reach. Proxies
 * publish them on consecutive ports of this machine. Needs Linux with unshare, nsenter and ip, and the right to use them; CI must have them.
 */
public final class ServersBehindProxies implements AutoCloseable {
    private static final int PORT = 6_379;
    private static final String OPTIONS =
            "--cluster-enabled yes --cluster-node-timeout 1000 --repl-diskless-sync-delay 0 --protected-mode no";

    private final Path folder;
    /** Keeps the namespace alive. It prints a line when the network is up. */
    private final Process network;

    private final List<RedisProcess> servers = new ArrayList<>();
    private final List<TcpProxy> proxies = new ArrayList<>();

    private ServersBehindProxies(Path folder) {
        this.folder = folder;
        String script = "ip link set lo up && echo && exec cat";
        try {
            network = new ProcessBuilder(
                            TestServer.installed("unshare"), "--map-root-user", "--net", "sh", "-c", script)
                    .start();
            Needed.that(network.getInputStream().read() >= 0, "servers cannot have a network of their own here");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param folder for their files; its path must be short, because those of sockets are limited */
    public static ServersBehindProxies start(Path folder, int count) {
        ServersBehindProxies all = new ServersBehindProxies(folder);
        try {
            int firstPort = FreePorts.next(count);
            for (int i = 0; i < count; i++) {
                all.publish(i, firstPort + i);
            }
            return all;
        } catch (RuntimeException | Error e) {
            all.close();
            throw e;
        }
    }

    private void publish(int server, int port) {
        Path socket = folder.resolve(server + ".sock");
        try {
            servers.add(launch(announced(server), socket, Files.createDirectory(folder.resolve("" + server))));
            Await.until("a hidden server listens", () -> Files.exists(socket));
            proxies.add(TcpProxy.to(UnixDomainSocketAddress.of(socket), port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RedisProcess launch(NodeAddress address, Path socket, Path data) {
        List<String> program = new ArrayList<>(List.of(TestServer.installed("nsenter"), "-t", "" + network.pid()));
        program.addAll(List.of("--user", "--net", "--preserve-credentials", TestServer.REDIS_7.server()));
        program.addAll(List.of("--cluster-announce-ip", address.host(), "--unixsocket", socket.toString()));
        return RedisProcess.launch(ServerSetup.of(program, address, data, OPTIONS.split(" ")));
    }

    /** The address that the server announces, and where the other servers reach it. */
    public static NodeAddress announced(int server) {
        return new NodeAddress("127.0.77." + (server + 1), PORT, 0);
    }

    /** The address where the test reaches the server. */
    public NodeAddress published(int server) {
        return proxies.get(server).address();
    }

    @Override
    public void close() {
        proxies.forEach(TcpProxy::close);
        servers.forEach(RedisProcess::close);
        network.destroyForcibly();
    }
}
