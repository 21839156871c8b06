package org.clusterarium.simulator.network;

import java.util.Set;
import org.clusterarium.model.deployment.Fault;

/**
 * A network partition between a group of hosts and all other hosts.
 *
 * @param group the hosts on one side, by any unique name; empty if nothing is cut
 * @param isOneWay whether the group still receives traffic from the other hosts
 */
public record NetworkPartition(Set<String> group, boolean isOneWay) {
    public static final NetworkPartition NONE = new NetworkPartition(Set.of(), false);

    public NetworkPartition {
        group = Set.copyOf(group);
    }

    /** The partition that a cut causes for the hosts with these names. */
    public static NetworkPartition of(Fault.Cut cut, Set<String> group) {
        return new NetworkPartition(group, cut instanceof Fault.Mute);
    }

    /** Whether nothing gets from one host to the other. */
    public boolean isBetween(String from, String to) {
        if (group.isEmpty()) {
            return false;
        }
        return group.contains(from) ? !group.contains(to) : !isOneWay && group.contains(to);
    }
}
