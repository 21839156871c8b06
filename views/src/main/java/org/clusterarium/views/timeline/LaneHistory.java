package org.clusterarium.views.timeline;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.trace.Timeline;

/** The state changes of every node over a whole timeline. Reads each snapshot once and stores only the changes. */
final class LaneHistory {
    private final Timeline timeline;
    private final LongFunction<ShardNumbering> shards;
    private final Map<NodeId, TreeMap<Long, LaneState>> changes = new LinkedHashMap<>();
    private final Map<NodeId, NodeAddress> removed = new TreeMap<>();
    private DeploymentSnapshot previousSnapshot = DeploymentSnapshot.EMPTY;
    private long nextUnreadMicros = Long.MIN_VALUE;
    private long revision = -1;

    /** @param shards the numbering in force at a moment */
    LaneHistory(Timeline timeline, LongFunction<ShardNumbering> shards) {
        this.timeline = timeline;
        this.shards = shards;
    }

    Timeline timeline() {
        return timeline;
    }

    /** Changes of every node so far, by the time of the first snapshot that shows them; nodes in order of appearance. */
    Map<NodeId, TreeMap<Long, LaneState>> changes() {
        if (timeline.revision() != revision) {
            revision = timeline.revision();
            timeline.snapshots(nextUnreadMicros, Long.MAX_VALUE).forEach(this::read);
        }
        return changes;
    }

    /** The last addresses of the nodes that are no longer members. */
    Map<NodeId, NodeAddress> removed() {
        return removed;
    }

    private void read(DeploymentSnapshot snapshot) {
        ShardNumbering numbers = shards.apply(snapshot.timeMicros());
        Map<NodeId, ClusterNode> members = snapshot.topology().byId();
        previousSnapshot.topology().nodes().stream()
                .filter(node -> !members.containsKey(node.id()))
                .forEach(node -> {
                    removed.put(node.id(), node.address());
                    changes.computeIfAbsent(node.id(), id -> new TreeMap<>())
                            .put(snapshot.timeMicros(), new LaneState(LaneState.Phase.REMOVED, -1));
                });
        removed.keySet().removeAll(members.keySet());
        previousSnapshot = snapshot;
        for (ClusterNode node : snapshot.topology().nodes()) {
            LaneState state = LaneState.of(node, snapshot.nodes().get(node.id()), numbers.of(node.id()));
            TreeMap<Long, LaneState> lane = changes.computeIfAbsent(node.id(), id -> new TreeMap<>());
            Map.Entry<Long, LaneState> last = lane.lastEntry();
            if (last == null || !last.getValue().equals(state)) {
                lane.put(snapshot.timeMicros(), state);
            }
        }
        nextUnreadMicros = snapshot.timeMicros() + 1;
    }
}
