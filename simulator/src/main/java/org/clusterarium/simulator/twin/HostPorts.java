package org.clusterarium.simulator.twin;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;

/** Allocates the ports of one simulated host. Containers of one machine may all announce the same port. */
final class HostPorts {
    static final String SPREAD_ALREADY =
            "No replica can be moved away from its master: all are on other hosts already, or there is no other host";

    private static final int FIRST_PORT = 7_000;

    private final Host host;
    private final Set<Integer> taken = new LinkedHashSet<>();

    HostPorts(Host host) {
        this.host = host;
    }

    Host host() {
        return host;
    }

    /** The wanted port, or the next one that is free. */
    NodeAddress next(int wanted) {
        return next(wanted, Set.of());
    }

    /** The wanted port or the next free one, for a process that has a port of its own on all hosts. */
    NodeAddress next(int wanted, Set<Integer> ofOthers) {
        int port = Math.max(1, wanted);
        while (ofOthers.contains(port) || !taken.add(port)) {
            port++;
        }
        return NodeAddress.of(host.address(), port);
    }

    /**
     * A place for one more replica: the host with the fewest nodes, preferring hosts without a node of its shard.
     *
     * @param taken hosts that have a node of the shard
     * @param all all existing nodes
     */
    static Candidate forReplica(List<Host> hosts, Set<String> taken, Collection<Candidate> all) {
        Host host = hosts.stream()
                .min(Comparator.comparing((Host candidate) -> taken.contains(candidate.name()))
                        .thenComparing(candidate -> on(candidate, all).size()))
                .orElseThrow();
        int port = on(host, all).stream()
                        .mapToInt(node -> node.address().port())
                        .max()
                        .orElse(FIRST_PORT - 1)
                + 1;
        return new Candidate(NodeAddress.of(host.address(), port), host.name());
    }

    private static List<Candidate> on(Host host, Collection<Candidate> all) {
        return all.stream().filter(node -> node.host().equals(host.name())).toList();
    }
}
