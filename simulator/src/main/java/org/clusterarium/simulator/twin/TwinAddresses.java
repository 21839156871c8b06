package org.clusterarium.simulator.twin;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.lab.LabAddresses;

/** Assigns addresses to the simulated copies of hosts. The simulated network needs an IP address for each host, but the hosts of a lab may share one. */
public final class TwinAddresses {
    private TwinAddresses() {}

    /** The copy of a host of the snapshot. */
    static Host of(DeploymentSnapshot shown, HostStatus host) {
        // the name that a user has given a machine is no address
        boolean hasAddress = host.aliases().isEmpty()
                || NodeAddress.IpText.isAddress(host.host().address());
        return host.listeners().isEmpty() && hasAddress
                ? host.host()
                : new Host(
                        host.host().name(),
                        LabAddresses.hostAddress(shown.hosts().indexOf(host)));
    }

    /** The copy of the host on which the server or Sentinel at this address runs. */
    static Host hostAt(DeploymentSnapshot shown, NodeAddress address) {
        return shown.hosts().stream()
                .filter(host -> host.has(address))
                .map(host -> of(shown, host))
                .findFirst()
                .orElseGet(() -> new Host(address.host(), address.host()));
    }

    /** The address of the copy of a server. */
    public static NodeAddress of(DeploymentSnapshot shown, NodeAddress server) {
        Host host = hostAt(shown, server);
        // containers of one machine can have the same port, and their copies cannot
        HostPorts ports = new HostPorts(host);
        Map<NodeId, ClusterNode> nodes = shown.topology().byId();
        List<NodeAddress> there = shown.hosts().stream()
                .filter(one ->
                        one.host().name().equals(host.name()) && one.aliases().isPresent())
                .flatMap(one -> one.nodes().stream())
                .flatMap(id -> Stream.ofNullable(nodes.get(id)))
                .filter(ClusterNode::isMember)
                .map(ClusterNode::address)
                .toList();
        for (NodeAddress address : there) {
            int port = ports.next(address.port()).port();
            if (address.hostAndPort().equals(server.hostAndPort())) {
                return new NodeAddress(host.address(), port, server.busPort());
            }
        }
        return new NodeAddress(host.address(), server.port(), server.busPort());
    }
}
