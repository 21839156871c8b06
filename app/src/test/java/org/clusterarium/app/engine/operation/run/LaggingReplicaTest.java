package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a target loses its link while slots move between real servers. */
@Tag("slow")
class LaggingReplicaTest {
    private static final int REPLICA = 4;

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(3, 2, "--cluster-node-timeout", "15000");

    @TempDir
    private Path folder;

    @Test
    void theMoveWaitsForItAndIsThenVerified() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = moveUntilItWaits(session);
            assertThat(cluster.send(0, "DBSIZE")).as("the second slot stays").isEqualTo(new NodeReply.Int(60));

            // not SYNC: a replica whose PSYNC was just refused would fall back to it, and then never report an offset
            cluster.send(1, "ACL", "SETUSER", "default", "+psync");

            TestOperations.awaitPhase(operations, OperationPhase.DONE);
            assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                    .isEmpty();
            assertThat(cluster.send(REPLICA, "DBSIZE")).isEqualTo(new NodeReply.Int(120));
        }
    }

    @Test
    void itsDeathEndsTheWaitAndLeavesADoubt() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = moveUntilItWaits(session);

            cluster.server(REPLICA).kill();

            TestOperations.awaitPhase(operations, OperationPhase.DONE);
            assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                    .extracting(Reason::what)
                    .contains(CheckResult.CHECK_REPLICA_BEHIND);
        }
    }

    @Test
    void aPauseEndsTheWait() {
        try (RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            Operations operations = moveUntilItWaits(session);

            operations.pause();

            TestOperations.awaitPhase(operations, OperationPhase.PAUSED);
            assertThat(cluster.send(0, "DBSIZE")).isEqualTo(new NodeReply.Int(60));
        }
    }

    private Operations moveUntilItWaits(RemoteSession session) {
        for (int i = 0; i < 120; i++) {
            cluster.send(0, "SET", HashTags.of(i % 2) + i, "value");
        }
        Operations operations = session.operations().orElseThrow();
        NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").exact());
        Plan plan = ReshardPlanner.plan(
                done(operations.inspection().survey(Set.of())).picture(),
                new ReshardRequest.Chosen(target, SlotSet.of(new SlotRange(0, 1))));
        session.switchMode(ConnectionMode.OPERATE, "");
        cluster.send(1, "ACL", "SETUSER", "default", "-psync", "-sync");
        cluster.send(1, "CLIENT", "KILL", "TYPE", "replica");
        done(operations.start(plan, OperationPace.FULL));
        Await.until(
                "the move waits",
                () -> TestOperations.now(operations)
                        .awaited()
                        .map(Reason::what)
                        .equals(Optional.of(CheckResult.CHECK_REPLICA_BEHIND)));
        return operations;
    }
}
