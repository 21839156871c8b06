package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;

/** Real servers as one side of a migration. Each master has at most one replica. */
final class MigrationServers implements AutoCloseable {
    private static final List<String> OPTIONS = List.of("--repl-backlog-size", "16mb");
    private static final List<String> CLUSTER_OPTIONS =
            List.of("--cluster-allow-replica-migration", "no", "--cluster-replica-validity-factor", "0");

    private final TestDeployment deployment;
    private final List<RedisProcess> servers;
    private final List<RedisProcess> sentinels;
    private final Client client = new Client();
    private final boolean isCluster;
    private final int shards;

    private MigrationServers(TestDeployment deployment, boolean isCluster, int shards) {
        this.deployment = deployment;
        this.servers = deployment.servers();
        this.sentinels = deployment.sentinels();
        this.isCluster = isCluster;
        this.shards = shards;
    }

    private static String[] options(List<String> ofKind, String... more) {
        return Stream.of(OPTIONS, ofKind, List.of(more)).flatMap(List::stream).toArray(String[]::new);
    }

    static MigrationServers single(TestServer version, String... options) {
        return new MigrationServers(TestDeployment.replicated(version, 0, options(List.of(), options)), false, 1);
    }

    static MigrationServers pair(TestServer version) {
        return new MigrationServers(TestDeployment.replicated(version, 1, options(List.of())), false, 1);
    }

    static MigrationServers cluster(TestServer version, int masters, boolean withReplicas, String... options) {
        TestDeployment cluster = TestDeployment.cluster(
                version,
                masters,
                withReplicas ? masters : 0,
                options(version == TestServer.REDIS_6 ? List.of() : CLUSTER_OPTIONS, options));
        MigrationServers side = new MigrationServers(cluster, true, masters);
        side.awaitWhole();
        return side;
    }

    static MigrationServers withSentinel(TestServer version) {
        TestDeployment group =
                TestDeployment.replicated(version, 1, options(List.of())).withSentinels(TestServer.REDIS_7, 1);
        MigrationServers side = new MigrationServers(group, false, 1);
        side.awaitWhole();
        return side;
    }

    boolean isCluster() {
        return isCluster;
    }

    boolean hasReplicas() {
        return servers.size() > shards;
    }

    NodeAddress seed() {
        return (sentinels.isEmpty() ? servers : sentinels).getFirst().address().withoutBus();
    }

    /** For the command line: any of them may be down. */
    String address() {
        return (sentinels.isEmpty() ? servers : sentinels)
                .stream().map(server -> server.address().hostAndPort()).collect(Collectors.joining(","));
    }

    List<NodeAddress> all() {
        return servers.stream().map(server -> server.address().withoutBus()).toList();
    }

    RedisProcess server(NodeAddress address) {
        return servers.get(all().indexOf(address));
    }

    /** The caller closes the gateway. */
    Side side(ServerGateway gateway) {
        return new Side(
                seed().hostAndPort(),
                "",
                gateway,
                List.of(seed()),
                all(),
                () -> named(command -> gateway.forPolling().ask(seed(), command))
                        .map(master -> new Side.SentinelView(master, List.of(), List.of())));
    }

    private Optional<NodeAddress> named(Function<NodeCommand, NodeReply> ask) {
        return sentinels.stream()
                .findFirst()
                .flatMap(any -> ask
                        .apply(NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", TestDeployment.MASTER_NAME))
                        .items()
                        .stream()
                        .skip(1)
                        .findFirst())
                .flatMap(NodeReply::text)
                .map(port -> NodeAddress.of("127.0.0.1", Integer.parseInt(port)).withoutBus());
    }

    /** Where a client sends its next command. */
    NodeAddress entry(Client by, int attempt) {
        return named(command -> by.ask(seed(), command.arguments().toArray()))
                .orElse(all().get(attempt % servers.size()));
    }

    NodeReply ask(Object... words) {
        return client.ask(isCluster || hasReplicas() ? masters().getFirst() : seed(), words);
    }

    NodeReply at(NodeAddress server, Object... words) {
        return client.ask(server, words);
    }

    /** Sends commands that are separated by semicolons to a server outside a cluster, or one by one to a cluster. All must succeed. */
    void run(String lines) {
        List<NodeCommand> commands = Stream.of(lines.split(";"))
                .map(line -> NodeCommand.of((Object[]) line.strip().split(" ")))
                .toList();
        NodeAddress master = masters().getFirst();
        List<NodeReply> replies = isCluster
                ? commands.stream()
                        .map(command -> client.route(master, List.of(command)).getFirst())
                        .toList()
                : client.send(
                        master,
                        Stream.concat(commands.stream(), Stream.of(Transaction.select(0)))
                                .toList());
        assertThat(replies).allMatch(NodeReply::isOk);
    }

    String info(NodeAddress server, String field) {
        return InfoReply.of(at(server, "INFO", "default")).text(field).orElse("");
    }

    String version() {
        return ReportedVersion.of(InfoReply.parse(
                        at(all().getFirst(), "INFO", "server").text().orElseThrow()))
                .orElseThrow()
                .toString();
    }

    List<NodeAddress> masters() {
        return all().stream()
                .filter(server -> info(server, "role").equals("master"))
                .toList();
    }

    /** Until every master has its replica, and all agree. */
    void awaitWhole() {
        Await.until(
                "the servers are whole",
                () -> masters().size() == shards
                        && all().stream()
                                .allMatch(server ->
                                        info(server, "master_link_status").matches("up|") && isOk(server))
                        && masters().stream()
                                .allMatch(master -> !hasReplicas()
                                        || info(master, "slave0")
                                                .concat(info(master, "slave1"))
                                                .matches(".*port=(?!65536)[1-9]\\d*,state=online.*"))
                        && (sentinels.isEmpty()
                                || entry(client, 0).equals(masters().getFirst()) && isWatched()));
    }

    private boolean isWatched() {
        return at(seed(), "SENTINEL", "REPLICAS", TestDeployment.MASTER_NAME).items().stream()
                .map(NodeReply::fields)
                .anyMatch(replica -> NodeReply.Text.of("slave").equals(replica.get("flags"))
                        && NodeReply.Text.of("ok").equals(replica.get("master-link-status")));
    }

    private boolean isOk(NodeAddress server) {
        String nodes = isCluster ? at(server, "CLUSTER", "NODES").text().orElse("fail") : "";
        return !isCluster
                || at(server, "CLUSTER", "INFO").text().orElse("").contains("cluster_state:ok")
                        && !nodes.contains("fail")
                        && nodes.split("slave", -1).length - 1 == servers.size() - shards;
    }

    /** Kills a master, and starts it again as the replica of its successor. */
    void killMaster(Random random) {
        NodeAddress master = masters().get(random.nextInt(shards));
        server(master).kill();
        Await.until("a replica has taken over", () -> masters().size() == shards);
        if (isCluster) {
            server(master).startAgain();
        } else {
            Await.until("the Sentinel knows", () -> !entry(client, 0).equals(master));
            server(master)
                    .startAgainWith(
                            "--replicaof",
                            "127.0.0.1",
                            "" + masters().getFirst().port());
        }
        awaitWhole();
    }

    /** A planned failover in a cluster. */
    void failOver(Random random) {
        List<NodeAddress> replicas = new ArrayList<>(all());
        replicas.removeAll(masters());
        NodeAddress replica = replicas.get(random.nextInt(replicas.size()));
        Await.until(
                "the replica is master",
                () -> info(replica, "role").equals("master")
                        || !at(replica, "CLUSTER", "FAILOVER").answered()
                        || waited(replica));
        awaitWhole();
    }

    private boolean waited(NodeAddress replica) {
        for (long enough = Pace.millis() + 6_000;
                Pace.millis() < enough && !info(replica, "role").equals("master"); ) {
            Pace.sleep(10);
        }
        return false;
    }

    /** Closes all connections of clients, replicas and the migration. */
    void cutConnections() {
        for (NodeAddress server : all()) {
            at(server, "CLIENT", "KILL", "TYPE", "normal");
            at(server, "CLIENT", "KILL", "TYPE", "replica");
        }
    }

    /** Moves the slot of a key to another master: by the servers themselves if they can and it is wanted, otherwise key by key. */
    void moveSlotOf(String key, boolean isAtomic) {
        int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
        List<NodeAddress> masters = masters();
        NodeAddress from = masters.stream()
                .filter(master -> owns(master, slot))
                .findFirst()
                .orElseThrow();
        NodeAddress to = masters.get((masters.indexOf(from) + 1) % shards);
        String toId = at(to, "CLUSTER", "MYID").text().orElseThrow();
        boolean isBegun = isAtomic
                && (at(from, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", toId)
                                .isOk()
                        || at(to, "CLUSTER", "MIGRATION", "IMPORT", slot, slot).isOk());
        if (!isBegun) {
            assertThat(at(
                            to,
                            "CLUSTER",
                            "SETSLOT",
                            slot,
                            "IMPORTING",
                            at(from, "CLUSTER", "MYID").text().orElseThrow()))
                    .matches(NodeReply::isOk);
            assertThat(at(from, "CLUSTER", "SETSLOT", slot, "MIGRATING", toId)).matches(NodeReply::isOk);
            Await.until("the slot is empty", () -> {
                List<byte[]> keys =
                        at(from, "CLUSTER", "GETKEYSINSLOT", slot, 100).texts();
                keys.forEach(one -> at(from, "MIGRATE", "127.0.0.1", to.port(), one, 0, 10_000, "REPLACE"));
                return keys.isEmpty()
                        && at(to, "CLUSTER", "SETSLOT", slot, "NODE", toId).isOk()
                        && at(from, "CLUSTER", "SETSLOT", slot, "NODE", toId).isOk();
            });
        }
        Await.until(
                "all know the owner",
                () -> all().stream()
                        .allMatch(server -> view(server)
                                .slotsOf(view(to).myself().orElseThrow().id())
                                .contains(slot)));
    }

    private ClusterTopology view(NodeAddress server) {
        return ClusterNodesParser.parse(at(server, "CLUSTER", "NODES").text().orElseThrow());
    }

    private boolean owns(NodeAddress master, int slot) {
        return view(master).myself().orElseThrow().slots().contains(slot);
    }

    /** All keys with their values and expiries, read by ordinary commands. */
    SortedMap<String, String> content() {
        return content(true);
    }

    boolean tellsExpiryTimes() {
        return ask("PEXPIRETIME", "any").isOk();
    }

    /** @param hasExpiryTimes false to tell only whether a key expires */
    SortedMap<String, String> content(boolean hasExpiryTimes) {
        SortedMap<String, String> content = new TreeMap<>();
        for (NodeAddress master : masters()) {
            for (int database : InfoReply.parse(
                            at(master, "INFO", "keyspace").text().orElseThrow())
                    .keysByDatabase()
                    .keySet()) {
                at(master, "SELECT", database);
                for (byte[] key : at(master, "KEYS", "*").texts()) {
                    if (!PositionKeys.contains(key)) {
                        content.put(
                                database + " " + KeyName.exact(key),
                                value(master, key) + " until "
                                        + (hasExpiryTimes
                                                ? words(at(master, "PEXPIRETIME", key))
                                                : words(at(master, "PTTL", key)).startsWith("-") ? "ever" : "later"));
                    }
                }
                at(master, "SELECT", 0);
            }
        }
        return content;
    }

    private String value(NodeAddress master, byte[] key) {
        String type = words(at(master, "TYPE", key));
        return type + " "
                + switch (type) {
                    case "string" -> words(at(master, "GET", key));
                    case "list" -> words(at(master, "LRANGE", key, 0, -1));
                    case "set" ->
                        at(master, "SMEMBERS", key).items().stream()
                                .map(MigrationServers::words)
                                .sorted()
                                .toList();
                    case "hash" ->
                        at(master, "HGETALL", key).fields().entrySet().stream()
                                .map(field -> field.getKey() + "=" + words(field.getValue()))
                                .sorted()
                                .toList();
                    case "zset" ->
                        at(master, "ZRANGE", key, 0, -1, "WITHSCORES").fields().entrySet().stream()
                                .map(member -> member.getKey() + "=" + Double.valueOf(words(member.getValue())))
                                .toList();
                    case "stream" ->
                        words(at(master, "XRANGE", key, "-", "+"))
                                + at(master, "XINFO", "GROUPS", key).items().stream()
                                        .map(group -> words(at(
                                                master,
                                                "XPENDING",
                                                key,
                                                words(group.items().get(1)))))
                                        .toList();
                    default -> throw new AssertionError("Type " + type + " of " + KeyName.exact(key));
                };
    }

    static String words(NodeReply reply) {
        return switch (reply) {
            case NodeReply.Text text -> KeyName.exact(text.bytes());
            case NodeReply.Int whole -> Long.toString(whole.value());
            case NodeReply.Array all ->
                all.items().stream().map(MigrationServers::words).collect(Collectors.joining(" ", "(", ")"));
            default -> reply.toString();
        };
    }

    @Override
    public void close() throws Exception {
        client.close();
        deployment.close();
    }
}
