package org.clusterarium.model.deployment;

import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * How one node of a deployment is reached.
 *
 * @param announced what it says, or what others say of it
 * @param reachable where it was found by its id; empty if it was found nowhere
 */
public record NodeRoute(NodeId node, NodeAddress announced, Optional<NodeAddress> reachable) {
    /** Whether the announced address does not lead to the node, but another one does. A node that has met no other yet may announce none. */
    public boolean isMapped() {
        return !announced.host().isEmpty()
                && reachable
                        .filter(address -> !address.hostAndPort().equals(announced.hostAndPort()))
                        .isPresent();
    }
}
