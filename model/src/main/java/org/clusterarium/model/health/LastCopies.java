package org.clusterarium.model.health;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyLoss;
import org.clusterarium.model.trace.Timeline;

/** Finds servers that may still have the keys which their shard has lost in a failover or a restart. Only the timeline knows that of a server that is silent now. */
final class LastCopies {

    /** A replica can report its old link as up for a moment after its master has changed. */
    private static final long STALE_LINK_MICROS = 3_000_000;

    private LastCopies() {}

    static List<Finding> find(DeploymentSnapshot now, Timeline timeline) {
        // this spares a healthy deployment the search through its events
        if (now.topology().nodes().stream().noneMatch(node -> isApart(node, now))) {
            return List.of();
        }
        return timeline.events(0, now.timeMicros() + 1).stream()
                .flatMap(event -> KeyLoss.after(event, timeline).stream())
                .flatMap(loss -> holders(loss, now, timeline))
                .distinct()
                .toList();
    }

    /** Whether a node has keys that it neither serves nor gets from a master. */
    private static boolean isApart(ClusterNode node, DeploymentSnapshot now) {
        NodeStatus status = now.nodes().get(node.id());
        boolean isInUse = node.isReplica()
                ? isLinked(node.id(), now)
                : now.answers(node.id()) && isOnlyMasterOfItsKeys(node, now);
        return status != null && status.keys() > 0 && !isInUse;
    }

    private static boolean isOnlyMasterOfItsKeys(ClusterNode master, DeploymentSnapshot now) {
        ClusterTopology topology = now.topology();
        boolean mayHaveRival = !topology.has(Capability.SHARDS)
                && now.sentinels().isEmpty()
                && topology.masters().size() > 1;
        return topology.isServing(master) && !mayHaveRival && !now.sentinels().haveReplaced(master);
    }

    private static Stream<Finding> holders(KeyLoss loss, DeploymentSnapshot now, Timeline timeline) {
        // the master may have been replaced again
        NodeId master = now.topology()
                .node(loss.master())
                .flatMap(ClusterNode::masterId)
                .orElse(loss.master());
        Stream<NodeId> replicas =
                timeline.snapshotAt(loss.timeMicros() - 1).topology().replicasOf(loss.former()).stream()
                        .map(ClusterNode::id);
        return Stream.concat(Stream.of(loss.former()), replicas)
                .filter(node -> !node.equals(loss.master()) && !node.equals(master))
                .filter(node -> now.topology()
                        .node(node)
                        .filter(known -> isApart(known, now))
                        .isPresent())
                .filter(node -> timeline.snapshots(loss.timeMicros() + STALE_LINK_MICROS, now.timeMicros() + 1).stream()
                        .noneMatch(then -> isLinked(node, then)))
                .flatMap(node -> Stream.ofNullable(now.nodes().get(node)))
                .filter(status -> KeyLoss.isFewer(loss.keys(), status.keys()))
                .map(status -> new ReplicationFinding.LastCopy(status.id(), status.keys(), master));
    }

    /** Whether a node answers as a replica that is in sync. Sentinels list an old master as a replica before it is one, so its own view decides. */
    private static boolean isLinked(NodeId node, DeploymentSnapshot then) {
        NodeStatus status = then.nodes().get(node);
        return status != null
                && status.reachable()
                && status.masterLinkUp()
                && then.views()
                        .getOrDefault(node, then.topology())
                        .node(node)
                        .filter(ClusterNode::isReplica)
                        .isPresent();
    }
}
