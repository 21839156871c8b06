package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.app.engine.operation.run.TestOperations.done;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The preview of a move finds the keys that an interrupted move has left at the target, on real servers. */
class KeysInTheWayTest {
    @Test
    void keysThatWouldStopTheMoveAreARisk(@TempDir Path folder) {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                RemoteSession session = TestOperations.open(folder, cluster.addresses())) {
            int slot = HashSlot.of("b".getBytes(StandardCharsets.UTF_8));
            String source = cluster.send(0, "CLUSTER", "MYID").exact();
            NodeId target = new NodeId(cluster.send(1, "CLUSTER", "MYID").exact());
            NodeAddress to = cluster.server(1).address();
            cluster.send(0, "SET", "b", "value");
            cluster.send(1, "CLUSTER", "SETSLOT", Integer.toString(slot), "IMPORTING", source);
            cluster.send(0, "MIGRATE", to.host(), Integer.toString(to.port()), "b", "0", "5000", "COPY");
            cluster.send(1, "CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
            Operations operations = session.operations().orElseThrow();
            Plan plan = ReshardPlanner.plan(
                    done(operations.inspection().survey(Set.of())).picture(),
                    new ReshardRequest.Chosen(target, SlotSet.ofSlots(List.of(slot, slot + 1))));

            assertThat(done(operations.inspection().contents(plan, SurveyProgress.NONE))
                            .risks())
                    .containsExactly(new Risk.KeysInTheWay(target, SlotSet.ofSlots(List.of(slot))));
        }
    }
}
