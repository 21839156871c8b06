package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Gives the servers of {@link Identities} the node ids and addresses that a recording needs. */
final class Directory {
    private final Identities identities;
    private final Map<NodeId, Identity> byNodeId = new HashMap<>();
    private final Map<Identity, NodeId> byIdentity = new HashMap<>();
    private final boolean isCluster;

    Directory(Identities identities, boolean isCluster) {
        this.identities = identities;
        this.isCluster = isCluster;
        identities.all().forEach(this::of);
    }

    NodeId of(Identity identity) {
        NodeId id = byIdentity.computeIfAbsent(identity, Identity::nodeId);
        byNodeId.putIfAbsent(id, identity);
        return id;
    }

    NodeId of(LoggedServer server) {
        return identities.of(server).nodeId();
    }

    /** Whether the node's own log was read. */
    boolean hasLog(NodeId id) {
        Identity identity = byNodeId.get(id);
        return identity != null && identity.log != null;
    }

    /** The node at an address; empty if it cannot be {@linkplain #isDrawn drawn}. */
    Optional<NodeId> at(String text) {
        return identities.at(text).filter(this::isDrawn).map(this::of);
    }

    /** False in a cluster if only the address is known, because the same node would appear again under its id. */
    boolean isDrawn(Identity identity) {
        return !isCluster || identity.id != null || identity.log != null;
    }

    /** Where a node is; the host is empty and the port 0 while that is unknown. */
    NodeAddress address(NodeId id) {
        return byNodeId.getOrDefault(id, new Identity()).address();
    }

    /** What stories call the node. */
    String name(NodeId id) {
        return byNodeId.getOrDefault(id, identities.withId(id.value())).name();
    }
}
