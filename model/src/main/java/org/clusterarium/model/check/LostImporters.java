package org.clusterarium.model.check;

import java.util.List;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;

/** Finds replaced masters whose start can lose keys, by {@link KnownDefect#SLOTS_RETAKEN}. They cannot be asked for their marks, so only the timeline can tell. */
public final class LostImporters {
    /** Covers a few polls on each side of a node's last answer. */
    private static final long NEAR_MICROS = 10_000_000;

    private LostImporters() {}

    /** The silent masters of this snapshot that have lost their slots, and may have IMPORTING marks in their nodes.conf. */
    public static List<NodeId> find(DeploymentSnapshot now, Timeline timeline) {
        return now.nodes().values().stream()
                // only labs know their processes, and Java nodes lack the defect
                .filter(last -> last.process() == ProcessState.UNKNOWN)
                .filter(last -> !last.reachable() && isReplaced(last.id(), now))
                .filter(last -> ReportedVersion.named(last.version())
                        .filter(KnownDefect.SLOTS_RETAKEN::affects)
                        .isPresent())
                .filter(last -> wasImporting(
                        last.id(),
                        timeline.snapshots(
                                last.asOfMicros() - NEAR_MICROS,
                                Math.min(last.asOfMicros() + NEAR_MICROS, now.timeMicros() + 1))))
                .map(NodeStatus::id)
                .toList();
    }

    private static boolean isReplaced(NodeId id, DeploymentSnapshot now) {
        return now.topology()
                .node(id)
                .filter(node -> node.has(NodeFlag.FAIL)
                        && node.slots().minus(now.orphanedSlots(node)).isEmpty())
                .isPresent();
    }

    private static boolean wasImporting(NodeId id, List<DeploymentSnapshot> polls) {
        List<ClusterTopology> asOwner = polls.stream()
                .map(DeploymentSnapshot::topology)
                .filter(then -> !then.slotsOf(id).isEmpty())
                .toList();
        // a fast move opens and closes its slots between two polls, so new slots count as well
        return asOwner.stream()
                .anyMatch(then -> isMarkedAsTarget(id, then)
                        || then.slotsOf(id).size() > asOwner.get(0).slotsOf(id).size());
    }

    private static boolean isMarkedAsTarget(NodeId id, ClusterTopology then) {
        return then.masters().stream()
                .anyMatch(master -> master.openSlots().stream()
                        .anyMatch(open -> id.equals(
                                open.direction() == ClusterNode.OpenSlot.Direction.IMPORTING
                                        ? master.id()
                                        : open.peer())));
    }
}
