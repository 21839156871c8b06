package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key that no usual batch could bring over, on real servers. */
class BigKeyMoveTest {
    private static final long BYTES = 80_000_000;

    @TempDir
    private Path folder;

    @Test
    void aBigKeyIsNamedBeforeAndSurvivesTheMove() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-node-timeout", "15000");
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            int slot = HashSlot.of("{b}ig".getBytes(StandardCharsets.UTF_8));
            int owner = slot / 5_462;
            int other = (owner + 1) % 3;
            cluster.send(owner, "SETRANGE", "{b}ig", Long.toString(BYTES - 1), "x");
            for (int i = 0; i < 500; i++) {
                cluster.send(owner, "SET", "{b}" + i, "small");
            }
            Operations operations = session.operations().orElseThrow();
            NodeId target =
                    new NodeId(cluster.send(other, "CLUSTER", "MYID").text().orElseThrow());
            Plan plan = ReshardPlanner.plan(
                    done(operations.inspection().survey(Set.of())).picture(),
                    new ReshardRequest.Chosen(target, SlotSet.ofSlots(List.of(slot))));
            assertThat(done(operations.inspection().contents(plan, MoveMethod.KEY_BY_KEY, SurveyProgress.NONE))
                            .risks())
                    .singleElement()
                    .isInstanceOfSatisfying(Risk.BigKey.class, big -> {
                        assertThat(big.key()).isEqualTo("{b}ig");
                        assertThat(big.bytes()).isBetween(BYTES, 2 * BYTES);
                        assertThat(big.outlastsNodes()).isFalse();
                    });

            session.switchMode(ConnectionMode.OPERATE, "");
            TestOperations.run(operations, plan);
            assertThat(cluster.send(other, "STRLEN", "{b}ig")).isEqualTo(new NodeReply.Int(BYTES));
            assertThat(cluster.send(other, "DBSIZE")).isEqualTo(new NodeReply.Int(501));
            assertThat(cluster.send(owner, "DBSIZE")).isEqualTo(new NodeReply.Int(0));
        }
    }
}
