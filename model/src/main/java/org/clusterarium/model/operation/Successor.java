package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds the node that has replaced a master since an operation was prepared. */
public final class Successor {
    private Successor() {}

    /**
     * The node itself while it is a living master; the master that it follows since it was replaced; or the one of its former replicas that is a
     * master now. That can also be a spare replica that has migrated to it. Empty if there is none, or if several claim the place, and for a node that {@link #hasGivenAllSlots has given all its slots away}.
     *
     * @param before the cluster when the operation was prepared
     */
    public static Optional<ClusterNode> of(NodeId node, ClusterTopology before, ClusterTopology now) {
        Optional<ClusterNode> itself = now.node(node);
        if (itself.filter(ClusterNode::isUsable).isPresent()) {
            return itself.filter(ClusterNode::isMaster)
                    .or(() -> itself.flatMap(one -> masterOf(one, now))
                            .filter(ClusterNode::isUsable)
                            .filter(master -> !wasAlreadyMaster(master, before)));
        }
        SlotSet owned = before.slotsOf(node);
        boolean hasKeptSlots = !now.slotsOf(node).and(owned).isEmpty();
        // a replica that has migrated can be the successor of another master
        List<ClusterNode> successors = promoted(before.replicasOf(node).stream(), now)
                .filter(heir -> !hasKeptSlots
                        || heir.slots().isEmpty()
                        || !heir.slots().and(owned).isEmpty())
                .toList();
        if (successors.isEmpty() && !hasKeptSlots) {
            successors = promoted(replicasOfLivingMasters(before, now), now)
                    .filter(heir -> !heir.slots().and(owned).isEmpty())
                    .toList();
        }
        return successors.size() == 1 ? Optional.of(successors.get(0)) : Optional.empty();
    }

    private static Stream<ClusterNode> promoted(Stream<ClusterNode> replicas, ClusterTopology now) {
        return replicas.flatMap(replica -> now.node(replica.id()).stream())
                .filter(replica -> replica.isMaster() && replica.isUsable());
    }

    /** If one of these is a master now, the cluster has first moved it to a master without replicas ({@code cluster.c}, clusterHandleSlaveMigration). */
    private static Stream<ClusterNode> replicasOfLivingMasters(ClusterTopology before, ClusterTopology now) {
        return now.masters().stream()
                .filter(ClusterNode::isUsable)
                .flatMap(master -> before.replicasOf(master.id()).stream());
    }

    /**
     * Whether a former master has become a replica of another shard's master. Servers do that when a master's last slot leaves
     * ({@code cluster-allow-replica-migration}). It then has no slots and no successor.
     */
    public static boolean hasGivenAllSlots(NodeId node, ClusterTopology before, ClusterTopology now) {
        return now.node(node)
                .filter(one -> one.isUsable() && one.isReplica())
                .flatMap(one -> masterOf(one, now))
                .filter(master -> wasAlreadyMaster(master, before))
                .isPresent();
    }

    /** Whether the node was already a master before the operation. New nodes count too, because they join as masters. */
    private static boolean wasAlreadyMaster(ClusterNode master, ClusterTopology before) {
        return before.node(master.id()).map(ClusterNode::isMaster).orElse(true);
    }

    /** Returns the master at the end of a chain of replicas. Such chains can exist briefly. */
    private static Optional<ClusterNode> masterOf(ClusterNode replica, ClusterTopology now) {
        Optional<ClusterNode> master = replica.masterId().flatMap(now::node);
        for (int i = 0;
                i < now.nodes().size() && master.isPresent() && !master.get().isMaster();
                i++) {
            master = master.get().masterId().flatMap(now::node);
        }
        return master.filter(ClusterNode::isMaster);
    }
}
