package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations on real servers, one of which restarts or dies during a pause. */
class RestartedTargetTest {
    @Test
    void theMoveIsNotCalledVerified(@TempDir Path folder) {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "600000");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            NodeId target = pauseMove(cluster, session, 0);
            restartTarget(cluster);
            Operations operations = session.operations().orElseThrow();
            operations.setPace(OperationPace.FULL);
            operations.resume();
            TestOperations.awaitPhase(operations, OperationPhase.DONE);

            assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                    .containsExactly(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, target));
            assertThat(TestOperations.now(operations).state().result().checks())
                    .extracting(Reason::what)
                    .doesNotContain(CheckResult.CHECKED_KEYS);
        }
    }

    @Test
    @Tag("slow")
    void aLaterSessionNoticesTheRestartToo(@TempDir Path folder) {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "600000")) {
            NodeId target;
            try (RemoteSession first = TestOperations.open(folder, cluster.addresses())) {
                target = pauseMove(cluster, first, 60);
            }
            restartTarget(cluster);
            try (RemoteSession later = TestOperations.open(folder, cluster.addresses())) {
                later.switchMode(ConnectionMode.OPERATE, "");
                Operations operations = later.operations().orElseThrow();
                done(operations.resumeUnfinished(
                        done(operations.unfinished())
                                .getFirst()
                                .state()
                                .operation()
                                .id(),
                        new OperationPace(100_000)));
                TestOperations.awaitPhase(operations, OperationPhase.DONE);

                assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                        .containsExactly(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, target));
            }
        }
    }

    @Test
    @Tag("slow")
    void aRollbackNoticesARestartJustAfterTheStart(@TempDir Path folder) {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "600000")) {
            NodeId target;
            try (RemoteSession first = TestOperations.open(folder, cluster.addresses())) {
                target = pauseMove(cluster, first, 0);
            }
            restartTarget(cluster);
            try (RemoteSession later = TestOperations.open(folder, cluster.addresses())) {
                later.switchMode(ConnectionMode.OPERATE, "");
                Operations operations = later.operations().orElseThrow();
                String id = done(operations.unfinished())
                        .getFirst()
                        .state()
                        .operation()
                        .id();
                done(operations.rollBackUnfinished(id, new OperationPace(100_000)));
                TestOperations.awaitPhase(operations, OperationPhase.DONE);

                assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                        .containsExactly(Reason.of(CheckResult.CHECK_TARGET_RESTARTED, target));
            }
        }
    }

    @Test
    @Tag("slow")
    void aRemovalThatADeadNodeHasMissedIsNotCalledVerified(@TempDir Path folder) {
        try (TestDeployment cluster = TestDeployment.cluster(3, 3);
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            for (int i = 0; i < 2_000; i++) {
                cluster.send(2, "SET", "key" + i, "value");
            }
            Operations operations = session.operations().orElseThrow();
            NodeId leaving = new NodeId(cluster.server(2).ask("CLUSTER", "MYID"));
            NodeId dead = new NodeId(cluster.server(3).ask("CLUSTER", "MYID"));
            Plan plan = RemoveNodePlanner.plan(
                    done(operations.inspection().survey(Set.of())).picture(),
                    new RemoveNodePlanner.RemoveNodeRequest(leaving, Measure.SLOTS, false, false));
            session.switchMode(ConnectionMode.OPERATE, "");
            done(operations.start(plan, new OperationPace(20)));
            Await.until(
                    "some keys have moved", () -> TestOperations.now(operations).movedKeys() > 0);
            operations.pause();
            TestOperations.awaitPhase(operations, OperationPhase.PAUSED);

            cluster.server(3).kill();
            cluster.server(5).kill();
            Await.until(
                    "both have failed",
                    () -> cluster.server(0)
                                    .ask("CLUSTER", "NODES")
                                    .lines()
                                    .filter(line -> line.contains("slave,fail "))
                                    .count()
                            == 2);
            operations.setPace(OperationPace.FULL);
            operations.resume();
            TestOperations.awaitPhase(operations, OperationPhase.DONE);

            assertThat(TestOperations.now(operations).state().result().unverifiedReasons())
                    .anyMatch(reason -> reason.what() == CheckResult.CHECK_NOT_FORGOTTEN
                            && ((List<?>) reason.facts().getFirst()).contains(dead)
                            && reason.facts().getLast().equals(leaving))
                    .extracting(Reason::what)
                    .contains(Leftover.REPLICA_NOT_MOVED);
        }
    }

    /** Moves 20 keys a second, and pauses after more than so many. Returns the target. */
    private static NodeId pauseMove(TestDeployment cluster, RemoteSession session, int keys) {
        for (int i = 0; i < 2_000; i++) {
            cluster.send(0, "SET", "key" + i, "value");
        }
        Operations operations = session.operations().orElseThrow();
        NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").exact());
        Plan plan = ReshardPlanner.plan(
                done(operations.inspection().survey(Set.of())).picture(),
                new ReshardRequest.Chosen(target, SlotSet.of(new SlotRange(0, 2_999))));
        session.switchMode(ConnectionMode.OPERATE, "");
        done(operations.start(plan, new OperationPace(20)));
        Await.until("some keys have moved", () -> TestOperations.now(operations).movedKeys() > keys);
        operations.pause();
        TestOperations.awaitPhase(operations, OperationPhase.PAUSED);

        return target;
    }

    private static void restartTarget(TestDeployment cluster) {
        cluster.server(1).kill();
        cluster.server(1).startAgain();
        Await.until(
                "it serves again",
                () -> cluster.server(1).ask("CLUSTER", "INFO").contains("cluster_state:ok"));
    }
}
