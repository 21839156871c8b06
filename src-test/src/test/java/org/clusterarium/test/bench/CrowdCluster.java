package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;

/**
 * Hundreds of redis-server processes that know each other from their nodes.conf, one replica for each master. They look after their own affairs once
 * a second instead of ten times ({@code hz 1}), and their node timeout is long: otherwise they would need the whole machine for themselves.
 */
final class CrowdCluster implements AutoCloseable {
    private static final String DIRECTIVES = """
            cluster-enabled yes
            cluster-node-timeout 60000
            hz 1
            save ""
            repl-diskless-sync yes
            repl-diskless-sync-delay 0
            """;

    private static final int TIMEOUT_SECONDS = 120;

    private final List<CliNode> servers = new ArrayList<>();

    /** @param masters so many masters, and as many replicas */
    CrowdCluster(int masters, Path folder) throws IOException {
        int first = FreePorts.next(2 * masters);
        try {
            for (int number = 0; number < 2 * masters; number++) {
                int port = first + number;
                Path own = Files.createDirectories(folder.resolve("redis_server-" + port));
                Files.writeString(own.resolve("nodes.conf"), nodesFile(masters, first, number));
                CliNode server = CliNode.launch(CliNode.Kind.REDIS_SERVER, port, folder, DIRECTIVES, "");
                servers.add(server);
                // they go on together: whoever runs before the others listen tries again and again to reach them
                server.suspend();
            }
            CliNode.proceed(servers);
            CliNode last = servers.getLast();
            last.awaitAnswer();
            Await.until("the crowd is one cluster", TIMEOUT_SECONDS, last::clusterIsOk);
            Await.until(
                    "all replicas follow",
                    TIMEOUT_SECONDS,
                    () -> last.cli("INFO", "replication").contains("master_link_status:up"));
        } catch (IOException | RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    private static String nodesFile(int masters, int first, int myself) {
        StringBuilder file = new StringBuilder();
        for (int number = 0; number < 2 * masters; number++) {
            boolean isMaster = number < masters;
            int shard = number % masters;
            file.append(id(number))
                    .append(" 127.0.0.1:%d@%d ".formatted(first + number, first + number + 10_000))
                    .append(number == myself ? "myself," : "")
                    .append(isMaster ? "master -" : "slave " + id(shard))
                    .append(" 0 0 %d connected".formatted(shard + 1));
            if (isMaster) {
                int from = shard * HashSlot.COUNT / masters;
                int to = (shard + 1) * HashSlot.COUNT / masters - 1;
                file.append(" %d-%d".formatted(from, to));
            }
            file.append('\n');
        }
        return file.append("vars currentEpoch %d lastVoteEpoch 0%n".formatted(masters))
                .toString();
    }

    static String id(int number) {
        return HexFormat.of().toHexDigits(0x5eed_0000L + number).repeat(3).substring(0, 40);
    }

    CliNode server(int number) {
        return servers.get(number);
    }

    int size() {
        return servers.size();
    }

    /** Processor time that the servers have taken so far; of all processes that this one has started. */
    static Duration cpu() {
        return ProcessHandle.current()
                .children()
                .flatMap(child -> child.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        servers.forEach(CliNode::close);
    }
}
