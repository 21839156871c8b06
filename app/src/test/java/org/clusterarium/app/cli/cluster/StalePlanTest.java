package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan was saved, and the servers have changed before it is applied. */
@Tag("slow")
class StalePlanTest {
    @TempDir
    private Path folder;

    @Test
    void aDeadReplicaThatIsBackIsNotForgotten() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1)) {
            RedisProcess replica = cluster.server(3);
            NodeId id = killAndAwaitFailure(cluster, 3);
            String seed = cluster.server(1).address().hostAndPort();
            String plan = save("cluster", "del-node", seed, id.value());
            replica.startAgain();
            replica.awaitLoaded();

            assertRefused(plan, seed, "answers again, but this plan was made while it was down");
            assertThat(cluster.server(1).ask("CLUSTER", "NODES")).contains(id.value());
        }
    }

    @Test
    void slotsAreNotGivenUpWhenTheirOwnerIsBack() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            RedisProcess owner = cluster.server(2);
            owner.send("SET", "foo", "value");
            owner.send("SAVE");
            killAndAwaitFailure(cluster, 2);
            String seed = cluster.server(1).address().hostAndPort();
            String plan = save("cluster", "fix", seed, "--with-unreachable-masters");
            owner.startAgain();
            owner.awaitLoaded();

            assertRefused(plan, seed, "answers again, but this plan was made while it was down");
            assertThat(owner.send("DBSIZE")).isEqualTo(new NodeReply.Int(1));
        }
    }

    @Test
    void slotsAreNotGivenUpAfterAnotherServerHasRestarted() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            killAndAwaitFailure(cluster, 2);
            String seed = cluster.server(1).address().hostAndPort();
            String plan = save("cluster", "fix", seed, "--with-unreachable-masters");

            cluster.server(0).kill();
            cluster.server(0).startAgain();

            assertRefused(plan, seed, "has restarted since the plan was made");
        }
    }

    @Test
    void aSentinelIsNotResetWhileItHasNotNoticedTheDeathOfItsMaster() {
        try (TestDeployment servers =
                TestDeployment.replicated(TestServer.REDIS_7, 1).withSentinels(TestServer.REDIS_7, 1)) {
            RedisProcess sentinel = servers.sentinels().getFirst();
            sentinel.send(
                    "SENTINEL", "SET", TestDeployment.MASTER_NAME, "down-after-milliseconds", "4000", "quorum", "2");
            String seed = sentinel.address().hostAndPort();
            String plan = save("sentinel", "reset", seed);
            servers.server(0).kill();

            assertRefused(plan, seed, "is down or failing over");
            assertThat(sentinel.send("SENTINEL", "REPLICAS", TestDeployment.MASTER_NAME)
                            .items())
                    .hasSize(1);
        }
    }

    @Test
    void aReplicaThatHasTakenOverIsNotShutDown() {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            RedisProcess replica = servers.server(1);
            String seed = replica.address().hostAndPort();
            String plan = save("cluster", "remove-node", seed, seed, "--shutdown");
            replica.send("REPLICAOF", "NO", "ONE");
            servers.send(
                    0,
                    "REPLICAOF",
                    replica.address().host(),
                    Integer.toString(replica.address().port()));

            assertRefused(plan, servers.server(0).address().hostAndPort(), "has changed its role");
            assertThat(replica.send("SET", "foo", "value").isOk()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastReplicaOfAMasterThatHasDiedIsNotRemoved(boolean isCluster) {
        try (TestDeployment servers = isCluster
                ? TestDeployment.cluster(3, 1, "--cluster-replica-no-failover", "yes")
                : TestDeployment.replicated(TestServer.REDIS_7, 1)) {
            RedisProcess replica = servers.servers().getLast();
            String seed = replica.address().hostAndPort();
            String plan = save("cluster", "remove-node", seed, seed, "--shutdown");
            masterOf(replica, servers).kill();

            assertRefused(plan, seed, "may have the last copy");
            Commands anew = new Commands(folder);
            assertThat(anew.execute("cluster", "remove-node", seed, seed, "--shutdown", "--yes"))
                    .isNotZero();
            assertThat(anew.said()).contains("Let it take over").doesNotContain("Make a new plan");
            assertThat(replica.ask("INFO")).contains("role:slave");
        }
    }

    @Test
    void theLastReplicaOfAMasterThatHasDiedKeepsItsShard() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-replica-no-failover", "yes")) {
            RedisProcess replica = cluster.server(3);
            RedisProcess master = masterOf(replica, cluster);
            String seed = replica.address().hostAndPort();
            String other = cluster.server(1).ask("CLUSTER", "MYID");
            String plan = save("cluster", "replicate", seed, seed, "--master-id", other);
            master.kill();

            assertRefused(plan, seed, "may have the last copy");
            assertThat(masterOf(replica, cluster)).isSameAs(master);
        }
    }

    @Test
    void aNewServerThatHasGotKeysMeanwhileKeepsThem() {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.REDIS_7, 1);
                TestDeployment alone = TestDeployment.replicated(TestServer.REDIS_7, 0)) {
            String seed = servers.server(0).address().hostAndPort();
            String plan = save("cluster", "add-node", alone.server(0).address().hostAndPort(), seed, "--replica");
            alone.send(0, "SET", "foo", "value");

            assertRefused(plan, seed, "is not empty (keys: 1)");
            assertThat(alone.server(0).ask("INFO")).contains("role:master");
        }
    }

    private static RedisProcess masterOf(RedisProcess replica, TestDeployment servers) {
        int port = NodeInfo.parse(replica.ask("INFO")).masterAddress().port();
        return servers.servers().stream()
                .filter(server -> server.address().port() == port)
                .findFirst()
                .orElseThrow();
    }

    private static NodeId killAndAwaitFailure(TestDeployment cluster, int victim) {
        NodeId id = new NodeId(cluster.server(victim).ask("CLUSTER", "MYID"));
        cluster.server(victim).kill();
        Await.until(
                "it has failed",
                () -> cluster.servers().stream()
                        .filter(server -> server != cluster.server(victim))
                        .allMatch(server -> ClusterNodesParser.parse(server.ask("CLUSTER", "NODES"))
                                .node(id)
                                .orElseThrow()
                                .has(NodeFlag.FAIL)));
        return id;
    }

    private String save(String... command) {
        String plan = folder.resolve("saved.clusterarium-plan").toString();
        new Commands(folder)
                .execute(Stream.concat(Stream.of(command), Stream.of("--dry-run", "--plan", plan))
                        .toArray(String[]::new));
        return plan;
    }

    private void assertRefused(String plan, String seed, String reason) {
        Commands commands = new Commands(folder);
        assertThat(commands.execute("cluster", "apply", plan, seed, "--yes")).isNotZero();
        assertThat(commands.said()).contains(reason);
    }
}
