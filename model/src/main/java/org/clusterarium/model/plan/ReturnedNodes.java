package org.clusterarium.model.plan;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds the steps of a repair that count on a lost node, although that node answers again. Other nodes can flag it FAIL for many seconds after its return. */
final class ReturnedNodes {
    private ReturnedNodes() {}

    /**
     * Returns why a step of a repair must not run any more; empty if it can.
     *
     * @param then the cluster when the step's turn comes
     */
    static Optional<Reason> violation(PlanStep step, Plan plan, ClusterTopology then, Predicate<NodeId> answers) {
        return presumedLost(step, plan, then)
                .filter(answers)
                .findFirst()
                .map(node -> Reason.of(PlanObstacle.LOST_NODE_ANSWERS, node));
    }

    private static Stream<NodeId> presumedLost(PlanStep step, Plan plan, ClusterTopology then) {
        return switch (step) {
            // the old owner and its replicas delete their keys when they hear of the claim
            case PlanStep.ClaimSlots claim ->
                then.owners().stream()
                        .filter(owner -> !owner.id().equals(claim.node())
                                && !owner.slots().and(claim.slots()).isEmpty())
                        .flatMap(owner -> Stream.concat(Stream.of(owner), then.replicasOf(owner.id()).stream()))
                        .map(ClusterNode::id);
            case PlanStep.Failover failover
            when failover.mode() != FailoverMode.ORDERLY -> Stream.of(failover.master());
            case PlanStep.CloseSlots close -> ignoredImporters(close.slots(), plan, then);
            case PlanStep.MoveSlots moved -> ignoredImporters(moved.move().slots(), plan, then);
            default -> Stream.empty();
        };
    }

    /** The masters that still have these slots open after the plan. A repair closes a slot on every master that it could ask. */
    private static Stream<NodeId> ignoredImporters(SlotSet slots, Plan plan, ClusterTopology then) {
        return Projection.after(then, plan).masters().stream()
                .filter(master -> !master.markedSlots().and(slots).isEmpty())
                .map(ClusterNode::id);
    }
}
