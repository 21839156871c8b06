package org.clusterarium.model.plan;

import java.util.Optional;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Lets a replica, or a master without slots, follow another master. Outside a cluster a master without replicas can do so too, even if it has keys. An old master
 * that missed a failover comes back as a master, and only this makes it a replica. Its data are saved to a file first, because the sync replaces them.
 */
public final class ReplicatePlanner {
    private ReplicatePlanner() {}

    /**
     * @param master empty for the master that needs a replica most
     * @throws RefusedException if the node owns slots or keys, or follows this master already. Also if the master is not a reachable master, or if it is empty
     *     and would replace the last copy of keys
     */
    public static Plan plan(ClusterPicture picture, NodeId node, Optional<NodeId> master) {
        ClusterNode replica = picture.member(node);
        if (!replica.isUsable()) {
            throw new RefusedException(PlanObstacle.UNREACHABLE, node);
        }
        if (replica.isMaster() && !replica.slots().isEmpty()) {
            throw new RefusedException(PlanObstacle.OWNS_SLOTS, node);
        }
        if (!picture.topology().canFollow(replica)) {
            throw new RefusedException(PlanObstacle.HAS_REPLICAS, node);
        }
        boolean hasSlots = picture.topology().has(Capability.SLOTS);
        if (hasSlots && replica.isMaster() && picture.factsOf(node).keys() > 0) {
            throw new RefusedException(PlanObstacle.HAS_KEYS, node);
        }
        NodeId followed = master.map(id -> picture.usableMaster(id).id())
                .orElseGet(() -> MasterChooser.choose(picture, replica, Optional.empty()));
        if (followed.equals(node)) {
            throw new RefusedException(PlanObstacle.FOLLOWS_ITSELF, node);
        }
        if (replica.masterId().equals(Optional.of(followed))) {
            throw new RefusedException(PlanObstacle.FOLLOWS_ALREADY, followed);
        }

        picture.requireReachableMaster(replica.address(), followed);
        PlanBuilder builder = PlanBuilder.of(PlanKind.REPLICATE, picture);
        if (!hasSlots && replica.isMaster() && !picture.factsOf(node).isEmpty()) {
            builder.add(new PlanStep.SaveData(node, node));
        }
        Plan plan = builder.add(new PlanStep.Replicate(node, followed))
                .add(new PlanStep.AwaitReplica(node, followed))
                .build();
        return SoleSurvivor.requireUnharmed(plan, picture);
    }

    /**
     * Whether a plan keeps this replica out of elections while it changes its shard.
     * It does not if the new shard has no other candidate, because the shard would stay down.
     *
     * @param before the cluster when the operation began
     */
    public static boolean blocksFailover(NodeId node, Plan plan, ClusterTopology before) {
        return before.has(Capability.BUS)
                && before.node(node)
                        .filter(one -> isCandidate(one) || plan.kind().isLayout() && before.isServing(one))
                        .isPresent()
                && plan.steps().stream()
                        .anyMatch(step -> step instanceof PlanStep.Replicate(var moved, var master)
                                && moved.equals(node)
                                && !before.topMaster(node).equals(before.topMaster(master))
                                && hasCandidate(master, step, plan, before));
    }

    /** Whether a master has a replica that can take over, or gets one before this step. */
    private static boolean hasCandidate(NodeId master, PlanStep step, Plan plan, ClusterTopology before) {
        ClusterTopology then = Projection.after(
                before, plan, plan.steps().subList(0, plan.steps().indexOf(step)));
        return then.replicasOf(master).stream().anyMatch(ReplicatePlanner::isCandidate);
    }

    private static boolean isCandidate(ClusterNode node) {
        return node.isReplica() && node.isUsable() && !node.has(NodeFlag.NOFAILOVER);
    }
}
