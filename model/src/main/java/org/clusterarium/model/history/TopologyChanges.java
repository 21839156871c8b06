package org.clusterarium.model.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/** Compares two recorded states of a deployment. They can be seconds apart, or a whole night in which nothing was recorded. */
final class TopologyChanges {
    private final ClusterTopology before;
    private final ClusterTopology now;

    private TopologyChanges(ClusterTopology before, ClusterTopology now) {
        this.before = before;
        this.now = now;
    }

    /** What has changed; nothing if one of the states has no node. */
    static List<Change> between(ClusterTopology before, long fromMicros, ClusterTopology now, long toMicros) {
        List<Change> changes = new ArrayList<>();
        if (before.nodes().isEmpty() || now.nodes().isEmpty()) {
            return changes;
        }
        TopologyChanges both = new TopologyChanges(before, now);
        Map<NodeId, NodeId> renames = AddressId.renames(before, now);
        SlotSet moved = SlotSet.EMPTY;
        for (ClusterNode node : now.nodes()) {
            Optional<ClusterNode> former = both.formerMasterOf(node);
            former.ifPresent(master -> changes.add(
                    new Change.MasterReplaced(fromMicros, toMicros, node.lastingAddress(), master.lastingAddress())));
            if (before.node(node.id()).isEmpty() && !renames.containsValue(node.id())) {
                changes.add(new Change.NodeAdded(fromMicros, toMicros, node.lastingAddress()));
            }
            both.moveOf(node, fromMicros, toMicros).ifPresent(changes::add);
            SlotSet had = before.slotsOf(former.map(ClusterNode::id).orElse(node.id()));
            moved = moved.plus(node.slots().minus(had).and(before.assignedSlots()));
        }
        // report removals only in a cluster: elsewhere, a server that is merely down is missing too
        before.nodes().stream()
                .filter(node -> now.has(Capability.BUS) && now.node(node.id()).isEmpty())
                .forEach(node -> changes.add(new Change.NodeRemoved(fromMicros, toMicros, node.lastingAddress())));
        if (!moved.isEmpty()) {
            changes.add(new Change.SlotsMoved(fromMicros, toMicros, moved));
        }
        return changes;
    }

    /**
     * What the servers' own replies show to have changed: who has stopped answering or answers again, and which shard has lost nearly all its keys.
     */
    static List<Change> ofServers(DeploymentSnapshot before, DeploymentSnapshot now) {
        List<Change> changes = new ArrayList<>();
        List<NodeAddress> silent = answeringOnlyIn(before, now);
        if (!silent.isEmpty()) {
            changes.add(new Change.NodesSilent(before.timeMicros(), now.timeMicros(), silent));
        }
        List<NodeAddress> returned = answeringOnlyIn(now, before);
        if (!returned.isEmpty()) {
            changes.add(new Change.NodesReturned(before.timeMicros(), now.timeMicros(), returned));
        }
        List<NodeAddress> missing = missingIn(now, before);
        if (!missing.isEmpty()) {
            changes.add(new Change.NodesMissing(before.timeMicros(), now.timeMicros(), missing));
        }
        TopologyChanges both = new TopologyChanges(before.topology(), now.topology());
        for (ClusterNode master : now.topology().masters()) {
            NodeId formerId = both.formerMasterOf(master)
                    .filter(old -> !isStillMaster(old.address(), now))
                    .orElse(master)
                    .id();
            NodeStatus former = before.nodes().get(formerId);
            NodeStatus status = now.nodes().get(master.id());
            if (former != null
                    && status != null
                    && status.hasLostKeysOf(former.keys())
                    && hasShard(master, before.topology().slotsOf(formerId), now)
                    && !isReplaced(master, status.keys(), now)) {
                changes.add(new Change.ShardEmptied(
                        before.timeMicros(), now.timeMicros(), master.lastingAddress(), former.keys(), status.keys()));
            }
        }
        return changes;
    }

    /** The servers and Sentinels that both states know, and that answer only in the first. */
    private static List<NodeAddress> answeringOnlyIn(DeploymentSnapshot one, DeploymentSnapshot other) {
        Stream<NodeAddress> servers = one.topology().nodes().stream()
                .filter(node ->
                        other.nodes().containsKey(node.id()) && !other.answers(node.id()) && one.answers(node.id()))
                .map(ClusterNode::address);
        Stream<NodeAddress> sentinels = answeringSentinels(one)
                .filter(address -> other.sentinels().all().stream()
                        .anyMatch(known -> known.address().equals(address) && !known.answers()));
        return Stream.concat(servers, sentinels).toList();
    }

    /** Those that answered before and are unknown now. Outside a cluster, a master forgets a dead replica, so a new start of this program cannot find it. */
    private static List<NodeAddress> missingIn(DeploymentSnapshot now, DeploymentSnapshot before) {
        // living replicas are found only through their master
        if (before.topology().has(Capability.BUS)
                || now.topology().masters().stream().noneMatch(master -> now.answers(master.id()))) {
            return List.of();
        }
        Stream<NodeAddress> servers = before.topology().nodes().stream()
                .filter(node -> before.answers(node.id())
                        && now.topology().node(node.id()).isEmpty())
                .filter(node -> AddressId.renamed(node, before.topology(), now.topology())
                        .isEmpty())
                .map(ClusterNode::address);
        // without any Sentinel, the search for them may not be over
        Stream<NodeAddress> sentinels = answeringSentinels(before)
                .filter(address -> !now.sentinels().isEmpty()
                        && !now.sentinels().addresses().containsValue(address));
        return Stream.concat(servers, sentinels).toList();
    }

    private static Stream<NodeAddress> answeringSentinels(DeploymentSnapshot state) {
        return state.sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .map(SentinelReports.SentinelReport::address);
    }

    /** Whether a master that came back empty has a successor with the keys. */
    private static boolean isReplaced(ClusterNode master, long keysLeft, DeploymentSnapshot now) {
        return now.sentinels().haveReplaced(master)
                || !now.topology().has(Capability.SHARDS)
                        && now.topology().masters().stream()
                                .map(other -> now.nodes().get(other.id()))
                                .anyMatch(status -> status != null && status.reachable() && status.keys() > keysLeft);
    }

    /**
     * Whether a server outside a cluster has kept its place, although one of its replicas has become a master. It has while it answers as a master, or while
     * Sentinels name it.
     */
    static boolean isStillMaster(NodeAddress server, DeploymentSnapshot now) {
        return !now.topology().has(Capability.SLOTS)
                && now.topology().masters().stream()
                        .filter(master -> master.address().equals(server))
                        .anyMatch(master -> now.answers(master.id())
                                || now.sentinels().nameOf(server).isPresent());
    }

    /** Whether a master still has all slots that it had. Keys that have left with their slots are not lost. */
    private static boolean hasShard(ClusterNode master, SlotSet formerSlots, DeploymentSnapshot now) {
        return !now.topology().has(Capability.SLOTS)
                || !master.slots().isEmpty()
                        && formerSlots.minus(master.slots()).isEmpty();
    }

    /** The move of a replica to another shard. One that follows the successor of its master has not moved. */
    private Optional<Change> moveOf(ClusterNode node, long fromMicros, long toMicros) {
        Optional<ClusterNode> master = node.masterId().flatMap(now::node);
        return before.node(node.id())
                .flatMap(ClusterNode::masterId)
                .flatMap(now::node)
                .filter(former -> !former.slots().isEmpty())
                .flatMap(former -> master.filter(
                                other -> !other.equals(former) && !other.slots().isEmpty())
                        .map(other -> new Change.ReplicaMoved(
                                fromMicros,
                                toMicros,
                                node.lastingAddress(),
                                other.lastingAddress(),
                                former.lastingAddress())));
    }

    /** The master whose place a node has taken. A replica that was only detached from its master has taken none. */
    private Optional<ClusterNode> formerMasterOf(ClusterNode node) {
        return before.node(node.id())
                .filter(any -> node.isMaster())
                .flatMap(ClusterNode::masterId)
                .flatMap(before::node)
                .filter(former -> !now.has(Capability.SLOTS)
                        || !former.slots().and(node.slots()).isEmpty());
    }
}
