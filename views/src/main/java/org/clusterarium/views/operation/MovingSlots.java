package org.clusterarium.views.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Which slots are moving, and between which nodes. A pure function, so that it works for recordings too. */
public final class MovingSlots {
    private MovingSlots() {}

    private record Ends(NodeId source, NodeId target) {}

    /**
     * The slots that are migrating now, one move for each pair of masters that answer. These are the slots that the running operation has not moved yet, and the
     * open slots of a master that has just given others away. An open slot alone may be stuck.
     *
     * @param earlier the cluster a few seconds before
     * @param operation that is shown; empty if none is, and for the past
     */
    public static List<SlotMove> of(
            DeploymentSnapshot now, ClusterTopology earlier, Optional<OperationSummary> operation) {
        Map<Ends, SlotSet> moving = new LinkedHashMap<>();
        OperationSummary active = operation.filter(known -> !known.isOver()).orElse(null);
        if (active == null) {
            addOpenSlots(now.topology(), earlier, moving);
        } else if (!active.isStopped() && !active.hasFailed()) {
            addPlannedSlots(now.topology(), active, moving);
        }
        moving.keySet().removeIf(ends -> !now.answers(ends.source()) || !now.answers(ends.target()));
        return moving.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty()
                        && !entry.getKey().source().equals(entry.getKey().target()))
                .map(entry ->
                        new SlotMove(entry.getKey().source(), entry.getKey().target(), entry.getValue()))
                .toList();
    }

    private static void addOpenSlots(ClusterTopology topology, ClusterTopology earlier, Map<Ends, SlotSet> moving) {
        for (ClusterNode node : topology.masters()) {
            for (OpenSlot open : node.openSlots()) {
                boolean leaves = open.direction() == OpenSlot.Direction.MIGRATING;
                Ends ends = leaves ? new Ends(node.id(), open.peer()) : new Ends(open.peer(), node.id());
                SlotSet movedRecently = earlier.slotsOf(ends.source()).and(topology.slotsOf(ends.target()));
                if (!movedRecently.isEmpty()) {
                    moving.merge(ends, SlotSet.ofSlots(List.of(open.slot())), SlotSet::plus);
                }
            }
        }
    }

    private static void addPlannedSlots(
            ClusterTopology topology, OperationSummary operation, Map<Ends, SlotSet> moving) {
        ClusterTopology before = operation.progress().state().operation().before();
        // after a failover, the operation goes on with the new master
        UnaryOperator<NodeId> currentMaster = node ->
                Successor.of(node, before, topology).map(ClusterNode::id).orElse(node);
        for (OperationStep step : operation.progress().state().operation().steps()) {
            if (operation.progress().state().status(step.number()) != StepStatus.DONE) {
                step.move().ifPresent(move -> {
                    // keep only the slots that the source still owns: the others of this step have arrived
                    Ends ends = new Ends(currentMaster.apply(move.source()), currentMaster.apply(move.target()));
                    moving.merge(ends, move.slots().and(topology.slotsOf(ends.source())), SlotSet::plus);
                });
            }
        }
    }
}
