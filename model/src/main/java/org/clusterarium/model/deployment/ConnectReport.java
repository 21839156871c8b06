package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;

/**
 * The result of testing a connection.
 *
 * @param shape the kind of deployment that the seeds belong to
 * @param seeds in the order in which they were given
 * @param nodes all nodes of the deployment
 * @param denied the permissions found to be missing
 * @param uncreated whether these are cluster nodes that form no cluster yet: none knows another node or owns a slot
 * @param unproven the servers that tell no node id or run id, such as proxies
 * @param results one for each address that was tried, the seeds first
 */
public record ConnectReport(
        Shape shape,
        List<SeedAnswer> seeds,
        List<NodeRoute> nodes,
        List<Permission> denied,
        boolean uncreated,
        List<NodeAddress> unproven,
        List<NodeTestResult> results) {
    public ConnectReport {
        seeds = List.copyOf(seeds);
        nodes = List.copyOf(nodes);
        denied = List.copyOf(denied);
        unproven = List.copyOf(unproven);
        results = List.copyOf(results);
    }

    /** Whether at least one seed gave a usable answer. */
    public boolean usable() {
        return seeds.stream().anyMatch(seed -> seed.trouble().isEmpty());
    }

    /** The seeds that cannot be reached. A server that refuses the login is not among them. */
    public List<NodeAddress> silentSeeds() {
        return seeds.stream()
                .filter(seed -> seed.trouble()
                        .filter(trouble ->
                                trouble.kind().isUnreached() && trouble.kind() != Trouble.TroubleKind.SSH_FAILED)
                        .isPresent())
                .map(SeedAnswer::seed)
                .toList();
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
     * The result of contacting one seed.
     *
     * @param trouble why there is no usable reply; empty if there is one
     * @param version product and number, empty if unknown
     * @param id the node id; present only in a cluster
     */
    public record SeedAnswer(
            NodeAddress seed, Optional<Trouble> trouble, Shape shape, String version, Optional<NodeId> id) {}
}
