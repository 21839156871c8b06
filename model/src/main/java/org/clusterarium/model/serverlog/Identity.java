package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** One server, with all that logs call it: its node id, its addresses, and its own log. {@link Identities} finds out which of them belong together. */
final class Identity {
    final List<NodeAddress> addresses = new ArrayList<>();

    @Nullable
    String id;

    /** The server's log; null if it was not read, or was not recognised as belonging to this server. */
    @Nullable
    LoggedServer log;

    /** Tells it from other servers whose logs have the same name. */
    String suffix = "";

    /** Returns the server's address, or else the name of its log, or else the beginning of its id. All of these come from the input. */
    String name() {
        if (!addresses.isEmpty()) {
            return addresses.getFirst().hostAndPort();
        }
        return log != null ? log.name() + suffix : "node " + nodeId().shortForm();
    }

    /** Returns the server's id in a recording. A server outside a cluster has none of its own, and gets one from its address. */
    NodeId nodeId() {
        return id != null ? new NodeId(id) : AddressId.of(address());
    }

    /** Returns the server's first address. If that is unknown, the name of its log stands in for the host; without a log the host is empty. */
    NodeAddress address() {
        if (!addresses.isEmpty()) {
            return addresses.getFirst();
        }
        return log == null
                ? new NodeAddress("", 0, 0)
                : new NodeAddress(name().replaceAll("[^A-Za-z0-9.]+", "-"), log.port, 0);
    }
}
