package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;

/** Kills masters of a cluster of real servers, one after the other, and measures when it is agreed that they failed, and when their slots take writes again. */
final class MeasuredFailovers implements AutoCloseable {
    private static final long POLL_NANOS = 2_000_000;
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;

    private final List<CliNode> servers = new ArrayList<>();
    private final Random random = new Random(1);

    /**
     * One death.
     *
     * @param agreedMicros until the others hold it for failed
     * @param outageMicros until its slots take writes
     */
    record Failover(long agreedMicros, long outageMicros) {}

    MeasuredFailovers(CliNode.Kind kind, int nodes, int timeoutMillis, Path folder) throws IOException {
        int port = FreePorts.next(nodes);
        for (int i = 0; i < nodes; i++) {
            servers.add(CliNode.launch(kind, port + i, folder, """
                    cluster-enabled yes
                    cluster-node-timeout %d
                    repl-diskless-sync-delay 0
                    save ""
                    """.formatted(timeoutMillis), ""));
        }
        servers.forEach(CliNode::awaitAnswer);
        List<String> create = new ArrayList<>(List.of("--cluster", "create"));
        servers.forEach(server -> create.add(server.address()));
        create.addAll(List.of("--cluster-replicas", "1", "--cluster-yes"));
        servers.getFirst().cli(create.toArray(String[]::new));
    }

    Failover next() throws IOException {
        Await.until("the cluster is whole", 90, this::isWhole);
        // the servers' timers may be anywhere when it happens
        LockSupport.parkNanos(random.nextLong(LONGEST_WAIT_NANOS));
        List<CliNode> masters =
                servers.stream().filter(MeasuredFailovers::isMaster).toList();
        CliNode victim = masters.get(random.nextInt(masters.size()));
        String id = victim.id();
        CliNode successor = servers.stream()
                .filter(server -> follows(server, victim))
                .findFirst()
                .orElseThrow();
        CliNode witness = masters.stream()
                .filter(master -> !master.equals(victim))
                .findFirst()
                .orElseThrow();
        String key = keyOf(victim, id);
        try (RespClient looking = new RespClient(witness.port(), "");
                RespClient writing = new RespClient(successor.port(), "")) {
            victim.kill();
            long start = System.nanoTime();
            long agreed = 0;
            while (agreed == 0 || !"OK".equals(writing.call("SET", key, "1"))) {
                if (agreed == 0 && isFailed((String) looking.call("CLUSTER", "NODES"), id)) {
                    agreed = System.nanoTime();
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
            long served = System.nanoTime();
            victim.restart();
            return new Failover(
                    TimeUnit.NANOSECONDS.toMicros(agreed - start), TimeUnit.NANOSECONDS.toMicros(served - start));
        }
    }

    private boolean isWhole() {
        return servers.stream()
                .allMatch(server -> server.clusterIsOk()
                        && (isMaster(server)
                                || server.ask("INFO", "replication").contains("master_link_status:up"))
                        && ClusterNodesParser.parse(server.ask("CLUSTER", "NODES")).nodes().stream()
                                .allMatch(ClusterNode::isUsable));
    }

    private static boolean isMaster(CliNode server) {
        return server.ask("INFO", "replication").contains("role:master");
    }

    private static boolean follows(CliNode replica, CliNode master) {
        return replica.ask("INFO", "replication").contains("master_port:" + master.port() + "\r");
    }

    private static boolean isFailed(String nodes, String id) {
        return ClusterNodesParser.parse(nodes).nodes().stream()
                .anyMatch(node -> node.id().value().equals(id) && node.has(NodeFlag.FAIL));
    }

    private static String keyOf(CliNode master, String id) {
        ClusterNode node = ClusterNodesParser.parse(master.ask("CLUSTER", "NODES")).nodes().stream()
                .filter(one -> one.id().value().equals(id))
                .findFirst()
                .orElseThrow();
        int number = 0;
        while (!node.slots()
                .contains(HashSlot.of(Integer.toString(number).getBytes(java.nio.charset.StandardCharsets.US_ASCII)))) {
            number++;
        }
        return Integer.toString(number);
    }

    @Override
    public void close() {
        servers.forEach(CliNode::close);
    }
}
