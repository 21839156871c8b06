package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.operation.run.OperationRun;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How servers come to be members, from the command line: what must not meet is told apart before the first step. */
@Tag("slow")
class JoiningTest {
    private static final String LIBRARY =
            "#!lua name=shop\nredis.register_function('price', function(keys) return redis.call('GET', keys[1]) end)";

    @TempDir
    private Path folder;

    private Commands commands;
    private final List<AutoCloseable> started = new ArrayList<>();
    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    @BeforeEach
    void useFoldersOfTheTest() {
        commands = new Commands(folder);
    }

    @AfterEach
    void end() throws Exception {
        admin.close();
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    @Test
    void aClusterIsMadeOfHostNamesAndServesAtOnce() {
        List<NodeAddress> nodes = List.of(fresh(), fresh(), fresh());
        assertThat(run(
                        "create",
                        "localhost:" + nodes.get(0).port(),
                        "localhost:" + nodes.get(1).port(),
                        "localhost:" + nodes.get(2).port(),
                        "--yes"))
                .as(commands.said())
                .isZero();
        for (NodeAddress node : nodes) {
            assertThat(send(node, "SET", "key", "value"))
                    .satisfiesAnyOf(
                            reply -> assertThat(reply).isEqualTo(NodeReply.Text.of("OK")),
                            reply -> assertThat(reply.complaint()).startsWith("MOVED"));
        }
    }

    @Test
    void everyNodeOfALargeNewClusterKnowsEveryRole() {
        List<NodeAddress> nodes = Stream.generate(this::fresh).limit(16).toList();
        List<String> words = new ArrayList<>(List.of("create", "--yes", "--replicas", "1"));
        nodes.forEach(node -> words.add(node.hostAndPort()));

        assertThat(run(words.toArray(String[]::new))).as(commands.said()).isZero();

        for (NodeAddress node : nodes) {
            assertThat(send(node, "CLUSTER", "NODES").text().orElseThrow().lines())
                    .hasSize(16)
                    .filteredOn(line -> line.contains("slave "))
                    .hasSize(8);
        }
    }

    @Test
    void aHalfCreatedClusterDoesNotBlockANewCreate() throws IOException {
        List<NodeAddress> nodes = List.of(fresh(), fresh(), fresh());
        List<String> words = new ArrayList<>(List.of("create", "--yes"));
        nodes.forEach(node -> words.add(node.hostAndPort()));
        Path plan = folder.resolve("plan");
        assertThat(run("create", "--dry-run", "--save=" + plan, words.get(2), words.get(3), words.get(4)))
                .as(commands.said())
                .isZero();
        // as if the program had ended after its first steps
        AtomicReference<OperationRun> left = new AtomicReference<>();
        try (OperationRun begun = OperationRun.begin(
                new OperationContext(admin, SecretSupplier.NONE, admin, folder),
                new OperationJournals(folder.resolve("state").resolve("operations"), problem -> {}),
                PlanStore.load(plan),
                ClusterTopology.EMPTY,
                RunnerOptions.DEFAULT,
                OperationPace.FULL,
                progress -> {
                    if (!progress.state().steps(StepStatus.DONE).isEmpty()) {
                        left.get().pause();
                    }
                })) {
            left.set(begun);
            assertThat(begun.run(ClusterTopology.EMPTY).phase()).isEqualTo(OperationPhase.PAUSED);
        }
        assertThat(send(nodes.get(0), "CLUSTER", "INFO").text().orElseThrow()).contains("cluster_slots_assigned:5461");
        assertThat(run(words.toArray(String[]::new))).as(commands.said()).isZero();
    }

    @Test
    void aNewMasterHasTheFunctionsOfTheOthers() {
        TestDeployment cluster = cluster();
        for (NodeAddress node : cluster.addresses()) {
            assertThat(send(node, "FUNCTION", "LOAD", LIBRARY)).isEqualTo(NodeReply.Text.of("shop"));
        }
        NodeAddress newcomer = fresh();
        String seed = cluster.addresses().get(0).hostAndPort();
        assertThat(run("add-node", newcomer.hostAndPort(), seed, "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(send(newcomer, "FUNCTION", "LIST")).asString().isNotEqualTo("Array[items=[]]");
    }

    @Test
    void thePreviewNamesUsersThatANewMasterWouldRefuse() {
        List<NodeAddress> members = cluster().addresses();
        members.forEach(member -> send(member, "ACL", "SETUSER", "shop", "on", ">secret", "+@all", "~*"));
        NodeAddress newcomer = fresh();
        String[] preview = {
            "add-node", newcomer.hostAndPort(), members.getFirst().hostAndPort(), "--rebalance", "--dry-run"
        };

        run(preview);
        assertThat(commands.said()).contains("or their rights to write: shop");

        send(newcomer, "ACL", "SETUSER", "shop", "on", ">secret", "+@all", "-@write", "~*");
        run(preview);
        assertThat(commands.said()).contains("or their rights to write: shop");

        assertThat(run("add-node", preview[1], preview[2], "--yes"))
                .as(commands.said())
                .isZero();
        run("rebalance", preview[2], "--weight", members.getFirst().hostAndPort() + "=2", "--dry-run");
        assertThat(commands.said()).contains("Moving", "has none; --use-empty-masters gives it its share");
        preview = new String[] {"rebalance", preview[2], "--use-empty-masters", "--dry-run"};
        run(preview);
        assertThat(commands.said()).contains("or their rights to write: shop");

        send(newcomer, "ACL", "SETUSER", "shop", "+@write");
        assertThat(run(preview)).as(commands.said()).isZero();
        assertThat(commands.said()).doesNotContain("locked out");
    }

    @Test
    void nodesOfSeveralClustersAreRefusedBeforeAnythingChanges() {
        String ours = cluster().addresses().get(0).hostAndPort();
        String theirs = cluster().addresses().get(0).hostAndPort();
        String alone = fresh().hostAndPort();
        assertThat(run("check", ours, theirs)).as("unknown").isEqualTo(3);
        assertThat(commands.err()).contains("different clusters", ours, theirs);
        assertThat(run("rebalance", ours, theirs, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains("different clusters");
        assertThat(run("add-node", theirs, ours, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains("already belongs to a cluster");
        String locked = fresh("--requirepass", "secret").hostAndPort();
        assertThat(run("add-node", locked, ours, "--yes")).isEqualTo(1);
        assertThat(commands.err()).contains("members need the same requirepass");
        assertThat(run("fix", alone, "--yes")).isEqualTo(1);
        assertThat(commands.said()).contains("does not belong to a cluster yet");
        assertThat(run("check", ours, "--accept", "MasterWithoutReplica"))
                .as(commands.said())
                .isZero();
    }

    @Test
    void mastersThatLostTheirNodesConfJoinAgainWithTheirKeys() {
        List<String> keys = List.of("a", "b", "c");
        List<NodeAddress> nodes = List.of(alone("a"), alone("b"), alone("c"), alone("a"), alone("b"));
        List<String> words = new ArrayList<>(List.of("fix", "--yes"));
        nodes.forEach(node -> words.add(node.hostAndPort()));
        assertThat(run(words.toArray(String[]::new))).as(commands.said()).isEqualTo(1);
        assertThat(commands.said()).contains("Run cluster fix again").doesNotContain("Empty ");
        assertThat(run(words.toArray(String[]::new))).as(commands.said()).isZero();
        for (String key : keys) {
            assertThat(nodes.stream().map(node -> send(node, "GET", key))).containsOnlyOnce(NodeReply.Text.of(key));
        }
    }

    @Test
    void aMasterThatCouldNotFollowItsSuccessorIsNotReplaced() {
        TestDeployment cluster = TestDeployment.cluster(1, 1);
        started.add(cluster);
        String seed = cluster.addresses().get(0).hostAndPort();
        // servers without a password refuse AUTH
        cluster.everywhere("CONFIG", "SET", "masterauth", "sesame");
        assertThat(run("check", seed)).as(commands.said()).isEqualTo(4);
        assertThat(commands.said())
                .contains("its masterauth or masteruser is missing or wrong")
                .doesNotContain("sesame");
        assertThat(run("failover", seed, seed, "--yes")).as(commands.said()).isEqualTo(1);
        assertThat(commands.said()).contains("First correct its masterauth");
    }

    @Test
    void aReplicaThatCouldNotLogInIsRefusedBeforeItJoins() {
        TestDeployment cluster = TestDeployment.cluster(1, 0);
        started.add(cluster);
        String seed = cluster.addresses().get(0).hostAndPort();
        NodeAddress newcomer = fresh("--masterauth", "sesame");
        String[] add = {"add-node", newcomer.hostAndPort(), seed, "--replica", "--yes"};

        run("add-node", newcomer.hostAndPort(), seed, "--replica", "--dry-run");
        assertThat(commands.said())
                .containsPattern("WARNING. " + newcomer.hostAndPort() + " .* cannot log in to " + seed);
        assertThat(commands.said()).contains("it could not begin now: " + newcomer.hostAndPort() + " cannot log in");
        assertThat(run(add)).as(commands.said()).isEqualTo(1);
        assertThat(commands.said())
                .contains(newcomer.hostAndPort() + " cannot log in to " + seed)
                .doesNotContain("sesame");
        assertThat(send(newcomer, "CLUSTER", "INFO").text().orElseThrow()).contains("cluster_known_nodes:1");

        send(newcomer, "CONFIG", "SET", "masterauth", "");
        run("add-node", newcomer.hostAndPort(), seed, "--replica", "--dry-run");
        assertThat(commands.said()).containsPattern("Examined: [^.]*logins of new replicas");
        cluster.everywhere("ACL", "SETUSER", "default", "-acl|list");
        assertThat(run(add)).as(commands.said()).isZero();
        assertThat(commands.said()).containsPattern("Not examined: [^.]*logins of new replicas");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--yes"})
    void thePlanSaysThatKeysCannotComeBackFromANewerNewcomer(String option) {
        TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_6_2, 1, 0);
        started.add(cluster);
        List.of("{06S}", "{key}").forEach(key -> cluster.send(0, "SET", key, "value"));
        run("add-node", fresh().hostAndPort(), cluster.addresses().get(0).hostAndPort(), "--rebalance", option);

        assertThat(commands.said()).containsOnlyOnce("cannot read keys of the newer");
        assertThat(commands.said().contains("Not examined"))
                .as("only a preview scans the keys")
                .isEqualTo(option.equals("--yes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replica", "--rebalance"})
    void aNewcomerThatIsTooOldIsNamedByItsAddress(String option) {
        TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 1, 0);
        started.add(cluster);
        cluster.send(0, "SET", "{06S}", "value");
        String old = fresh().hostAndPort();

        assertThat(run("add-node", old, cluster.addresses().get(0).hostAndPort(), option, "--yes"))
                .isOne();

        assertThat(commands.said()).contains(old + " (Redis 7.0", "cannot read");
    }

    @Test
    void aNewcomerOfAProductWithAnotherBusIsRefused() {
        TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_8, 1, 0);
        started.add(cluster);
        RedisProcess other = RedisProcess.start(TestServer.VALKEY_9, "--cluster-enabled", "yes");
        started.add(other);

        assertThat(run(
                        "add-node",
                        other.address().hostAndPort(),
                        cluster.addresses().get(0).hostAndPort(),
                        "--dry-run"))
                .isEqualTo(1);

        assertThat(commands.said())
                .contains("misread each other on the cluster bus")
                .contains("Valkey 9.")
                .contains("Redis 8.");
    }

    @Test
    void aReplicaKeepsItsMasterIfItCouldNotLogInToTheNextOne() {
        TestDeployment cluster = TestDeployment.cluster(2, 1);
        started.add(cluster);
        NodeAddress replica = cluster.addresses().get(2);
        long masterPort = followedPort(replica);
        NodeAddress other = cluster.addresses().subList(0, 2).stream()
                .filter(master -> master.port() != masterPort)
                .findFirst()
                .orElseThrow();
        send(replica, "CONFIG", "SET", "masterauth", "sesame");
        String name = replica.hostAndPort();

        assertThat(run("replicate", name, name, "--master-id", other.hostAndPort(), "--yes"))
                .as(commands.said())
                .isEqualTo(1);
        assertThat(commands.said()).contains(name + " cannot log in to " + other.hostAndPort());
        assertThat(followedPort(replica)).isEqualTo(masterPort);
    }

    @Test
    void noClusterIsCreatedWhoseReplicasCouldNotLogIn() {
        List<String> words = new ArrayList<>(List.of("create", "--replicas", "1", "--yes"));
        List<NodeAddress> nodes =
                Stream.generate(() -> fresh("--requirepass", "sesame")).limit(6).toList();
        nodes.forEach(node -> words.add(node.hostAndPort()));
        commands.set("REDISCLI_AUTH", "sesame");

        assertThat(run(words.toArray(String[]::new))).as(commands.said()).isEqualTo(1);
        assertThat(commands.said()).contains("Correct its masterauth").doesNotContain("sesame");
    }

    @Test
    void aMoveThatValkeyCannotLogInForNamesMasterauth() {
        TestDeployment cluster = TestDeployment.cluster(TestServer.VALKEY_9, 2, 0);
        started.add(cluster);
        String target = cluster.addresses().get(1).hostAndPort();
        cluster.send(0, "SET", "{3560}order", "paid");
        cluster.everywhere("CONFIG", "SET", "requirepass", "sesame");
        commands.set("REDISCLI_AUTH", "sesame");

        assertThat(run("reshard", target, "--to", target, "--slot-ranges", "0-99", "--atomic", "--yes"))
                .as(commands.said())
                .isEqualTo(1);
        assertThat(commands.said())
                .contains("the same requirepass and masterauth")
                .doesNotContain("sesame", "\n;");
    }

    private long followedPort(NodeAddress replica) {
        return ((NodeReply.Int) send(replica, "ROLE").items().get(2)).value();
    }

    /** As a server that has started with one key, and without its nodes.conf. */
    private NodeAddress alone(String key) {
        NodeAddress node = fresh("--cluster-require-full-coverage", "no");
        send(
                node,
                "CLUSTER",
                "ADDSLOTS",
                Long.toString(((NodeReply.Int) send(node, "CLUSTER", "KEYSLOT", key)).value()));
        Await.until("it takes writes", () -> send(node, "SET", key, key).isOk());
        return node;
    }

    @Test
    void addressesOfIpv6AreTakenInEveryForm() {
        List<NodeAddress> nodes = List.of(freshAt("::1"), freshAt("::1"), freshAt("::1"));
        int port = nodes.get(0).port();
        assertThat(run(
                        "create",
                        "::1:" + port,
                        "[::1]:" + nodes.get(1).port(),
                        "redis://[::1]:" + nodes.get(2).port(),
                        "--yes"))
                .as(commands.said())
                .isZero();
        assertThat(run("check", "-h", "::1", "-p", "" + port, "--accept", "MasterWithoutReplica"))
                .as(commands.said())
                .isZero();
        assertThat(commands.out()).contains("[::1]:" + port);
        assertThat(run("reshard", "::1:" + port, "--slots=10", "--to=::1:" + port, "--yes"))
                .as(commands.said())
                .isZero();
    }

    private TestDeployment cluster() {
        TestDeployment cluster = TestDeployment.cluster(2, 0);
        started.add(cluster);
        return cluster;
    }

    private NodeAddress fresh(String... options) {
        return freshAt("127.0.0.1", options);
    }

    private NodeAddress freshAt(String host, String... options) {
        List<String> all = new ArrayList<>(List.of("--cluster-enabled", "yes", "--cluster-node-timeout", "3000"));
        all.addAll(List.of(options));
        RedisProcess server = RedisProcess.startAt(host, FreePorts.next(1), all.toArray(String[]::new));
        started.add(server);
        return server.address();
    }

    private int run(String... words) {
        List<String> all = new ArrayList<>(List.of("cluster"));
        all.addAll(List.of(words));
        return commands.execute(all.toArray(String[]::new));
    }

    private NodeReply send(NodeAddress node, String name, String... arguments) {
        return admin.send(node, NodeCommand.of(name, arguments))
                .toCompletableFuture()
                .join();
    }
}
