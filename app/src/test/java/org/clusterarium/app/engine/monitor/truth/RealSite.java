package org.clusterarium.app.engine.monitor.truth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;
import org.clusterarium.testservers.TestServer;

/** The real processes of a {@link Shape}, configured as those of a {@link Site}. */
final class RealSite implements AutoCloseable {
    /** The shard of a Sentinel, and of a master that has joined a cluster. */
    static final int NO_SHARD = -1;

    private static final int FIRST_PORT = 7000;
    private static final int SENTINEL_PORT = 26_379;
    private static final int SENTINELS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    final Shape shape;
    final TestServer version;
    private final Path folder;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Set<Node> removed = ConcurrentHashMap.newKeySet();

    /** A server or a Sentinel. */
    record Node(int shard, RedisProcess process) {
        NodeAddress address() {
            return process.address();
        }

        boolean isSentinel() {
            return address().port() >= SENTINEL_PORT;
        }

        String words() {
            return address().host() + " " + address().port();
        }

        NodeReply ask(String command) {
            return PlainClient.ask(address(), PATIENCE, command);
        }

        @Override
        public String toString() {
            return address().hostAndPort();
        }
    }

    RealSite(Shape shape, TestServer version, Path folder) {
        this.shape = shape;
        this.version = version;
        this.folder = folder;
    }

    static String masterName(int shard) {
        return "shard" + shard;
    }

    /** The first slot that a shard has at first. */
    int firstSlot(int shard) {
        return shard * HashSlot.COUNT / shape.masters();
    }

    /** All that were not removed. */
    List<Node> members() {
        return nodes.stream().filter(node -> !removed.contains(node)).toList();
    }

    List<Node> servers() {
        return members().stream().filter(node -> !node.isSentinel()).toList();
    }

    List<Node> servers(int shard) {
        return servers().stream().filter(node -> node.shard() == shard).toList();
    }

    List<Node> sentinels() {
        return nodes.stream().filter(Node::isSentinel).toList();
    }

    List<Node> on(String host) {
        return members().stream()
                .filter(node -> node.address().host().equals(host))
                .toList();
    }

    void remove(Node server) {
        removed.add(server);
    }

    /** What a user would type: the Sentinels, or else two servers. */
    List<NodeAddress> seeds() {
        return (sentinels().isEmpty() ? servers().stream().limit(2) : sentinels().stream())
                .map(Node::address)
                .toList();
    }

    /** Starts all processes, and waits until they know each other. The masters are the first servers. */
    void form() {
        for (int copy = 0; copy <= shape.replicas(); copy++) {
            for (int shard = 0; shard < shape.masters(); shard++) {
                int count = nodes.size();
                int host = shape.isCluster() && shape.hosts() > 3 ? (count + count / 6) % 6 : (shard + copy) % 3;
                addServer(RealNetwork.host(host), shard, servers(shard).stream().findFirst());
            }
        }
        nodes.forEach(server -> server.process().awaitLoaded());
        if (shape.isCluster()) {
            formCluster();
        }
        for (Node replica : nodes.subList(shape.masters(), nodes.size())) {
            await(replica, "INFO replication", "master_link_status:up", 1);
        }
        for (Node master : nodes.subList(0, shape.masters())) {
            await(master, "INFO replication", "state=online", shape.replicas());
        }
        if (shape.kind() == Shape.Kind.SENTINELS) {
            formSentinels();
        }
    }

    /** Does not wait for it. Outside a cluster it follows the master. */
    Node addServer(String host, int shard, Optional<Node> master) {
        String role = shape.isCluster()
                ? "cluster-enabled yes\ncluster-announce-ip %s\ncluster-node-timeout %d\ncluster-require-full-coverage %s\n"
                        .formatted(host, shape.timeoutSeconds() * 1000, shape.needsFullCoverage() ? "yes" : "no")
                : master.map(node -> "replicaof " + node.words() + "\n").orElse("");
        return launch(
                new NodeAddress(host, FIRST_PORT + nodes.size(), 0),
                shard,
                "save \"\"\nappendonly yes\nappendfsync no\nrepl-diskless-sync-delay 0\n" + role);
    }

    private Node launch(NodeAddress address, int shard, String lines) {
        Path own = folder.resolve(String.valueOf(address.port()));
        Path file = own.resolve("redis.conf");
        // Redis 6.2 connects from the first address that it binds
        String source = version == TestServer.REDIS_6_2 ? "" : "bind-source-addr " + address.host() + "\n";
        try {
            Files.createDirectories(own);
            Files.writeString(
                    file,
                    "bind %s %s\nport %d\nprotected-mode no\ndir \"%s\"\n"
                                    .formatted(address.host(), RealNetwork.LOOPBACK, address.port(), own)
                            + source
                            + lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> command = new ArrayList<>(List.of(version.server(), file.toString()));
        if (address.port() >= SENTINEL_PORT) {
            command.add("--sentinel");
        }
        Node node =
                new Node(shard, RedisProcess.launch(new ServerSetup(command, address, own, own.resolve("log"), "")));
        nodes.add(node);
        return node;
    }

    private void formCluster() {
        for (Node master : nodes.subList(0, shape.masters())) {
            await(master, "CLUSTER SET-CONFIG-EPOCH " + (master.shard() + 1), "OK", 1);
            String slots = IntStream.range(firstSlot(master.shard()), firstSlot(master.shard() + 1))
                    .mapToObj(slot -> " " + slot)
                    .collect(Collectors.joining());
            await(master, "CLUSTER ADDSLOTS" + slots, "OK", 1);
        }
        for (int i = 0; i < nodes.size(); i++) {
            for (Node other : nodes.subList(0, i)) {
                await(nodes.get(i), "CLUSTER MEET " + other.words(), "OK", 1);
            }
        }
        for (Node replica : nodes.subList(shape.masters(), nodes.size())) {
            String master = nodes.get(replica.shard()).ask("CLUSTER MYID").exact();
            await(replica, "CLUSTER REPLICATE " + master, "OK", 1);
        }
        for (Node node : nodes) {
            await(node, "CLUSTER NODES", "slave", shape.masters() * shape.replicas());
            await(node, "CLUSTER INFO", "cluster_state:ok|cluster_slots_ok:16384", 2);
        }
    }

    private void formSentinels() {
        String monitors = nodes.subList(0, shape.masters()).stream()
                .map(master ->
                        "sentinel monitor %1$s %2$s 2\nsentinel down-after-milliseconds %1$s %3$d\nsentinel failover-timeout %1$s 15000\n"
                                .formatted(masterName(master.shard()), master.words(), shape.timeoutSeconds() * 1000))
                .collect(Collectors.joining());
        for (int i = 0; i < SENTINELS; i++) {
            String host = RealNetwork.host(shape.hosts() - SENTINELS + i);
            launch(new NodeAddress(host, SENTINEL_PORT + i, 0), NO_SHARD, monitors);
        }
        String complete = "status=ok.*slaves=" + shape.replicas() + ",sentinels=" + SENTINELS;
        sentinels().forEach(sentinel -> await(sentinel, "INFO sentinel", complete, shape.masters()));
    }

    private static void await(Node node, String command, String wanted, int times) {
        Pattern pattern = Pattern.compile(wanted);
        Await.until(
                node + " answers with " + wanted,
                30,
                () -> pattern.matcher(node.ask(command).exact()).results().count() >= times,
                node.process()::log);
    }

    /** Deletes the data of a server that does not run, but not its configuration. */
    static void empty(Node node) {
        try (Stream<Path> files = Files.walk(node.process().folder())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.getFileName().toString().matches("appendonly.*|.*\\.rdb")) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.process().close());
    }
}
