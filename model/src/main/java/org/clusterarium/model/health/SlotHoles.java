package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Timeline;

/**
 * Tells slots without an owner from slots that changed hands between two answers. While slots move, an early answer of the target and a late one of the source both
 * deny owning them, although one of them did at every moment.
 */
final class SlotHoles {
    /** The view of a node can be this much older than its last answer. */
    private static final long VIEW_AGE_MICROS = 3_000_000;

    private SlotHoles() {}

    /**
     * Returns the unclaimed slots that really have no owner: a single view shows them without one, or no node has claimed them in two rounds of answers.
     *
     * @param surveyed the views on which the finding rests; they may come from a survey, and be newer than the snapshot
     */
    static SlotSet confirmed(SlotSet unclaimed, List<NodeView> surveyed, DeploymentSnapshot now, Timeline timeline) {
        if (now.views().isEmpty()) {
            return unclaimed;
        }
        SlotSet certain = SlotSet.EMPTY;
        List<NodeView> views = new ArrayList<>(surveyed);
        now.views().forEach((observer, view) -> views.add(new NodeView(observer, view)));
        for (NodeView view : views) {
            // Use only the views of slot owners, if there are any. A node that has just joined knows no slots yet.
            boolean ownsSlots = !now.topology().slotsOf(view.observer()).isEmpty();
            if (ownsSlots || now.topology().assignedSlots().isEmpty()) {
                certain = certain.plus(unclaimed.minus(view.topology().assignedSlots()));
            }
        }
        long oldestAnswer = now.nodes().values().stream()
                .filter(NodeStatus::reachable)
                .mapToLong(NodeStatus::asOfMicros)
                .min()
                .orElse(now.timeMicros());
        DeploymentSnapshot earlier = timeline.snapshotAt(oldestAnswer - VIEW_AGE_MICROS);
        // slots that move back and forth can be missed in both rounds, but each such move raises an epoch
        SlotSet twiceUnclaimed =
                earlier.topology().nodes().isEmpty() || ownEpochs(now).equals(ownEpochs(earlier))
                        ? unclaimed.minus(claimedInOwnViews(now)).minus(claimedInOwnViews(earlier))
                        : SlotSet.EMPTY;
        return certain.plus(unclaimed.minus(now.topology().assignedSlots())).plus(twiceUnclaimed);
    }

    /** The configEpoch that each master reports for itself. */
    private static Map<NodeId, Long> ownEpochs(DeploymentSnapshot snapshot) {
        return snapshot.topology().masters().stream()
                .map(master -> snapshot.ownRecord(master.id()).orElse(master))
                .collect(Collectors.toMap(ClusterNode::id, ClusterNode::configEpoch));
    }

    private static SlotSet claimedInOwnViews(DeploymentSnapshot snapshot) {
        return SlotSet.union(snapshot.topology().nodes().stream()
                .map(node -> snapshot.views()
                        .getOrDefault(node.id(), snapshot.topology())
                        .slotsOf(node.id())));
    }
}
