package org.clusterarium.model.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReplicaMigration;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Keeps a master and its replicas in their roles while its last slots leave, by {@code cluster-allow-replica-migration no}.
 *
 * <p>Otherwise they become replicas of the receiver, and can win an election before their sync ends; see {@link FailoverBlock}.
 * The move sets the pin and releases it. The journal records both, so that a recovery releases what a crash has left.
 */
public final class RolePin {
    public static final String SETTING = ClusterSettings.REPLICA_MIGRATION;

    private RolePin() {}

    /** The nodes that an operation may have pinned, and has not released. */
    private static List<NodeId> remaining(OperationState state) {
        Map<NodeId, Boolean> latest = new TreeMap<>();
        state.eventsOf(OperationEvent.Pinned.class).forEach(event -> latest.put(event.node(), event.isPinned()));
        return latest.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    static List<Reason> warnings(OperationState state) {
        return Stream.concat(remaining(state).stream(), pinnedBySteps(state))
                .map(node -> Reason.of(Leftover.STILL_PINNED, node))
                .toList();
    }

    /** The steps by which a recovery releases the nodes that answer. */
    static List<PlanStep> releaseSteps(OperationState state, ClusterTopology now) {
        return remaining(state).stream()
                .filter(now::isUsable)
                .map(ReplicaMigration::allow)
                .toList();
    }

    /** Returns the node that a step of a recovery releases; empty for other steps. */
    public static Optional<NodeId> releasedBy(PlanStep step) {
        return step instanceof PlanStep.Configure set && set.equals(ReplicaMigration.allow(set.node()))
                ? Optional.of(set.node())
                : Optional.empty();
    }

    /** Whether a step releases a pin for the rollback of a move. Undoing that rollback must not pin the node for good. */
    static boolean isRelease(PlanStep step, Plan plan) {
        return !plan.moves().isEmpty() && releasedBy(step).isPresent();
    }

    /** The replicas that steps of a layout plan have pinned, and not released yet. */
    private static Stream<NodeId> pinnedBySteps(OperationState state) {
        List<PlanStep> done = state.steps(OperationState.StepStatus.DONE).stream()
                .filter(_ -> state.operation().plan().kind().isLayout())
                .map(Operation.OperationStep::step)
                .toList();
        return done.stream()
                .flatMap(step -> step instanceof PlanStep.Configure set ? Stream.of(set.node()) : Stream.empty())
                .filter(node -> !done.contains(ReplicaMigration.allow(node)));
    }
}
