package org.clusterarium.model.plan;

import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Protects a replica that may have the last copy of its shard's keys: all other servers of the shard are silent, or have lost their keys. */
public final class SoleSurvivor {
    private SoleSurvivor() {}

    /**
     * Why a step must not run: it resets such a replica, shuts it down, or moves it to another shard. Empty for a repair, which names what it gives up.
     *
     * @param now the deployment before the step
     * @param keys how many keys a server has: empty if it is silent, and 0 if that is unknown; called only for servers of that shard
     */
    public static Optional<Reason> harmedBy(
            PlanKind kind, PlanStep step, ClusterTopology now, Function<NodeId, Optional<Long>> keys) {
        Optional<NodeId> emptied = switch (step) {
            case PlanStep.Reset reset -> Optional.of(reset.node());
            case PlanStep.Shutdown shutdown -> Optional.of(shutdown.node());
            case PlanStep.Replicate(var node, var master)
            when now.has(Capability.SLOTS) && !now.follows(node, master) -> Optional.of(node);
            default -> Optional.empty();
        };
        return emptied.filter(node -> kind != PlanKind.FIX && is(node, now, keys))
                .map(node -> Reason.of(PlanObstacle.LAST_COPY, node));
    }

    /**
     * Returns the plan.
     *
     * @throws RefusedException if one of its steps harms such a replica
     */
    static Plan requireUnharmed(Plan plan, ClusterPicture picture) {
        for (PlanStep step : plan.steps()) {
            harmedBy(plan.kind(), step, picture.topology(), keysIn(picture)).ifPresent(why -> {
                throw new RefusedException(why);
            });
        }
        return plan;
    }

    static boolean is(NodeId replica, ClusterPicture picture) {
        return is(replica, picture.topology(), keysIn(picture));
    }

    private static Function<NodeId, Optional<Long>> keysIn(ClusterPicture picture) {
        return node -> Optional.ofNullable(picture.facts().get(node)).map(ServerState::keys);
    }

    private static boolean is(NodeId replica, ClusterTopology now, Function<NodeId, Optional<Long>> keys) {
        NodeId master = now.topMaster(replica);
        if (master.equals(replica)
                || now.has(Capability.SLOTS) && now.slotsOf(master).isEmpty()) {
            return false;
        }
        Optional<Long> own = keys.apply(replica);
        return own.isPresent()
                && now.nodes().stream()
                        .map(ClusterNode::id)
                        .filter(other ->
                                !other.equals(replica) && now.topMaster(other).equals(master))
                        .flatMap(other -> keys.apply(other).stream())
                        .noneMatch(theirs -> theirs > 0 || own.get() == 0);
    }
}
