package org.clusterarium.model.topology;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Derives node ids from addresses. Outside a cluster, a server's run id changes with every start, so only its address is stable. */
public final class AddressId {
    private AddressId() {}

    /** Always the same id for the same host and port. */
    public static NodeId of(NodeAddress address) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            byte[] hash = digest.digest(address.hostAndPort().getBytes(StandardCharsets.UTF_8));
            return new NodeId(HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-1", e);
        }
    }

    /**
     * Finds a server outside a cluster that has another address now, where one of the two is a host name. Replicas may follow a host name, but a master lists IP addresses.
     *
     * @return empty unless it has left, and exactly one server with its port is new or on its machine
     */
    public static Optional<ClusterNode> renamed(ClusterNode server, ClusterTopology before, ClusterTopology now) {
        NodeAddress name = server.address();
        if (now.has(Capability.BUS) || now.node(server.id()).isPresent()) {

            return Optional.empty();
        }
        List<ClusterNode> same = now.nodes().stream()
                .filter(node -> node.address().port() == name.port())
                .filter(node -> !NodeAddress.IpText.isAddress(name.host())
                        || !NodeAddress.IpText.isAddress(node.address().host()))
                .filter(node -> before.node(node.id()).isEmpty()
                        || node.address().machine().equals(name.machine()))
                .toList();
        return same.size() == 1 ? Optional.of(same.get(0)) : Optional.empty();
    }

    /** Maps the former id of each {@link #renamed} server to its present one. */
    public static Map<NodeId, NodeId> renames(ClusterTopology before, ClusterTopology now) {
        Map<NodeId, NodeId> renames = new TreeMap<>();
        before.nodes()
                .forEach(server -> renamed(server, before, now).ifPresent(same -> renames.put(server.id(), same.id())));
        return renames;
    }
}
