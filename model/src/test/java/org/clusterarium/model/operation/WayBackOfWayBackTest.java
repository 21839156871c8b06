package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterNode.OpenSlot.Direction;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/**
 * Taking back a roll-back. Slots 0 to 9 were on their way from node 0 to node 3 when they stopped: 0 to 4 had arrived, 5 was open. The roll-back
 * brings slot 5 there first and then all of them back.
 */
class WayBackOfWayBackTest {
    private static final SlotSet ARRIVED = SlotSet.of(new SlotRange(0, 4));
    private static final SlotSet HALF = SlotSet.of(new SlotRange(5, 5));
    private static final ClusterTopology HALF_WAY =
            open(Projection.after(Clusters.fresh(3, 1, 1), plan(), List.of(move(id(0), id(3), ARRIVED))), id(0), id(3));

    @Test
    void allSlotsGoWhereTheyWereWhenItBegan() {
        Operation rollBack = rollBack();
        assertThat(rollBack.steps()).hasSize(2);
        OperationState state = OperationState.of(rollBack);
        assertThat(slotsAfterUndo(state, HALF_WAY)).as("nothing done").isEqualTo(owners(HALF_WAY));

        state = done(state, 0);
        ClusterTopology there = Projection.after(
                HALF_WAY, rollBack.plan(), rollBack.plan().steps().subList(0, 1));
        assertThat(slotsAfterUndo(state, there)).as("half is there").isEqualTo(owners(HALF_WAY));

        ClusterTopology underWay = open(there, id(3), id(0));
        OperationState stopped = state.after(new OperationEvent.Begun(1)).after(new OperationEvent.Interrupted());
        assertThat(slotsAfterUndo(stopped, underWay))
                .as("half is on its way back")
                .isEqualTo(owners(HALF_WAY));
        assertThat(RecoveryAdvisor.advise(stopped, views(underWay)).rollBack().steps())
                .as("slot 5 is completed to where it was, and stays")
                .containsExactly(move(id(3), id(0), HALF));

        state = done(state, 1);
        ClusterTopology back = Projection.after(HALF_WAY, rollBack.plan());
        assertThat(slotsAfterUndo(state, back)).as("all is back").isEqualTo(owners(HALF_WAY));
        assertThat(RecoveryAdvisor.advise(state, views(back)).isComplete()).isTrue();
    }

    @Test
    void aSlotThatWentOverAnotherMasterComesHome() {
        ClusterTopology before = Clusters.fresh(3, 1, 1);
        Plan plan = plan(move(id(0), id(1), HALF), move(id(1), id(3), HALF));
        OperationState state = done(done(OperationState.of(Operation.prepare("over", plan, before, 100)), 0), 1);
        ClusterTopology now = Projection.after(before, plan);
        assertThat(slotsAfterUndo(state, now)).isEqualTo(owners(before));
        assertThat(RecoveryAdvisor.advise(state, views(now)).rollBack().steps())
                .containsExactly(move(id(3), id(0), HALF));
    }

    private static Operation rollBack() {
        Operation there =
                Operation.prepare("there", plan(move(id(0), id(3), ARRIVED.plus(HALF))), Clusters.fresh(3, 1, 1), 100);
        OperationState stopped =
                OperationState.of(there).after(new OperationEvent.Begun(0)).after(new OperationEvent.Interrupted());
        Plan back = RecoveryAdvisor.advise(stopped, views(HALF_WAY)).rollBack();
        return Operation.prepare("back", back, HALF_WAY, 100);
    }

    private static Map<NodeId, SlotSet> slotsAfterUndo(OperationState state, ClusterTopology now) {
        Plan undo = RecoveryAdvisor.advise(state, views(now)).rollBack();
        return owners(Projection.after(now, undo));
    }

    private static Map<NodeId, SlotSet> owners(ClusterTopology topology) {
        return Clusters.after(topology, List.of());
    }

    private static OperationState done(OperationState state, int step) {
        return state.after(new OperationEvent.Begun(step)).after(new OperationEvent.Done(step));
    }

    private static PlanStep move(NodeId source, NodeId target, SlotSet slots) {
        return new PlanStep.MoveSlots(new SlotMove(source, target, slots));
    }

    private static ClusterTopology open(ClusterTopology topology, NodeId source, NodeId target) {
        int slot = HALF.stream().findFirst().orElseThrow();
        ClusterTopology leaving = Clusters.change(
                topology, source, node -> node.withOpenSlots(List.of(new OpenSlot(slot, Direction.MIGRATING, target))));
        return Clusters.change(
                leaving, target, node -> node.withOpenSlots(List.of(new OpenSlot(slot, Direction.IMPORTING, source))));
    }

    private static Plan plan(PlanStep... steps) {
        return new Plan(PlanKind.RESHARD, DeploymentIdentity.of(Clusters.fresh(3, 1, 1)), List.of(), List.of(steps));
    }

    private static List<NodeView> views(ClusterTopology topology) {
        return topology.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(node -> new NodeView(node.id(), topology))
                .toList();
    }
}
