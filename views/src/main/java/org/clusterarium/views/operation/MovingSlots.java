package org.clusterarium.views.operation;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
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

    private record Ends(NodeId source, NodeId target) {
        boolean hasMovedSlots(ClusterTopology earlier, ClusterTopology now) {
            return !earlier.slotsOf(source).and(now.slotsOf(target)).isEmpty();
        }
    }

    /**
     * The slots that are migrating now, one move for each pair of masters that answer. These are the slots that the running operation has yet to move between the pairs that have their turn, and the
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
            Set<Ends> begun = addPlannedSlots(now.topology(), active, moving);
            // between two steps, the next one counts as active, so that the ribbon does not flicker
            moving.keySet()
                    .retainAll(
                            begun.isEmpty() ? moving.keySet().stream().limit(1).toList() : begun);
            if (active.progress().awaited().isPresent()) {
                // one move waits, and the others may go on
                moving.keySet().removeIf(ends -> !ends.hasMovedSlots(earlier, now.topology()));
            }
        }
        return amongAnswering(now, moving);
    }

    /** The rest of a running or paused operation: the moves that it has yet to make, without those that are {@code moving}. */
    public static List<SlotMove> waiting(
            DeploymentSnapshot now, Optional<OperationSummary> operation, List<SlotMove> moving) {
        Map<Ends, SlotSet> rest = new LinkedHashMap<>();
        operation
                .filter(known -> known.phase() == OperationPhase.PAUSED
                        || !(known.isOver() || known.isStopped() || known.hasFailed()))
                .ifPresent(known -> addPlannedSlots(now.topology(), known, rest));
        moving.forEach(move -> rest.remove(new Ends(move.source(), move.target())));
        return amongAnswering(now, rest);
    }

    private static List<SlotMove> amongAnswering(DeploymentSnapshot now, Map<Ends, SlotSet> moving) {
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
                if (ends.hasMovedSlots(earlier, topology)) {
                    moving.merge(ends, SlotSet.ofSlots(List.of(open.slot())), SlotSet::plus);
                }
            }
        }
    }

    /** Adds the slots that have yet to move, and returns the pairs whose step has begun. */
    private static Set<Ends> addPlannedSlots(
            ClusterTopology topology, OperationSummary operation, Map<Ends, SlotSet> moving) {
        ClusterTopology before = operation.progress().state().operation().before();
        // after a failover, the operation goes on with the new master
        UnaryOperator<NodeId> currentMaster = node ->
                Successor.of(node, before, topology).map(ClusterNode::id).orElse(node);
        OperationState state = operation.progress().state();
        Set<Ends> active = new HashSet<>();
        for (OperationStep step : state.operation().steps()) {
            StepStatus status = state.status(step.number());
            step.move().filter(move -> status != StepStatus.DONE).ifPresent(move -> {
                // keep only the slots that the source still owns: the others of this step have arrived
                Ends ends = new Ends(currentMaster.apply(move.source()), currentMaster.apply(move.target()));
                moving.merge(ends, move.slots().and(topology.slotsOf(ends.source())), SlotSet::plus);
                if (status == StepStatus.BEGUN) {
                    active.add(ends);
                }
            });
        }
        return active;
    }
}
