package org.clusterarium.model.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Caches each node's own view for snapshots. Views rarely differ between nodes or polls, so equal views and equal nodes share one object, and each answer is
 * processed once. 300 views of 300 nodes then cost only references. Not thread-safe.
 */
public final class OwnViews {
    private final Map<NodeId, CachedView> cached = new HashMap<>();
    private final Map<ClusterNode, ClusterNode> nodePool = new HashMap<>();
    /** The view of the previously processed node; the next node's is usually equal. */
    private ClusterTopology latest = ClusterTopology.EMPTY;

    /**
     * The cached view of one node.
     *
     * @param reported its view as reported; null if only the normalized view is remembered
     * @param view the reported view without times and without the MYSELF flag
     */
    private record CachedView(@Nullable ClusterTopology reported, ClusterTopology view) {}

    /** @param before the views of a snapshot, of which equal ones are kept */
    public OwnViews(Map<NodeId, ClusterTopology> before) {
        before.forEach((id, view) -> cached.put(id, new CachedView(null, view)));
        rebuildNodePool();
    }

    Map<NodeId, ClusterTopology> of(Map<NodeId, NodeObservation> answered) {
        Map<NodeId, ClusterTopology> views = new TreeMap<>();
        answered.forEach((id, observation) -> {
            if (observation.shape().has(Capability.BUS)) {
                views.put(id, view(id, observation.view()));
            }
        });
        cached.keySet().retainAll(views.keySet());
        if (nodePool.size() > 100 + 10 * views.size()) {
            rebuildNodePool();
        }
        return views;
    }

    /** Rebuilds the pool of shared nodes, dropping those that no view contains any more. */
    private void rebuildNodePool() {
        nodePool.clear();
        cached.values().forEach(one -> one.view().nodes().forEach(node -> nodePool.putIfAbsent(node, node)));
    }

    private ClusterTopology view(NodeId observer, ClusterTopology reported) {
        CachedView old = cached.get(observer);
        if (old != null && old.reported() == reported) {
            return old.view();
        }
        List<ClusterNode> nodes = reported.nodes().stream()
                .map(ClusterNode::withoutTimes)
                .map(node -> node.has(NodeFlag.MYSELF) ? node.with(NodeFlag.MYSELF, false) : node)
                .map(node -> nodePool.computeIfAbsent(node, itself -> itself))
                .toList();
        if (old != null && has(old.view(), nodes)) {
            latest = old.view();
        } else if (latest.shape() != reported.shape() || !has(latest, nodes)) {
            latest = reported.with(nodes);
        }
        cached.put(observer, new CachedView(reported, latest));
        return latest;
    }

    private static boolean has(ClusterTopology view, List<ClusterNode> nodes) {
        boolean isSame = view.nodes().size() == nodes.size();
        for (int i = 0; isSame && i < nodes.size(); i++) {
            isSame = Objects.equals(view.nodes().get(i), nodes.get(i));
        }
        return isSame;
    }
}
