package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.check.ReplicaRank;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** Plans the promotion of a replica: coordinated if the master is up, forced with the votes of the other masters if it is down. */
public final class FailoverPlanner {
    private FailoverPlanner() {}

    /** @throws RefusedException if no replica can take over, or only without a majority and that is not allowed */
    public static Plan plan(ClusterPicture picture, FailoverRequest request) {
        ClusterNode master = picture.member(request.master());
        if (!master.isMaster()) {
            throw request.replica()
                    .map(replica -> new RefusedException(PlanObstacle.FOLLOWS_A_REPLICA, replica, master.id()))
                    .orElseGet(() -> new RefusedException(PlanObstacle.NOT_A_MASTER, master.id()));
        }
        Optional<SentinelFailover> watched = SentinelFailover.of(picture, master);
        if (watched.isPresent() && picture.isDown(master)) {
            request.replica()
                    .map(id -> chosen(picture, master, id))
                    .or(() -> mostAdvanced(picture, master, candidate -> true))
                    .ifPresent(heir -> watched.get().requireKnown(heir.id()));
        }
        requireNoticed(picture, master);
        ClusterNode replica = request.replica()
                .map(id -> chosen(picture, master, id))
                .or(() -> best(picture, master, candidate -> true))
                .orElseThrow(() -> new RefusedException(PlanObstacle.NO_HEIR, master.id()));
        PlanBuilder plan = PlanBuilder.of(PlanKind.FAILOVER, picture);
        FailoverMode mode = mode(picture, master, request.allowTakeover());

        List<PlanStep> steps = watched.isPresent() && request.replica().isEmpty()
                ? watched.get().promoteAny(replica.id(), mode)
                : promote(picture, replica.id(), master, mode);
        steps.forEach(plan::add);
        plan.awaitAgreement(picture.topology().nodes().size());
        if (watched.isEmpty() && mode == FailoverMode.ORDERLY) {
            // a master that cannot log in at its successor would leave the shard without a replica
            plan.add(new PlanStep.AwaitReplica(master.id(), replica.id()));
        }
        return plan.build();
    }

    /** Between the death of a master and the node timeout, its replicas only seem unfit. */
    private static void requireNoticed(ClusterPicture picture, ClusterNode master) {
        if (picture.topology().has(Capability.BUS)
                && !picture.isDown(master)
                && !isReachable(picture, master)
                && best(picture, master, any -> true).isEmpty()
                && bestAfterLoss(picture, master).isPresent()) {
            throw new RefusedException(PlanObstacle.NOT_FAILED_YET, master.id());
        }
    }

    /** Returns the best replica of a cluster master that is lost, even if no node has flagged it yet. */
    static Optional<ClusterNode> bestAfterLoss(ClusterPicture picture, ClusterNode lost) {
        return mostAdvanced(picture, lost.with(NodeFlag.PFAIL, true), any -> true);
    }

    /** Returns the steps that promote a replica. If Sentinels monitor the master, they perform the failover. */
    static List<PlanStep> promote(ClusterPicture picture, NodeId replica, ClusterNode master, FailoverMode mode) {
        return SentinelFailover.of(picture, master)
                .map(watched -> watched.promote(replica, mode))
                .orElseGet(() -> List.of(new PlanStep.Failover(replica, master.id(), mode)));
    }

    /**
     * Returns the best replica to promote: the first by {@link ReplicaRank}. Replicas without a link to a running master are excluded. Replicas flagged
     * nofailover, or with the priority 0, can be promoted manually, but others are preferred. One with the keys of another shard comes last.
     */
    static Optional<ClusterNode> best(ClusterPicture picture, ClusterNode master, Predicate<ClusterNode> filter) {
        Optional<SentinelFailover> watched = SentinelFailover.of(picture, master);
        if (watched.isPresent()) {
            return watched.get().successor(picture, filter);
        }
        return mostAdvanced(picture, master, filter);
    }

    private static Optional<ClusterNode> mostAdvanced(
            ClusterPicture picture, ClusterNode master, Predicate<ClusterNode> filter) {
        return picture.topology().heirsOf(master.id()).stream()
                .filter(replica -> isReachable(picture, replica))
                .filter(replica ->
                        !master.isUsable() || picture.factsOf(replica.id()).masterLinkUp())
                .filter(filter)
                .max(Comparator.comparing((ClusterNode replica) -> !picture.hasOtherShard(replica.id()))
                        .thenComparing(replica -> isWelcome(picture, replica))
                        .thenComparing(
                                ClusterNode::id,
                                ReplicaRank.bestFirst(master, picture.facts()).reversed()));
    }

    /** A cluster ignores {@code replica-priority}. Without Sentinels nothing reads it, but 0 still says that the operator wants another master. */
    static boolean isWelcome(ClusterPicture picture, ClusterNode replica) {
        return picture.topology().has(Capability.BUS)
                ? !replica.has(NodeFlag.NOFAILOVER)
                : picture.watching().priorityOf(replica.id()) > 0;
    }

    private static ClusterNode chosen(ClusterPicture picture, ClusterNode master, NodeId id) {
        ClusterNode replica = picture.member(id);
        // Sentinels know only the direct replicas
        boolean isCandidate = picture.topology().follows(id, master.id())
                || picture.topology().isHeir(id, master.id())
                        && SentinelFailover.of(picture, master).isEmpty();
        if (!isCandidate) {
            throw new RefusedException(PlanObstacle.NOT_ITS_REPLICA, master.id(), id);
        }
        if (!isReachable(picture, replica)) {
            throw new RefusedException(PlanObstacle.UNREACHABLE, id);
        }
        if (!picture.isDown(master) && !picture.factsOf(id).masterLinkUp()) {
            throw new RefusedException(PlanObstacle.LINK_DOWN, id);
        }
        return replica;
    }

    /** Whether a replica is neither flagged nor silent. One that has just died has no flag yet. A picture without any facts says nothing about silence. */
    private static boolean isReachable(ClusterPicture picture, ClusterNode replica) {
        return replica.isUsable()
                && (picture.facts().isEmpty() || picture.facts().containsKey(replica.id()));
    }

    private static FailoverMode mode(ClusterPicture picture, ClusterNode master, boolean allowTakeover) {
        if (!picture.isDown(master)) {
            // replicas notice a hanging master only after repl-timeout, which is a minute by default
            boolean isForced = allowTakeover
                    && !picture.topology().has(Capability.BUS)
                    && !picture.facts().isEmpty()
                    && !picture.facts().containsKey(master.id());
            return isForced ? FailoverMode.TAKEOVER : FailoverMode.ORDERLY;
        }
        if (!picture.topology().has(Capability.BUS)) {
            // no other master could vote
            return FailoverMode.TAKEOVER;
        }
        if (hasMajority(picture.topology(), voter -> true)) {
            return FailoverMode.FORCE;
        }
        if (!allowTakeover) {
            Voters voters = Voters.of(picture.topology(), ClusterNode::isUsable);
            throw new RefusedException(PlanObstacle.NO_MAJORITY, (long) voters.living(), voters.all());
        }
        return FailoverMode.TAKEOVER;
    }

    /** Whether the usable masters that match {@code votes} form a majority that can promote a replica. */
    static boolean hasMajority(ClusterTopology topology, Predicate<ClusterNode> votes) {
        return Voters.of(topology, voter -> voter.isUsable() && votes.test(voter))
                .hasMajority();
    }

    /**
     * Plans the way back to a former master that has {@link AddressId#renamed another address} now.
     *
     * @param before the servers before the failover
     * @return empty if no master has become a replica under another address
     */
    public static Optional<Plan> backToRenamed(ClusterPicture picture, ClusterTopology before) {
        return before.masters().stream()
                .flatMap(former -> AddressId.renamed(former, before, picture.topology()).stream())
                .findFirst()
                .flatMap(former -> former.masterId()
                        .map(master -> plan(picture, new FailoverRequest(master, Optional.of(former.id()), false))));
    }

    /**
     * A request to fail over a master.
     *
     * @param replica empty for the one that has received most of the master's data
     * @param allowTakeover whether a replica may promote itself without votes if no majority of masters is left. That is the only recovery then, but wrong if the
     *     majority is alive across a network partition. Outside a cluster: whether a master that does not answer may be replaced before it counts as down
     */
    public record FailoverRequest(NodeId master, Optional<NodeId> replica, boolean allowTakeover) {}
}
