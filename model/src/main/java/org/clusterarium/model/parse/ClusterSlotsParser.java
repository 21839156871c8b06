package org.clusterarium.model.parse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * Parses CLUSTER SLOTS, the fallback for users who are denied CLUSTER NODES. It lists owners and their replicas with their ids, without states and epochs. Nodes
 * without slots are not in it.
 */
public final class ClusterSlotsParser {
    private static final FieldReader FIELD = new FieldReader("CLUSTER SLOTS", 0);
    private static final int FIRST_NODE = 2;

    private final Map<NodeId, NodeAddress> addresses = new LinkedHashMap<>();
    private final Map<NodeId, NodeId> masterByReplica = new LinkedHashMap<>();
    private final Map<NodeId, List<SlotRange>> owned = new LinkedHashMap<>();

    private ClusterSlotsParser() {}

    /**
     * Reads a reply.
     *
     * @param asked the queried node; its host is used where the reply omits one
     * @throws MalformedReplyException naming the reason
     */
    public static ClusterTopology parse(NodeReply reply, NodeAddress asked) {
        ClusterSlotsParser parser = new ClusterSlotsParser();
        for (NodeReply range : FIELD.items("reply", reply)) {
            parser.readRange(FIELD.items("range", range), asked);
        }
        List<ClusterNode> nodes = new ArrayList<>();
        parser.addresses.forEach((id, address) -> nodes.add(parser.node(id, address)));
        return new ClusterTopology(Shape.CLUSTER, nodes);
    }

    private void readRange(List<NodeReply> parts, NodeAddress asked) {
        if (parts.size() <= FIRST_NODE) {
            throw FIELD.malformed("a range without a node");
        }
        SlotRange range = FIELD.range(FIELD.number("slot", parts.get(0)), FIELD.number("slot", parts.get(1)));
        NodeId master = readNode(parts.get(FIRST_NODE), asked);
        owned.computeIfAbsent(master, unseen -> new ArrayList<>()).add(range);
        for (NodeReply replica : parts.subList(FIRST_NODE + 1, parts.size())) {
            masterByReplica.put(readNode(replica, asked), master);
        }
    }

    private NodeId readNode(NodeReply reply, NodeAddress asked) {
        List<NodeReply> parts = FIELD.items("node", reply);
        if (parts.size() < 3) {
            throw FIELD.malformed("a node needs address, port and id");
        }
        String endpoint = parts.get(0).text().orElse("");
        NodeId id = FIELD.nodeId(parts.get(2).text().orElse(""));
        int port = FIELD.port("port", FIELD.number("port", parts.get(1)));
        addresses.put(id, new NodeAddress(host(endpoint, parts, asked), port, 0));
        return id;
    }

    /** Returns a node's host. If the endpoint is empty or {@code ?} (no hostname), it uses the IP address from the metadata, or else the queried host. */
    private static String host(String endpoint, List<NodeReply> parts, NodeAddress asked) {
        if (!endpoint.isEmpty() && !endpoint.equals("?")) {
            return AnnouncedHost.of(endpoint);
        }
        NodeReply ip = parts.size() > 3 ? parts.get(3).fields().get("ip") : null;
        return ip == null ? asked.host() : AnnouncedHost.of(ip.text().orElse(""));
    }

    private ClusterNode node(NodeId id, NodeAddress address) {
        NodeId master = masterByReplica.get(id);
        NodeFlag role = master == null ? NodeFlag.MASTER : NodeFlag.REPLICA;
        return ClusterNode.of(
                id, address, role, Optional.ofNullable(master), SlotSet.ofRanges(owned.getOrDefault(id, List.of())));
    }
}
