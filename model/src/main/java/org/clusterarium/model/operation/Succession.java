package org.clusterarium.model.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Indicates that steps failed only because a master failed over, so they can continue with its successor.
 *
 * @param awaited a dead master that one of its replicas may still replace; empty if all lost masters have successors
 */
public record Succession(Optional<NodeId> awaited) {
    /**
     * Analyses the failed steps. Empty if anything else failed, or if no replica takes or took the place of a master.
     *
     * @param steps as they were carried out, by their numbers
     * @param views current views of the nodes
     */
    public static Optional<Succession> of(OperationState state, Map<Integer, PlanStep> steps, List<NodeView> views) {
        if (state.operation().plan().kind() == PlanKind.REPLICATE) {
            // it saves a replaced master, whose successor lacks the last writes
            return Optional.empty();
        }
        ClusterTopology now = RecoveryAdvisor.mergeSuspectingSilent(views);
        Optional<NodeId> awaited = Optional.empty();
        boolean isExplained = false;
        for (OperationStep failed : state.steps(StepStatus.FAILED)) {
            boolean hasLostMaster = false;
            for (NodeId master : masters(steps.get(failed.number()))) {
                Optional<NodeId> successor =
                        Successor.of(master, state.operation().before(), now).map(ClusterNode::id);
                if (successor.isEmpty()) {
                    if (!canBeReplaced(master, now)) {
                        return Optional.empty();
                    }
                    awaited = Optional.of(master);
                }
                // a master that is still in place is its own successor
                hasLostMaster |= successor.filter(master::equals).isEmpty();
            }
            if (!hasLostMaster
                    && state.reason(failed.number())
                            .filter(Succession::isOutage)
                            .isEmpty()) {
                return Optional.empty();
            }
            isExplained |= hasLostMaster;
        }
        return isExplained ? Optional.of(new Succession(awaited)) : Optional.empty();
    }

    /** A master that imports slots from a lost one serves no key until that move goes on. So its moves from other masters fail too. */
    private static boolean isOutage(Reason failure) {
        return failure.all()
                .anyMatch(one -> one.what() == StepObstacle.OWNER_DEAD
                        || one.what() == StepObstacle.SAID && one.text().contains("CLUSTERDOWN"));
    }

    /** Masters whose successors a step can go on with; none if it cannot. */
    public static List<NodeId> masters(@Nullable PlanStep step) {
        return switch (step) {
            case PlanStep.MoveSlots moved ->
                List.of(moved.move().source(), moved.move().target());
            case PlanStep.SaveData save -> List.of(save.master());
            case null, default -> List.of();
        };
    }

    private static boolean canBeReplaced(NodeId master, ClusterTopology now) {
        return now.has(Capability.BUS)
                && now.node(master)
                        .filter(one -> one.isMaster() && !one.isUsable())
                        .isPresent()
                && now.replicasOf(master).stream()
                        .anyMatch(replica -> replica.isUsable() && !replica.has(NodeFlag.NOFAILOVER));
    }
}
