package org.clusterarium.model.check;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;

/**
 * Merges the views of several nodes into one topology, as redis-cli does. Each polled node is trusted about its own role, slots and open slots.
 * Other nodes are taken from the first view that lists them. A node has no address only if no view has one.
 * A node is FAIL if any other view says so; for a node that replied itself, most other views must say so.
 */
public final class MergedView {
    private MergedView() {}

    public static ClusterTopology of(List<NodeView> views) {
        Map<NodeId, ClusterNode> merged = new HashMap<>();
        for (NodeView view : views) {
            for (ClusterNode node : view.topology().nodes()) {
                ClusterNode known = merged.get(node.id());
                boolean isHandshake = node.has(NodeFlag.HANDSHAKE);
                if (known == null || known.has(NodeFlag.HANDSHAKE) && !isHandshake) {
                    merged.put(node.id(), node);
                }
            }
        }
        for (NodeView view : views) {
            view.topology().node(view.observer()).ifPresent(self -> merged.put(self.id(), self));
        }
        merged.replaceAll((id, node) -> withMergedFlagsAndAddress(node, views));
        return new ClusterTopology(shape(views), List.copyOf(merged.values()));
    }

    static Shape shape(List<NodeView> views) {
        return Shape.together(views.stream().map(view -> view.topology().shape()));
    }

    private static ClusterNode withMergedFlagsAndAddress(ClusterNode node, List<NodeView> views) {
        int failed = 0;
        int suspected = 0;
        int others = 0;
        boolean hasOwnView = false;
        boolean hasAddressInSomeView = false;
        NodeAddress address = node.address();
        for (NodeView view : views) {
            ClusterNode described = view.topology().node(node.id()).orElse(null);
            if (view.observer().equals(node.id())) {
                hasOwnView = true;
            } else if (described != null) {
                others++;
                hasAddressInSomeView |= !described.has(NodeFlag.NOADDR);
                failed += described.has(NodeFlag.FAIL) ? 1 : 0;
                suspected += described.has(NodeFlag.PFAIL) ? 1 : 0;
                address = address.host().isEmpty() ? described.address() : address;
            }
        }
        Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
        flags.addAll(node.flags());
        flags.removeAll(EnumSet.of(NodeFlag.MYSELF, NodeFlag.FAIL, NodeFlag.PFAIL));
        if (hasAddressInSomeView) {
            flags.remove(NodeFlag.NOADDR);
        }
        int toleratedFailReports = hasOwnView ? others / 2 : 0;
        if (failed > toleratedFailReports) {
            flags.add(NodeFlag.FAIL);
        } else if (suspected > 0 && !hasOwnView) {
            flags.add(NodeFlag.PFAIL);
        }
        return node.at(address).withFlags(flags);
    }
}
