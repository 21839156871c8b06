package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The target of a move dies before its replica has heard of a new slot. The replica takes over without that slot, but has its key. */
@Tag("slow")
class OrphanedSlotsTest {
    private static final int TARGET = 0;
    private static final int BYSTANDER = 1;
    private static final int SOURCE = 2;
    private static final int REPLICA = 3;
    private static final String MOVED_KEY = "foo";
    private static final String HALF_MOVED_KEY = "a";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"resume", "resume --roll-back", "fix"})
    void eachWayOutEndsTheOutageAndKeepsTheKeys(String way) throws IOException {
        try (TestDeployment cluster = TestDeployment.cluster(TestServer.REDIS_6, 3, 1)) {
            if (way.startsWith("resume")) {
                beginJournal(cluster);
            }
            orphanASlot(cluster);
            Commands commands = new Commands(folder);

            commands.execute(("cluster " + way + " --yes "
                            + cluster.server(BYSTANDER).address().hostAndPort())
                    .split(" "));

            RedisProcess owner = cluster.server(way.endsWith("roll-back") ? SOURCE : REPLICA);
            assertThat(List.of(MOVED_KEY, HALF_MOVED_KEY))
                    .as(commands.said())
                    .allMatch(key -> owner.ask("GET", key).equals("value"));
            assertThat(cluster.server(BYSTANDER).ask("CLUSTER", "INFO")).contains("cluster_state:ok");
            assertThat(commands.said()).doesNotContain("without their keys");
        }
    }

    private void beginJournal(TestDeployment cluster) throws IOException {
        ClusterTopology now = ClusterNodesParser.parse(cluster.server(TARGET).ask("CLUSTER", "NODES"));
        SlotSet slots = SlotSet.parse(slotOf(MOVED_KEY) + "," + slotOf(HALF_MOVED_KEY));
        Plan plan = ReshardPlanner.plan(
                ClusterPicture.of(now),
                new ReshardRequest.Chosen(now.myself().orElseThrow().id(), slots));
        Operation operation = OperationJournals.prepare(plan, now, Operation.DEFAULT_SLOTS_PER_STEP);
        try (JournalFile journal =
                new OperationJournals(folder.resolve("state").resolve("operations"), problem -> {}).begin(operation)) {
            journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
        }
    }

    private static void orphanASlot(TestDeployment cluster) {
        NodeAddress address = cluster.server(TARGET).address();
        NodeId target = new NodeId(cluster.server(TARGET).ask("CLUSTER", "MYID"));
        for (String key : List.of(MOVED_KEY, HALF_MOVED_KEY)) {
            cluster.send(SOURCE, "SET", key, "value");
            cluster.send(
                    TARGET,
                    "CLUSTER",
                    "SETSLOT",
                    slotOf(key),
                    "IMPORTING",
                    cluster.server(SOURCE).ask("CLUSTER", "MYID"));
            cluster.send(SOURCE, "CLUSTER", "SETSLOT", slotOf(key), "MIGRATING", target.value());
            cluster.send(SOURCE, "MIGRATE", address.host(), Integer.toString(address.port()), key, "0", "5000");
        }
        Await.until(
                "the replica has both keys",
                () -> cluster.send(REPLICA, "DBSIZE").equals(new NodeReply.Int(2)));
        // the target dies before the others are told, so that no PING of it can tell its replica
        cluster.server(TARGET).kill();
        for (int master : List.of(SOURCE, BYSTANDER)) {
            cluster.send(master, "CLUSTER", "SETSLOT", slotOf(MOVED_KEY), "NODE", target.value());
        }
        Await.until(
                "the replica has taken over",
                () -> Stream.of(SOURCE, BYSTANDER)
                        .map(master ->
                                ClusterNodesParser.parse(cluster.server(master).ask("CLUSTER", "NODES")))
                        .allMatch(view -> view.slotsOf(target).size() <= 1));
        assertThat(cluster.server(SOURCE).ask("CLUSTER", "INFO")).contains("cluster_state:fail");
    }

    private static String slotOf(String key) {
        return Integer.toString(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
    }
}
