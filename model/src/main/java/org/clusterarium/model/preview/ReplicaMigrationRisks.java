package org.clusterarium.model.preview;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** The roles that a cluster changes by itself when a master loses its last slot, or has slots but no replica. */
record ReplicaMigrationRisks(ClusterPicture picture, ClusterTopology after) {
    List<Risk> of(Plan plan) {
        Stream<Risk> drained = plan.moves().stream()
                .map(SlotMove::source)
                .distinct()
                .filter(source -> plan.drains(source, picture.topology())
                        && after.slotsOf(source).isEmpty())
                .flatMap(source -> looksLikeFailover(source, plan)
                        ? Stream.of(new Risk.OnlySlotLeaves(source))
                        : ofDrained(source));
        Stream<NodeId> filled = plan.moves().stream().map(SlotMove::target).filter(this::attractsSpareReplica);
        Stream<Risk> attracting =
                Stream.concat(filled, orphansBesideNewSpare(plan)).distinct().map(Risk.SpareMigrates::new);
        return Stream.concat(drained, attracting).toList();
    }

    /** The masters with slots but no replica, if the plan gives another master a second replica. The new one may be the one that moves. */
    private Stream<NodeId> orphansBesideNewSpare(Plan plan) {
        boolean addsSpare = (plan.kind() == PlanKind.ADD_NODE || plan.kind() == PlanKind.REPLICATE)
                && plan.steps().stream()
                        .anyMatch(step -> step instanceof PlanStep.Replicate replicate
                                && liveReplicas(replicate.master(), after).count() > 1);
        return after.masters().stream()
                .filter(master ->
                        addsSpare && master.isUsable() && !master.slots().isEmpty() && after.has(Capability.BUS))
                .map(ClusterNode::id)
                .filter(master -> liveReplicas(master, after).findAny().isEmpty());
    }

    private Stream<Risk> ofDrained(NodeId master) {
        boolean isPinned =
                canPin(master) && liveReplicas(master, picture.topology()).allMatch(this::canPin);
        Stream<Risk> silent = picture.topology().replicasOf(master).stream()
                .filter(replica -> !replica.isUsable())
                .map(replica -> new Risk.SilentReplicaFollows(replica.id()));
        return Stream.concat(Stream.of(isPinned ? new Risk.Emptied(master) : new Risk.EmptiedUnpinned(master)), silent);
    }

    /** Redis takes it for a failover if an empty master claims all slots of a shard at once: findings/drained-shard-follows-a-new-master-despite-the-setting.sh. */
    private boolean looksLikeFailover(NodeId master, Plan plan) {
        ClusterTopology before = picture.topology();
        return before.slotsOf(master).size() == 1
                && plan.moves().stream()
                        .anyMatch(move -> move.source().equals(master)
                                && before.slotsOf(move.target()).isEmpty());
    }

    /** Whether a move can set {@code cluster-allow-replica-migration} on a node. */
    private boolean canPin(NodeId node) {
        ServerState server = picture.factsOf(node);
        return server.config() == ServerState.ConfigAccess.NOT_FORBIDDEN
                && server.has(Ability.OPTIONAL_REPLICA_MIGRATION);
    }

    /** A master becomes a target of replica migration with its first slot ({@code cluster.c}, clusterNodeSetSlotBit). */
    private boolean attractsSpareReplica(NodeId master) {
        return picture.topology().slotsOf(master).isEmpty()
                && liveReplicas(master, after).findAny().isEmpty()
                && after.masters().stream()
                        .anyMatch(other -> liveReplicas(other.id(), after).count() > 1);
    }

    private static Stream<NodeId> liveReplicas(NodeId master, ClusterTopology topology) {
        return topology.replicasOf(master).stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::id);
    }
}
