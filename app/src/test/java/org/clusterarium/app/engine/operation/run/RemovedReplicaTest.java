package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.operation.Rollbacks;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a replica's removal, and the way back from it, on real servers. */
@Tag("slow")
class RemovedReplicaTest {
    @TempDir
    private Path folder;

    @Test
    void undoMakesADetachedServerAReplicaAgainUnlessOnlyItHasKeys() {
        try (TestDeployment servers = TestDeployment.replicated(TestServer.REDIS_7, 1);
                RemoteSession session =
                        TestOperations.open(folder, List.of(servers.server(0).address()))) {
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            TestOperations.run(
                    operations,
                    removal(operations, AddressId.of(servers.server(1).address())));
            assertThat(servers.server(1).ask("INFO")).contains("role:master");

            ClusterSurvey now = done(operations.inspection().survey(Set.of()));
            Plan undo = Rollbacks.plan(
                    TestOperations.now(operations).state(),
                    now.picture(),
                    now.observation().views(),
                    false);
            servers.send(1, "SET", "bar", "value");
            assertThatThrownBy(() -> TestOperations.run(operations, undo)).hasMessageContaining("has no keys");
            servers.send(0, "SET", "bar", "value");
            TestOperations.run(operations, undo);

            assertThat(servers.server(1).ask("INFO")).contains("master_link_status:up");
        }
    }

    @Test
    void aReplicaIsNotResetIfItsMasterDiesDuringThePlan() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 1, "--cluster-node-timeout", "600000");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            cluster.send(0, "SET", "bar", "value");
            Await.until(
                    "the replica has the key", () -> cluster.send(3, "DBSIZE").equals(new NodeReply.Int(1)));
            session.switchMode(ConnectionMode.OPERATE, "");
            Operations operations = session.operations().orElseThrow();
            NodeId replica = new NodeId(cluster.server(3).ask("CLUSTER", "MYID"));
            Plan removal = removal(operations, replica);
            // a step ends the master, so that it dies exactly between FORGET and RESET
            List<PlanStep> steps = new ArrayList<>(removal.steps());
            steps.add(1, new PlanStep.Shutdown(new NodeId(cluster.server(0).ask("CLUSTER", "MYID"))));

            done(operations.start(
                    new Plan(removal.kind(), removal.madeFor(), removal.nodes(), steps), OperationPace.FULL));
            Await.until(
                    "the reset is refused",
                    () -> TestOperations.now(operations).state().reason(2).isPresent());

            assertThat(TestOperations.now(operations).state().reason(2))
                    .contains(Reason.of(PlanObstacle.LAST_COPY, replica));
            assertThat(cluster.send(3, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
        }
    }

    private static Plan removal(Operations operations, NodeId node) {
        return RemoveNodePlanner.plan(
                done(operations.inspection().survey(Set.of())).picture(),
                new RemoveNodePlanner.RemoveNodeRequest(node, Measure.SLOTS, false, false));
    }
}
