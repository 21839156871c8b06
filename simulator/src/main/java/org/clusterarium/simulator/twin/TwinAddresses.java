package org.clusterarium.simulator.twin;

import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabAddresses;

/** Assigns addresses to the simulated copies of hosts. The simulated network needs an IP address for each host, but the hosts of a lab may share one. */
public final class TwinAddresses {
    private TwinAddresses() {}

    /** The copy of a host of the snapshot. */
    static Host of(DeploymentSnapshot shown, HostStatus host) {
        return host.listeners().isEmpty()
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
        return new NodeAddress(hostAt(shown, server).address(), server.port(), server.busPort());
    }
}
