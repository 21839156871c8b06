package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;
import org.clusterarium.testservers.TestServer;

/** A client with its own real server. Closing it shuts the server down and keeps the server's files. */
public final class RealServerClient extends BytesClient {
    private final RedisProcess server;

    private RealServerClient(RedisProcess server) throws IOException {
        super(server.address().port());
        this.server = server;
    }

    /** Whether there is a redis-server to compare with. */
    public static boolean isInstalled() {
        return TestServer.find("redis-server").isPresent();
    }

    /** Starts the installed server in this folder, and connects when it has loaded its files. */
    public static RealServerClient start(int port, Path folder, String... options) throws IOException {
        return start(TestServer.REDIS_7, port, folder, options);
    }

    /** As {@link #start(int, Path, String...)}, of any version. */
    public static RealServerClient start(TestServer version, int port, Path folder, String... options)
            throws IOException {
        NodeAddress address = NodeAddress.of("127.0.0.1", port);
        RedisProcess server = RedisProcess.launch(ServerSetup.of(List.of(version.server()), address, folder, options));
        try {
            server.awaitLoaded();
            return new RealServerClient(server);
        } catch (IOException | RuntimeException | Error e) {
            server.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        super.close();
        server.stop();
        server.close();
    }
}
