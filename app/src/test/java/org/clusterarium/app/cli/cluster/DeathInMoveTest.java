package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Another tool has moved half of a slot when one end dies. Its replica takes over, and the dead server stays down. */
@Tag("slow")
class DeathInMoveTest {
    private static final int SOURCE = 2;
    private static final int TARGET = 0;
    private static final int BYSTANDER = 1;
    private static final String SLOT = Integer.toString(HashSlot.of("foo".getBytes(StandardCharsets.UTF_8)));
    private static final List<String> KEYS = List.of("{foo}moved", "{foo}both", "{foo}left");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_7", "VALKEY_9"})
    void theMoveEndsAtTheReplicaOfADeadTarget(TestServer version) {
        try (TestDeployment cluster = TestDeployment.cluster(version, 3, 3)) {
            String target = cluster.server(TARGET).ask("CLUSTER", "MYID");
            RedisProcess heir = killInMove(cluster, TARGET);
            Commands commands = new Commands(folder);
            boolean isOpenToDead =
                    cluster.server(SOURCE).ask("CLUSTER", "NODES").contains("->-" + target);
            if (isOpenToDead) {
                assertThat(commands.execute("cluster", "del-node", seed(cluster), target, "--yes"))
                        .isNotZero();
                assertThat(commands.said()).contains("Fix the cluster first");
            }

            commands.execute("cluster", "fix", seed(cluster), "--yes");

            assertThat(commands.said()).contains("[OK] 1 slot with 2 keys moved");
            assertThat(commands.said().contains("seems to have replaced"))
                    .as(commands.said())
                    .isEqualTo(isOpenToDead);
            assertThat(KEYS).allMatch(key -> heir.ask("GET", key).equals("value"));
        }
    }

    @Test
    void closingAnEmptySlotOfAReplacedTargetIsNoLoss() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            cluster.send(
                    SOURCE,
                    "CLUSTER",
                    "SETSLOT",
                    "16000",
                    "MIGRATING",
                    cluster.server(TARGET).ask("CLUSTER", "MYID"));
            killInMove(cluster, TARGET);
            Commands commands = new Commands(folder);

            commands.execute("cluster", "fix", seed(cluster), "--dry-run");

            assertThat(commands.said())
                    .contains("16000", "seems to have replaced")
                    .doesNotContain("Clients lose the keys of");
        }
    }

    @Test
    void theSlotOfADeadSourceIsNotCalledLostBecauseTheTargetStillThinksSo() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3)) {
            RedisProcess heir = killInMove(cluster, SOURCE);
            Commands commands = new Commands(folder);
            String target = cluster.server(TARGET).address().hostAndPort();

            assertThat(commands.execute("cluster", "check", target)).isNotZero();
            assertThat(commands.said()).contains("importing").doesNotContain("has failed; it owns");

            assertThat(commands.execute("cluster", "fix", target, "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(KEYS).allMatch(key -> heir.ask("GET", key).equals("value"));
        }
    }

    @Test
    void anOldStrayKeyDoesNotMakeItsHolderTheSuccessorOfADeadTarget() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            RedisProcess source = cluster.server(SOURCE);
            RedisProcess bystander = cluster.server(BYSTANDER);
            NodeId target = new NodeId(cluster.server(TARGET).ask("CLUSTER", "MYID"));
            source.send("SET", "{foo}stray", "value");
            bystander.send("CLUSTER", "SETSLOT", SLOT, "IMPORTING", source.ask("CLUSTER", "MYID"));
            String port = Integer.toString(bystander.address().port());
            source.send("MIGRATE", bystander.address().host(), port, "{foo}stray", "0", "5000");
            bystander.send("CLUSTER", "SETSLOT", SLOT, "STABLE");
            // the target owns nothing, as after a failover
            cluster.server(TARGET).ask("CLUSTER", "FLUSHSLOTS");
            SlotSet freed =
                    ClusterNodesParser.parse(source.ask("CLUSTER", "NODES")).slotsOf(target);
            String first = Integer.toString(freed.ranges().getFirst().first());
            String last = Integer.toString(freed.ranges().getFirst().last());
            bystander.send("CLUSTER", "DELSLOTSRANGE", first, last);
            source.send("CLUSTER", "DELSLOTSRANGE", first, last);
            source.send("CLUSTER", "ADDSLOTSRANGE", first, last);
            source.send("CLUSTER", "SETSLOT", SLOT, "MIGRATING", target.value());
            cluster.server(TARGET).kill();
            Await.until(
                    "both know of the failure",
                    () -> Stream.of(source, bystander)
                            .map(server -> ClusterNodesParser.parse(server.ask("CLUSTER", "NODES")))
                            .allMatch(view -> view.node(target).orElseThrow().has(NodeFlag.FAIL)
                                    && view.slotsOf(target).isEmpty()));
            Commands commands = new Commands(folder);

            assertThat(commands.execute("cluster", "fix", seed(cluster), "--yes"))
                    .isNotZero();
            assertThat(commands.said()).contains("does not answer and may have keys");
            assertThat(source.ask("CLUSTER", "NODES")).contains("->-" + target.value());

            commands.execute("cluster", "fix", seed(cluster), "--with-unreachable-masters", "--yes");
            assertThat(commands.said()).contains("Clients lose the keys of");
        }
    }

    /** Returns the replica, once the other masters know that it has taken over. */
    private static RedisProcess killInMove(TestDeployment cluster, int victim) {
        RedisProcess source = cluster.server(SOURCE);
        RedisProcess target = cluster.server(TARGET);
        RedisProcess heir = cluster.server(3 + victim);
        KEYS.forEach(key -> source.send("SET", key, "value"));
        target.send("CLUSTER", "SETSLOT", SLOT, "IMPORTING", source.ask("CLUSTER", "MYID"));
        source.send("CLUSTER", "SETSLOT", SLOT, "MIGRATING", target.ask("CLUSTER", "MYID"));
        String port = Integer.toString(target.address().port());
        source.send("MIGRATE", target.address().host(), port, KEYS.get(0), "0", "5000");
        source.send("MIGRATE", target.address().host(), port, KEYS.get(1), "0", "5000", "COPY");
        Await.until(
                "the replica has both of its master's keys",
                () -> heir.send("DBSIZE").equals(new NodeReply.Int(2)));

        NodeId dead = new NodeId(cluster.server(victim).ask("CLUSTER", "MYID"));
        NodeId successor = new NodeId(heir.ask("CLUSTER", "MYID"));
        cluster.server(victim).kill();
        Await.until(
                "it has taken over",
                () -> cluster.servers().stream()
                        .filter(server -> server != cluster.server(victim))
                        .map(server -> ClusterNodesParser.parse(server.ask("CLUSTER", "NODES")))
                        .allMatch(view -> !view.slotsOf(successor).isEmpty() && !view.isUsable(dead)));
        return heir;
    }

    private static String seed(TestDeployment cluster) {
        return cluster.server(BYSTANDER).address().hostAndPort();
    }
}
