package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

/** Node 3 has joined as a master. Node 4 was a replica of node 0 then. */
class UndoOfNewMasterTest {
    private static final ClusterTopology GROWN = Clusters.fresh(3, 1, 1);

    @Test
    void aReplicaThatHasMigratedGoesHomeSoThatAllCanForgetTheMaster() {
        List<PlanStep> steps = undo(Clusters.change(GROWN, id(4), node -> node.asReplicaOf(id(3))), id(9));

        assertThat(steps)
                .containsExactly(
                        new PlanStep.Replicate(id(4), id(0)),
                        new PlanStep.AwaitReplica(id(4), id(0)),
                        new PlanStep.Forget(
                                id(3),
                                GROWN.nodes().stream()
                                        .map(ClusterNode::id)
                                        .filter(node -> !node.equals(id(3)))
                                        .toList()),
                        new PlanStep.Reset(id(3), false));
    }

    @Test
    void aNodeThatCannotBeForgottenIsNotReset() {
        assertThat(undo(GROWN, id(5))).isEmpty();
    }

    private static List<PlanStep> undo(ClusterTopology now, NodeId silent) {
        ClusterTopology before = GROWN.with(
                GROWN.nodes().stream().filter(node -> !node.id().equals(id(3))).toList());
        Plan plan = new Plan(
                Plan.PlanKind.ADD_NODE,
                DeploymentIdentity.of(before),
                List.of(),
                List.of(new PlanStep.Meet(id(3), id(0))));
        OperationState done = OperationState.of(Operation.prepare("add", plan, before, 100))
                .after(new OperationEvent.Begun(0))
                .after(new OperationEvent.Done(0));
        List<NodeView> views = now.nodes().stream()
                .filter(node -> !node.id().equals(silent))
                .map(node -> new NodeView(node.id(), now))
                .toList();
        return RecoveryAdvisor.advise(done, views).rollBack().steps();
    }
}
