package org.clusterarium.model.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * Keeps a master and its replicas in their roles while its last slots leave, by {@code cluster-allow-replica-migration no}.
 *
 * <p>Otherwise they become replicas of the receiver, and can win an election before their sync ends; see {@link FailoverBlock}.
 * The move sets the pin and releases it. The journal records both, so that a recovery releases what a crash has left.
 */
public final class RolePin {
    public static final String SETTING = "cluster-allow-replica-migration";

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
        return remaining(state).stream()
                .map(node -> Reason.of(Leftover.STILL_PINNED, node))
                .toList();
    }

    /** The steps by which a recovery releases the nodes that answer. */
    static List<PlanStep> releaseSteps(OperationState state, ClusterTopology now) {
        return remaining(state).stream()
                .filter(now::isUsable)
                .map(RolePin::releaseStep)
                .toList();
    }

    /** Returns the node that a step of a recovery releases; empty for other steps. */
    public static Optional<NodeId> releasedBy(PlanStep step) {
        return step instanceof PlanStep.Configure set && set.equals(releaseStep(set.node()))
                ? Optional.of(set.node())
                : Optional.empty();
    }

    /** Whether a step releases a pin for the rollback of a move. Undoing that rollback must not pin the node for good. */
    static boolean isRelease(PlanStep step, Plan plan) {
        return !plan.moves().isEmpty() && releasedBy(step).isPresent();
    }

    private static PlanStep releaseStep(NodeId node) {
        return new PlanStep.Configure(node, SETTING, "yes", "no", false, false);
    }
}
