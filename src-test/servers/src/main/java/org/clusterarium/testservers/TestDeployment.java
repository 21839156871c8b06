package org.clusterarium.testservers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;

/** Real servers on consecutive free ports: a cluster, or a master with replicas and optional Sentinels. The masters come first. */
public final class TestDeployment implements AutoCloseable {
    /** The name under which Sentinels monitor the master. */
    public static final String MASTER_NAME = "main";

    private static final List<String> CLUSTER = List.of("--cluster-enabled", "yes", "--cluster-node-timeout", "1000");

    private final List<RedisProcess> servers = new ArrayList<>();
    private final List<RedisProcess> sentinels = new ArrayList<>();

    private TestDeployment() {}

    /** Starts a cluster of Redis 7.0; see {@link #cluster(TestServer, int, int, String...)}. */
    public static TestDeployment cluster(int masters, int replicas, String... options) {
        return cluster(TestServer.REDIS_7, masters, replicas, options);
    }

    /**
     * Starts a cluster that covers all slots, with a node timeout of one second.
     *
     * @param replicas in the whole cluster; they are assigned to the masters in turn
     * @param options for every server; they must not set a password for the default user
     */
    public static TestDeployment cluster(TestServer version, int masters, int replicas, String... options) {
        return clusterOf(ServerSetup.withoutSyncDelay(version), masters, replicas, options);
    }

    /** Starts a cluster of Java nodes, each in its own process. */
    public static TestDeployment clusterOfJavaNodes(int masters, int replicas) {
        // their first answer takes longer, and a handshake must end within the node timeout
        return clusterOf(ServerSetup.javaNode(), masters, replicas, "--cluster-node-timeout", "5000");
    }

    /** A cluster with one port on many loopback addresses, whose nodes announce the host names of {@link TestNames}. */
    public static TestDeployment clusterOnHosts(int masters, int replicas) {
        return new TestDeployment().orClose(cluster -> {
            int port = FreePorts.next(1);
            for (int host = 1; host <= masters + replicas; host++) {
                String ip = TestNames.ip(TestNames.host(host));
                cluster.servers.add(RedisProcess.startAt(
                        ip,
                        port,
                        "--cluster-enabled",
                        "yes",
                        "--cluster-node-timeout",
                        "5000",
                        "--cluster-announce-ip",
                        ip,
                        "--replica-announce-ip",
                        ip,
                        "--cluster-announce-hostname",
                        TestNames.host(host)));
            }
            formCluster(cluster.servers, masters, RedisProcess::address);
            cluster.servers.stream()
                    .skip(masters)
                    .forEach(replica -> awaitReply(replica, "master_link_status:up", "INFO", "replication"));
        });
    }

    /** Sentinels on three loopback addresses that watch a master of each name. Each master has a replica on both other addresses. */
    public static TestDeployment withSeveralMasters(String... names) {
        return new TestDeployment().orClose(group -> {
            int port = FreePorts.next(names.length + 1);
            List<String> hosts = IntStream.rangeClosed(1, 3)
                    .mapToObj(host -> TestNames.ip(TestNames.host(host)))
                    .toList();
            List<String> watched = new ArrayList<>();
            for (int i = 0; i < names.length; i++) {
                for (int place = 0; place < hosts.size(); place++) {
                    String host = hosts.get((i + place) % hosts.size());
                    RedisProcess server =
                            RedisProcess.startAt(host, port + i, "--replica-announce-ip", host, "--appendonly", "yes");
                    group.servers.add(server);
                    if (place > 0) {
                        expectOk(server, "REPLICAOF", hosts.get(i % hosts.size()), "" + (port + i));
                        awaitReply(server, "master_link_status:up", "INFO", "replication");
                    }
                }
                watched.add(
                        "sentinel monitor " + names[i] + " " + hosts.get(i % hosts.size()) + " " + (port + i) + " 2\n");
            }
            for (String host : hosts) {
                group.sentinels.add(sentinelAt(
                        NodeAddress.of(host, port + names.length),
                        String.join("", watched) + "sentinel announce-ip " + host));
            }
        });
    }

    private static RedisProcess sentinelAt(NodeAddress address, String lines) {
        Path file = ServerSetup.temporaryFolder().resolve("sentinel.conf");
        try {
            Files.writeString(file, lines + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return RedisProcess.startProgram(List.of(TestServer.REDIS_7.server(), file.toString(), "--sentinel"), address);
    }

    private static TestDeployment clusterOf(List<String> program, int masters, int replicas, String... options) {
        return new TestDeployment().orClose(cluster -> {
            int port = FreePorts.next(masters + replicas);
            for (int i = 0; i < masters + replicas; i++) {
                cluster.add(program, port + i, CLUSTER, options);
            }
            formCluster(cluster.servers, masters, RedisProcess::address);
        });
    }

    /** Starts a master and its replicas, and waits until all replicas are in sync. */
    public static TestDeployment replicated(TestServer version, int replicas, String... options) {
        List<String> program = ServerSetup.withoutSyncDelay(version);
        return new TestDeployment().orClose(group -> {
            int port = FreePorts.next(1 + replicas);
            group.add(program, port, List.of(), options);
            for (int i = 1; i <= replicas; i++) {
                group.add(program, port + i, List.of("--slaveof", RedisProcess.LOOPBACK, "" + port), options);
            }
            for (RedisProcess replica : group.servers.subList(1, 1 + replicas)) {
                awaitReply(replica, "master_link_status:up", "INFO", "replication");
                awaitReply(
                        group.server(0), "port=" + replica.address().port() + ",state=online", "INFO", "replication");
            }
        });
    }

    /**
     * Adds Sentinels to a {@link #replicated} deployment, and waits until they know each other and the replicas. The quorum is their majority. They
     * consider a master down after 1.5 seconds.
     */
    public TestDeployment withSentinels(TestServer version, int count) {
        NodeAddress master = server(0).address();
        String lines = String.join(
                "\n",
                "sentinel monitor " + MASTER_NAME + " " + master.host() + " " + master.port() + " " + (count / 2 + 1),
                "sentinel down-after-milliseconds " + MASTER_NAME + " 1500",
                "sentinel failover-timeout " + MASTER_NAME + " 3000\n");
        return orClose(group -> {
            for (int i = 0; i < count; i++) {
                sentinels.add(RedisProcess.startSentinel(version, lines));
            }
            String complete = ",slaves=" + (servers.size() - 1) + ",sentinels=" + count;
            sentinels.forEach(sentinel -> awaitReply(sentinel, complete, "INFO", "sentinel"));
            sentinels.forEach(TestDeployment::awaitLinkedReplicas);
        });
    }

    /** A Sentinel lists a replica before it has connected to it and read its INFO. Until then, it would not promote that replica. */
    static void awaitLinkedReplicas(RedisProcess sentinel) {
        Await.until(sentinel.address().hostAndPort() + " has read the INFO of all replicas", () -> {
            List<NodeReply> replicas =
                    sentinel.send("SENTINEL", "SLAVES", MASTER_NAME).items();
            return !replicas.isEmpty() && replicas.stream().allMatch(TestDeployment::isLinked);
        });
    }

    private static boolean isLinked(NodeReply replica) {
        Map<String, NodeReply> fields = replica.fields();
        return fields.getOrDefault("master-link-status", replica).exact().equals("ok")
                && !fields.getOrDefault("flags", replica).exact().contains("disconnected");
    }

    public RedisProcess server(int index) {
        return servers.get(index);
    }

    /** The masters and replicas, without the Sentinels. */
    public List<RedisProcess> servers() {
        return List.copyOf(servers);
    }

    public List<RedisProcess> sentinels() {
        return List.copyOf(sentinels);
    }

    /** The addresses of the masters and replicas. */
    public List<NodeAddress> addresses() {
        return servers.stream().map(RedisProcess::address).toList();
    }

    /** Sends a command to one server, and does not follow redirects. */
    public NodeReply send(int server, String name, String... arguments) {
        return server(server).send(name, arguments);
    }

    /** Sends a command to all masters and replicas, and expects OK. */
    public void everywhere(String name, String... arguments) {
        servers.forEach(server -> expectOk(server, name, arguments));
    }

    @Override
    public void close() {
        sentinels.forEach(RedisProcess::close);
        servers.forEach(RedisProcess::close);
    }

    /** Runs a step of the setup. If it fails, no process is left running. */
    private TestDeployment orClose(Consumer<TestDeployment> step) {
        try {
            step.accept(this);
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void add(List<String> program, int port, List<String> role, String... options) {
        String[] all = Stream.concat(role.stream(), Stream.of(options)).toArray(String[]::new);
        servers.add(RedisProcess.startProgram(program, NodeAddress.of(RedisProcess.LOOPBACK, port), all));
    }

    /** @param onBus where the other nodes meet a server */
    static void formCluster(List<RedisProcess> servers, int masters, Function<RedisProcess, NodeAddress> onBus) {
        servers.forEach(server -> awaitReply(server, "PONG", "PING"));
        assignSlots(servers, masters);
        for (NodeAddress other : servers.stream().skip(1).map(onBus).toList()) {
            expectOk(servers.getFirst(), "CLUSTER", "MEET", other.host(), "" + other.port(), "" + other.busPort());
        }
        for (int i = masters; i < servers.size(); i++) {
            String master =
                    servers.get(i % masters).send("CLUSTER", "MYID").text().orElseThrow();
            awaitReply(servers.get(i), master, "CLUSTER", "NODES");
            expectOk(servers.get(i), "CLUSTER", "REPLICATE", master);
        }
        Await.until("the cluster is ok", () -> servers.stream().allMatch(server -> isOk(server, servers.size())));
    }

    private static void assignSlots(List<RedisProcess> servers, int masters) {
        int share = HashSlot.COUNT / masters;
        for (int i = 0; i < masters; i++) {
            int last = i == masters - 1 ? HashSlot.COUNT - 1 : (i + 1) * share - 1;
            // servers before 7.0 have no ADDSLOTSRANGE
            Stream<String> slots = IntStream.rangeClosed(i * share, last).mapToObj(Integer::toString);
            expectOk(
                    servers.get(i),
                    "CLUSTER",
                    Stream.concat(Stream.of("ADDSLOTS"), slots).toArray(String[]::new));
            expectOk(servers.get(i), "CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
        }
    }

    private static boolean isOk(RedisProcess server, int nodes) {
        String info = server.send("CLUSTER", "INFO").exact();
        return info.contains("cluster_state:ok") && info.contains("cluster_known_nodes:" + nodes);
    }

    private static void awaitReply(RedisProcess server, String wanted, String name, String... arguments) {
        Await.until(
                server.address().hostAndPort() + " answers " + name + " with " + wanted,
                () -> server.send(name, arguments).exact().contains(wanted));
    }

    private static void expectOk(RedisProcess server, String name, String... arguments) {
        assertEquals(NodeReply.Text.OK, server.send(name, arguments), name + " " + String.join(" ", arguments));
    }
}
