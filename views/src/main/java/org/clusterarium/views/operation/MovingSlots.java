package org.clusterarium.views.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Which slots are moving, and between which nodes. A pure function, so that what was recorded shows them too. */
public final class MovingSlots {
    private MovingSlots() {}

    private record Ends(NodeId source, NodeId target) {}

    /**
     * The slots still to change hands, one move for each pair of nodes: those that the operation under way has not moved yet, and those that
     * are open, by this program or another one.
     *
     * @param operation that is under way; empty if none is, and for the past
     */
    public static List<SlotMove> of(ClusterTopology topology, Optional<OperationSummary> operation) {
        // the slots that a failed operation has left open do not move: findings tell of them
        if (operation.filter(known -> known.phase() == OperationPhase.FAILED).isPresent()) {
            return List.of();
        }
        Map<Ends, SlotSet> left = new LinkedHashMap<>();
        operation.filter(known -> !known.isOver()).ifPresent(known -> planned(topology, known, left));
        for (ClusterNode node : topology.nodes()) {
            for (OpenSlot open : node.openSlots()) {
                boolean leaves = open.direction() == OpenSlot.Direction.MIGRATING;
                Ends ends = leaves ? new Ends(node.id(), open.peer()) : new Ends(open.peer(), node.id());
                left.merge(ends, SlotSet.ofSlots(List.of(open.slot())), SlotSet::plus);
            }
        }
        return left.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty()
                        && !entry.getKey().source().equals(entry.getKey().target()))
                .map(entry ->
                        new SlotMove(entry.getKey().source(), entry.getKey().target(), entry.getValue()))
                .toList();
    }

    private static void planned(ClusterTopology topology, OperationSummary operation, Map<Ends, SlotSet> left) {
        for (OperationStep step : operation.progress().state().operation().steps()) {
            if (operation.progress().state().status(step.number()) != StepStatus.DONE) {
                step.move().ifPresent(move -> {
                    // a step moves many slots: those that have arrived have their new owner already
                    SlotSet owned =
                            topology.node(move.source()).map(ClusterNode::slots).orElse(SlotSet.EMPTY);
                    left.merge(
                            new Ends(move.source(), move.target()), move.slots().and(owned), SlotSet::plus);
                });
            }
        }
    }
}
