package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;

/**
 * What a trial of a connection found.
 *
 * @param shape of what the seeds belong to
 * @param seeds in the order in which they were given
 * @param nodes all nodes of the deployment
 * @param denied what the user may not do, as far as it was noticed
 * @param uncreated whether they are cluster nodes of which no cluster was made yet: none knows another one or owns a slot
 */
public record ConnectReport(
        Shape shape, List<SeedAnswer> seeds, List<NodeRoute> nodes, List<Permission> denied, boolean uncreated) {
    public ConnectReport {
        seeds = List.copyOf(seeds);
        nodes = List.copyOf(nodes);
        denied = List.copyOf(denied);
    }

    /** Whether at least one seed gave a usable answer. */
    public boolean usable() {
        return seeds.stream().anyMatch(seed -> seed.trouble().isEmpty());
    }

    /** The address map that reaches every node which was found at another address than it announces. */
    public AddressMap proposal() {
        return AddressMap.of(nodes);
    }

    /** Nodes found at no address. */
    public List<NodeRoute> unreached() {
        return nodes.stream().filter(way -> way.reachable().isEmpty()).toList();
    }

    /**
     * What became of asking one seed.
     *
     * @param trouble why there is no usable answer; empty if there is one
     * @param version product and number, empty if unknown
     * @param id in a cluster
     */
    public record SeedAnswer(
            NodeAddress seed, Optional<Trouble> trouble, Shape shape, String version, Optional<NodeId> id) {}
}
