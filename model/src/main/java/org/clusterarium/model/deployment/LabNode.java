package org.clusterarium.model.deployment;

import java.util.List;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * A node of a lab at the moment of asking.
 *
 * @param state RUNNING, KILLED or PAUSED
 * @param sinceMicros when that state began, microseconds of the lab's clock
 */
public record LabNode(NodeId id, NodeAddress address, Host host, ProcessState state, long sinceMicros) {
    /** The name of the host on which the node at this address runs; the IP address if it is none of these nodes. */
    public static String hostAt(List<LabNode> nodes, NodeAddress address) {
        return nodes.stream()
                .filter(node -> node.address().hostAndPort().equals(address.hostAndPort()))
                .map(node -> node.host().name())
                .findFirst()
                .orElse(address.host());
    }
}
