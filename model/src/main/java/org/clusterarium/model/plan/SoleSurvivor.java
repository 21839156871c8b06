package org.clusterarium.model.plan;

import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Protects a replica that is the only server of its shard that answers. It may have the last copy of the shard's keys. */
public final class SoleSurvivor {
    private SoleSurvivor() {}

    /**
     * Why a step must not run: it resets such a replica, shuts it down, or moves it to another shard. Empty for a repair, which names what it gives up.
     *
     * @param now the deployment before the step
     * @param answers whether a server answers; called only for servers of that shard
     */
    public static Optional<Reason> harmedBy(
            PlanKind kind, PlanStep step, ClusterTopology now, Predicate<NodeId> answers) {
        Optional<NodeId> emptied = switch (step) {
            case PlanStep.Reset reset -> Optional.of(reset.node());
            case PlanStep.Shutdown shutdown -> Optional.of(shutdown.node());
            case PlanStep.Replicate(var node, var master)
            when now.has(Capability.SLOTS) && !now.follows(node, master) -> Optional.of(node);
            default -> Optional.empty();
        };
        return emptied.filter(node -> kind != PlanKind.FIX && is(node, now, answers))
                .map(node -> Reason.of(PlanObstacle.LAST_COPY, node));
    }

    /**
     * Returns the plan.
     *
     * @throws RefusedException if one of its steps harms such a replica
     */
    static Plan requireUnharmed(Plan plan, ClusterPicture picture) {
        for (PlanStep step : plan.steps()) {
            harmedBy(plan.kind(), step, picture.topology(), picture.facts()::containsKey)
                    .ifPresent(why -> {
                        throw new RefusedException(why);
                    });
        }
        return plan;
    }

    static boolean is(NodeId replica, ClusterTopology now, Predicate<NodeId> answers) {
        NodeId master = now.topMaster(replica);
        if (master.equals(replica)
                || now.has(Capability.SLOTS) && now.slotsOf(master).isEmpty()) {
            return false;
        }
        boolean isAlone = now.nodes().stream()
                .map(ClusterNode::id)
                .filter(other -> !other.equals(replica) && now.topMaster(other).equals(master))
                .noneMatch(answers);
        return isAlone && answers.test(replica);
    }
}
