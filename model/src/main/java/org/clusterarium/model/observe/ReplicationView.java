package org.clusterarium.model.observe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;

/** What a server outside a cluster knows of its deployment, from INFO: itself, its master, its replicas. */
final class ReplicationView {
    private final Map<NodeId, ClusterNode> nodes = new LinkedHashMap<>();
    private final Shape shape;

    /** @param self its own address, as its master and replicas know it */
    ReplicationView(NodeAddress self, NodeInfo info, InfoReply reply) {
        List<NodeAddress> replicas = reply.connectedReplicas();
        boolean replica = !info.masterAddress().host().isEmpty();
        shape = replica || !replicas.isEmpty() ? Shape.REPLICATION : Shape.STANDALONE;
        if (replica && !info.isDetached()) {
            add(node(info.masterAddress(), Optional.empty()));
        }
        replicas.forEach(address -> add(node(address, Optional.of(self))));
        add(node(self, Optional.of(info.masterAddress()).filter(any -> replica)).with(NodeFlag.MYSELF, true));
    }

    ClusterTopology topology() {
        return new ClusterTopology(shape, List.copyOf(nodes.values()));
    }

    /** A server outside a cluster is well unless it is a replica without its master. */
    static ClusterInfo health(NodeInfo info) {
        return new ClusterInfo(info.master() || info.masterLinkUp(), 0, Map.of(), false);
    }

    /** A server outside a cluster. */
    static ClusterNode node(NodeAddress address, Optional<NodeAddress> master) {
        NodeFlag role = master.isPresent() ? NodeFlag.REPLICA : NodeFlag.MASTER;
        return ClusterNode.of(
                AddressId.of(address), address.withoutBus(), role, master.map(AddressId::of), SlotSet.EMPTY);
    }

    private void add(ClusterNode node) {
        nodes.put(node.id(), node);
    }
}
