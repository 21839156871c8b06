package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;

/** Maps logged servers to node ids and addresses. Logs refer to other servers by id, but by address for replication. */
final class Directory {
    private final Map<LoggedServer, NodeId> ids = new HashMap<>();
    private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
    private final Map<String, NodeId> byAddress = new HashMap<>();
    private final boolean isCluster;

    /** @param described the answer of CLUSTER NODES, or an empty one */
    Directory(List<LoggedServer> servers, ClusterTopology described, boolean isCluster) {
        this.isCluster = isCluster;
        for (ClusterNode node : described.nodes()) {
            enter(node.id(), node.address());
        }
        Map<Integer, Set<String>> mentioned = mentioned(servers);
        for (LoggedServer server : servers) {
            String host = server.ip;
            Set<String> candidates = mentioned.getOrDefault(server.port, Set.of());
            if (host.isEmpty() && candidates.size() == 1) {
                host = candidates.iterator().next();
            }
            NodeAddress address = new NodeAddress(host, server.port, 0);
            NodeId id = id(server, address);
            ids.put(server, id);
            if (!addresses.containsKey(id)) {
                enter(id, address);
            }
        }
    }

    private NodeId id(LoggedServer server, NodeAddress address) {
        if (server.id != null && (isCluster || server.isSentinel())) {
            return new NodeId(server.id);
        }
        boolean isKnown = !address.host().isEmpty() && address.port() != 0;
        return AddressId.of(isKnown ? address : new NodeAddress(server.name().replaceAll("[^A-Za-z0-9]", "-"), 0, 0));
    }

    private void enter(NodeId id, NodeAddress address) {
        addresses.put(id, address);
        if (!address.host().isEmpty()) {
            byAddress.put(address.hostAndPort(), id);
        }
    }

    /** Hosts by the port at which others reached a server there. */
    private static Map<Integer, Set<String>> mentioned(List<LoggedServer> servers) {
        Map<Integer, Set<String>> hosts = new HashMap<>();
        for (LoggedServer server : servers) {
            for (Remark remark : server.remarks()) {
                address(remark)
                        .ifPresent(address -> hosts.computeIfAbsent(address.port(), none -> new TreeSet<>())
                                .add(address.host()));
            }
        }
        return hosts;
    }

    /** The server that a remark is about, if it names its address. */
    private static Optional<NodeAddress> address(Remark remark) {
        return switch (remark.kind()) {
            case CONNECTS, RECONNECTS, ASKED, REPLICA_LOST, TOLD_TO_FOLLOW -> address(remark.subject());
            case EVENT ->
                ParsedSentinelEvent.of(remark.subject(), remark.other()).subject();
            default -> Optional.empty();
        };
    }

    private static Optional<NodeAddress> address(String text) {
        int colon = text.lastIndexOf(':');
        return colon <= 0 || !text.substring(colon + 1).matches("\\d{1,5}")
                ? Optional.empty()
                : Optional.of(new NodeAddress(
                        text.substring(0, colon).replaceAll("[\\[\\]]", ""),
                        Integer.parseInt(text.substring(colon + 1)),
                        0));
    }

    NodeId of(LoggedServer server) {
        return Objects.requireNonNull(ids.get(server));
    }

    /** Whether the node's own log was read. */
    boolean hasLog(NodeId id) {
        return ids.containsValue(id);
    }

    /** The node at an address; empty if unknown. */
    Optional<NodeId> at(String text) {
        return address(text).flatMap(address -> {
            NodeId known = byAddress.get(address.hostAndPort());
            if (known == null && !isCluster && !address.host().isEmpty()) {
                known = AddressId.of(address);
                enter(known, address);
            }
            return Optional.ofNullable(known);
        });
    }

    /** Where a node is; the host is empty and the port 0 while that is unknown. */
    NodeAddress address(NodeId id) {
        return addresses.getOrDefault(id, new NodeAddress("", 0, 0));
    }
}
