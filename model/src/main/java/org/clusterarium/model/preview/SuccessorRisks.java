package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** What can go wrong between a replica and the master that it replaces. */
record SuccessorRisks(ClusterPicture picture, NodeId master, NodeId replica) {
    List<Risk> assess(FailoverMode mode) {
        ReplicaLogin successor = picture.factsOf(replica).replicaLogin();
        Stream<Risk> lockedOut = Stream.concat(
                        Stream.of(master),
                        picture.topology().heirsOf(master).stream().map(ClusterNode::id))
                .filter(node -> !node.equals(replica)
                        && picture.factsOf(node).replicaLogin().isRefusedBy(successor))
                .map(node -> new Risk.FollowerLockedOut(node, replica));
        return Stream.of(lockedOut, ofSilentMaster(mode).stream(), ofPromotedByHand())
                .flatMap(risks -> risks)
                .toList();
    }

    /** Sentinels still take a replica that someone has promoted for a replica, and let it follow the new master. */
    private Stream<Risk> ofPromotedByHand() {
        boolean isWatched = picture.topology()
                .node(master)
                .filter(ClusterNode::isMaster)
                .flatMap(node -> picture.watching().reports().nameOf(node.address()))
                .isPresent();
        return picture.topology().masters().stream()
                .map(ClusterNode::id)
                .filter(other -> isWatched && picture.factsOf(other).hasOutgrown(picture.factsOf(master)))
                .map(other -> new Risk.OwnWritesDropped(other, replica));
    }

    /** What the replica may lack if its master does not answer. */
    private List<Risk> ofSilentMaster(FailoverMode mode) {
        List<Risk> risks = new ArrayList<>();
        if (!picture.topology().isHeir(replica, master)
                || !picture.facts().containsKey(replica)
                || picture.facts().containsKey(master)) {
            return risks;
        }
        if (mode == FailoverMode.ORDERLY) {
            risks.add(new Risk.NoHandover(master, replica));
        }
        if (picture.factsOf(replica).hasNoData()) {
            risks.add(new Risk.EmptySuccessor(replica, master));
        } else if (mayBeForeign()) {
            risks.add(new Risk.ForeignSuccessor(replica, master));
        }
        if (!picture.topology().follows(replica, master)) {
            long seconds = picture.factsOf(replica).syncStatistics().linkDownSeconds();
            risks.add(new Risk.CutOffSuccessor(replica, master, seconds));
        }
        earlierSuccessors().forEach(other -> risks.add(new Risk.EarlierSuccessor(other, replica)));
        newerReplica().ifPresent(newer -> risks.add(new Risk.StaleSuccessor(replica, newer, lead(newer))));
        return risks;
    }

    /** Of two replicas with different histories, one has never synced. This program gives such a replica the flag nofailover. */
    private boolean mayBeForeign() {
        return picture.hasOtherShard(replica)
                || picture.topology().heirsOf(master).stream()
                        .anyMatch(other -> hasOtherHistory(other.id())
                                && !other.has(NodeFlag.NOFAILOVER)
                                && !picture.hasOtherShard(other.id()));
    }

    /** The servers outside a cluster that have already taken over from the silent master. They stay masters. */
    private Stream<NodeId> earlierSuccessors() {
        return picture.topology().masters().stream()
                .map(ClusterNode::id)
                .filter(other -> !picture.topology().has(Capability.BUS)
                        && picture.factsOf(replica).isLeftBehindBy(picture.factsOf(other)));
    }

    private Optional<NodeId> newerReplica() {
        return picture.topology().heirsOf(master).stream()
                .map(ClusterNode::id)
                .filter(other -> lead(other) > 0 && !hasOtherHistory(other))
                .max(Comparator.comparingLong(this::lead));
    }

    /** Whether both cluster replicas have received writes, but from different masters. Their offsets then cannot be compared. */
    private boolean hasOtherHistory(NodeId other) {
        ServerState own = picture.factsOf(replica);
        ServerState theirs = picture.factsOf(other);
        return picture.topology().has(Capability.BUS)
                && Stream.of(own, theirs)
                        .allMatch(one -> one.replicationOffset() > 1
                                && !one.replicationIds().isEmpty())
                && Collections.disjoint(own.replicationIds(), theirs.replicationIds());
    }

    private long lead(NodeId other) {
        return picture.factsOf(other).replicationOffset()
                - picture.factsOf(replica).replicationOffset();
    }
}
