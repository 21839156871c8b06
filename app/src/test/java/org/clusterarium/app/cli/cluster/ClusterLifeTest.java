package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The life of one cluster of redis-server on three hosts, all of it from the command line. */
@Tag("slow")
class ClusterLifeTest {
    private static final List<String> HOSTS = List.of("127.0.0.31", "127.0.0.32", "127.0.0.33");
    private static final int NUMBERS = 200;

    @TempDir
    private Path folder;

    private Commands commands;
    private final List<RedisProcess> servers = new ArrayList<>();
    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    private final Map<String, NodeReply> imported = new HashMap<>();
    private String seed = "";

    @BeforeEach
    void useFoldersOfTheTest() {
        commands = new Commands(folder);
    }

    @AfterEach
    void end() {
        admin.close();
        servers.forEach(RedisProcess::close);
    }

    @Test
    void aClusterIsMadeFilledSavedGrownFailedOverAndShrunk() throws IOException {
        create();
        importKeys();
        backUp();
        grow();
        shrink();
        maintain();
    }

    private void create() {
        List<String> words = new ArrayList<>(List.of("cluster", "create"));
        for (String host : HOSTS) {
            words.add(start(host).address().hostAndPort());
            words.add(start(host).address().hostAndPort());
        }
        seed = words.get(2);
        words.addAll(List.of("--cluster-replicas", "1"));
        assertThat(execute(with(words, "--dry-run"))).as(commands.err()).isZero();
        assertThat(commands.out()).contains("5461 slots", "meets");
        assertThat(topology(0).nodes()).hasSize(1);
        assertThat(execute(with(words, "--yes"))).as(commands.said()).isZero();
        Await.until(
                "the first node has heard of the replicas",
                () -> topology(0).masters().size() == 3);
        ClusterTopology made = topology(0);
        for (ClusterNode replica : made.nodes()) {
            replica.masterId()
                    .flatMap(made::node)
                    .ifPresent(master -> assertThat(replica.address().host())
                            .isNotEqualTo(master.address().host()));
        }
        assertWell();
        assertThat(execute(with(words, "--yes"))).isEqualTo(1);
        assertThat(commands.err()).contains("already belongs to a cluster");
    }

    private void importKeys() throws IOException {
        RedisProcess outside = RedisProcess.startAt("127.0.0.1", FreePorts.next(1));
        servers.add(outside);
        for (int i = 0; i < NUMBERS; i++) {
            send(outside, "SET", "number:" + i, "" + i);
        }
        send(outside, "RPUSH", "list", "a", "b", "c");
        send(outside, "SADD", "set", "1", "2");
        send(outside, "HSET", "hash", "field", "value");
        send(outside, "ZADD", "scores", "1.5", "a");
        send(outside, "XADD", "stream", "1-1", "field", "value");
        send(outside, "SETBIT", "bits", "99", "1");
        send(outside, "PEXPIREAT", "hash", "32503680000000");
        List.of("list", "set", "hash", "scores", "stream", "bits", "number:7")
                .forEach(key -> imported.put(key, send(outside, "DUMP", key)));
        long keys = count(outside);

        String[] words = {
            "cluster", "import", seed, "--cluster-from", outside.address().hostAndPort(), "--yes"
        };
        assertThat(execute(with(List.of(words), "--cluster-copy")))
                .as(commands.said())
                .isZero();
        assertThat(commands.out()).contains(keys + " keys brought");
        assertThat(count(outside)).isEqualTo(keys);
        assertThat(keysOfMasters()).isEqualTo(keys);

        assertThat(execute(with(List.of(words), "--cluster-copy")))
                .as(commands.said())
                .isZero();
        assertThat(commands.out()).contains(keys + " keys already there");

        assertThat(execute(with(List.of(words), "--cluster-replace")))
                .as(commands.said())
                .isZero();
        assertThat(count(outside)).isZero();

        send(outside, "SET", "third", "value");
        imported.put("third", send(outside, "DUMP", "third"));
        send(outside, "MOVE", "third", "3");
        assertThat(execute(words)).as(commands.said()).isZero();
        assertThat(commands.out()).contains("Keys of database 3 (1) stay where they are");
        assertThat(execute(with(List.of(words), "--from-db=3")))
                .as(commands.said())
                .isZero();
        assertThat(commands.out()).contains("database 3", "1 key brought");
        assertKeysAreThere();
    }

    private void backUp() throws IOException {
        Path ours = folder.resolve("ours");
        Path theirs = Files.createDirectories(folder.resolve("theirs"));
        assertThat(execute("cluster", "backup", seed, ours.toString(), "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(RedisCli.run("backup", seed, theirs.toString()).exit()).isZero();
        assertThat(nodes(ours)).isEqualTo(nodes(theirs));
        try (var files = Files.list(theirs)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".rdb")).toList()) {
                byte[] rdb = Files.readAllBytes(ours.resolve(file.getFileName()));
                assertThat(new String(rdb, 0, 5, StandardCharsets.US_ASCII)).isEqualTo("REDIS");
                assertThat(rdb.length).isCloseTo((int) Files.size(file), org.assertj.core.data.Offset.offset(40));
            }
        }
    }

    /** As redis-cli's, but for the order of the nodes. */
    private static Map<String, JsonNode> nodes(Path backup) throws IOException {
        Map<String, JsonNode> nodes = new HashMap<>();
        for (JsonNode node :
                new ObjectMapper().readTree(backup.resolve("nodes.json").toFile())) {
            ((ObjectNode) node).remove("cluster_errors");
            nodes.put(node.path("name").asString(), node);
        }
        return nodes;
    }

    private void grow() {
        RedisProcess master = start(HOSTS.get(0));
        assertThat(execute("cluster", "add-node", master.address().hostAndPort(), seed, "--rebalance", "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(itself(master).slots().size()).isEqualTo(HashSlot.COUNT / 4);
        RedisProcess replica = start(HOSTS.get(1));
        assertThat(execute(
                        "cluster",
                        "add-node",
                        replica.address().hostAndPort(),
                        seed,
                        "--cluster-slave",
                        "--cluster-master-id",
                        itself(master).id().value(),
                        "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(itself(replica).masterId())
                .isEqualTo(Optional.of(itself(master).id()));
        assertWell();
        assertThatALimitedUserIsToldBeforeAnythingChanges(replica);
        assertThat(execute("cluster", "failover", replica.address().hostAndPort(), "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(itself(replica).isMaster()).isTrue();
        assertThat(itself(replica).slots().size()).isEqualTo(HashSlot.COUNT / 4);
        assertWell();
    }

    private void assertThatALimitedUserIsToldBeforeAnythingChanges(RedisProcess replica) {
        members()
                .forEach(server -> send(
                        server,
                        "ACL",
                        "SETUSER",
                        "ann",
                        "on",
                        ">pw",
                        "~*",
                        "+@all",
                        "-cluster|failover",
                        "-cluster|meet"));
        commands.set("REDISCLI_AUTH", "pw");
        assertThat(execute("cluster", "failover", seed, replica.address().hostAndPort(), "--user", "ann", "--yes"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("lacks", "+cluster|failover").doesNotContain("meet");
        commands.set("REDISCLI_AUTH", "");
        assertThat(execute("cluster", "resume", seed)).as(commands.said()).isZero();
        // a replica that is restarted later would lose the user, and the check would rightly call that a risk
        members().forEach(server -> send(server, "ACL", "DELUSER", "ann"));
    }

    /** The one that leaves is the master that was promoted just now; its replica finds another master. */
    private void shrink() {
        RedisProcess leaving = servers.get(servers.size() - 1);
        RedisProcess orphan = servers.get(servers.size() - 2);
        String id = itself(leaving).id().value();
        assertThat(execute("cluster", "del-node", seed, id, "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(topology(servers.size() - 1).nodes()).hasSize(1);
        assertThat(count(leaving)).isZero();
        assertThat(itself(orphan).isReplica()).isTrue();
        leaving.close();
        servers.remove(leaving);
        for (RedisProcess member : members()) {
            assertThat(send(member, "CLUSTER", "NODES").text().orElseThrow()).doesNotContain(id);
        }
        assertWell();
        assertKeysAreThere();
    }

    /** While the host is handed over its servers are ended and started again, as for a new version. */
    private void maintain() {
        String host = HOSTS.get(1);
        List<RedisProcess> there = members().stream()
                .filter(server -> server.address().host().equals(host))
                .toList();
        InputStream person = new InputStream() {
            private int asked;

            @Override
            public int read() {
                if (asked == 0) {
                    assertThat(there).noneMatch(server -> itself(server).isMaster());
                    there.forEach(RedisProcess::kill);
                    there.forEach(RedisProcess::startAgain);
                }
                return asked++ == 0 ? '\n' : -1;
            }
        };
        assertThat(there).isNotEmpty();
        assertThat(execute("cluster", "maintenance", seed, "--host", host, "--fail-back", "--yes"))
                .as("the input ends before anybody has worked")
                .isEqualTo(1);
        assertThat(commands.out()).contains("[STOPPED]", "cluster resume");
        assertThat(commands.execute(person, "cluster", "resume", seed))
                .as(commands.said())
                .isZero();
        assertThat(commands.err()).contains("Work on host " + host + " now");
        assertWell();
        assertKeysAreThere();
    }

    private RedisProcess start(String host) {
        RedisProcess server = RedisProcess.startAt(
                host,
                FreePorts.next(1),
                "--cluster-enabled",
                "yes",
                "--cluster-node-timeout",
                "1500",
                "--cluster-announce-ip",
                host);
        servers.add(server);
        return server;
    }

    private List<RedisProcess> members() {
        return servers.stream()
                .filter(server -> send(server, "CLUSTER", "MYID") instanceof NodeReply.Text)
                .toList();
    }

    private ClusterTopology topology(int server) {
        return view(servers.get(server));
    }

    private ClusterTopology view(RedisProcess server) {
        return ClusterNodesParser.parse(send(server, "CLUSTER", "NODES").text().orElseThrow());
    }

    private ClusterNode itself(RedisProcess server) {
        return view(server).nodes().stream()
                .filter(node -> node.has(NodeFlag.MYSELF))
                .findFirst()
                .orElseThrow();
    }

    private void assertWell() {
        Await.until(
                () -> "the cluster is well: " + commands.said(),
                () -> execute(
                                "cluster",
                                "check",
                                seed,
                                "--accept",
                                "MasterWithoutReplica",
                                "--accept",
                                "MajorityOnOneHost")
                        == 0);
        RedisCli peer = RedisCli.run("check", seed);
        assertThat(peer.complaints()).as(peer.output()).isEmpty();
    }

    private void assertKeysAreThere() {
        List<RedisProcess> masters =
                members().stream().filter(server -> itself(server).isMaster()).toList();
        imported.forEach((key, dump) -> {
            int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
            RedisProcess owner = masters.stream()
                    .filter(server -> itself(server).slots().contains(slot))
                    .findFirst()
                    .orElseThrow();
            assertThat(send(owner, "DUMP", key)).as(key).isEqualTo(dump);
        });
        assertThat(keysOfMasters()).isEqualTo(NUMBERS + imported.size() - 1);
    }

    private long keysOfMasters() {
        return members().stream()
                .filter(server -> itself(server).isMaster())
                .mapToLong(this::count)
                .sum();
    }

    private long count(RedisProcess server) {
        return ((NodeReply.Int) send(server, "DBSIZE")).value();
    }

    private NodeReply send(RedisProcess server, String name, String... arguments) {
        return admin.send(server.address(), NodeCommand.of(name, arguments))
                .toCompletableFuture()
                .join();
    }

    private static String[] with(List<String> words, String more) {
        List<String> all = new ArrayList<>(words);
        all.add(more);
        return all.toArray(String[]::new);
    }

    private int execute(String... arguments) {
        return commands.execute(arguments);
    }
}
