package org.clusterarium.app.engine.monitor.survey;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.observe.NodeLocations;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * Guesses the addresses of nodes that are not reachable at their announced ones, as is usual with published container ports. On the seeds' hosts it tries the
 * announced port, the port offsets of nodes already found, and the ports next to the seeds'. Only a node with the expected id counts. A server there may belong to
 * others, so the gateway restricts sending the password to it ({@link ClusterGateway#markGuessed}).
 */
public final class AddressGuess {
    private static final int MAX_TRIES = 64;
    private static final int LARGEST_PORT = 65_535;

    private final ClusterGateway gateway;
    private final List<NodeAddress> seeds;

    /** @param gateway uses addresses as they are, without an address map */
    public AddressGuess(ClusterGateway gateway, List<NodeAddress> seeds) {
        this.gateway = gateway;
        this.seeds = seeds;
    }

    /** Looks for members that were found nowhere. Blocks. */
    public NodeLocations complete(NodeLocations known) {
        return known.with(find(known.members(), known.found()));
    }

    private Map<NodeId, NodeAddress> find(Map<NodeId, ClusterNode> members, Map<NodeId, NodeAddress> found) {
        Set<NodeId> sought = new LinkedHashSet<>(members.keySet());
        sought.removeAll(found.keySet());
        if (sought.isEmpty() || found.isEmpty()) {
            return Map.of();
        }
        List<NodeAddress> tried = candidates(members, found, sought).stream()
                .filter(candidate -> !found.containsValue(candidate))
                .limit(MAX_TRIES)
                .toList();
        gateway.markGuessed(tried, true);
        Map<NodeId, NodeAddress> guessed = new LinkedHashMap<>();
        NodeQueries.each(Time.REAL, tried, address -> idAt(address, sought))
                .forEach((address, id) -> id.ifPresent(known -> guessed.put(known, address)));
        return guessed;
    }

    private Set<NodeAddress> candidates(
            Map<NodeId, ClusterNode> members, Map<NodeId, NodeAddress> found, Set<NodeId> sought) {
        Set<NodeAddress> candidates = new LinkedHashSet<>();
        Set<Integer> portOffsets = new LinkedHashSet<>(Set.of(0));
        found.forEach((id, address) -> {
            ClusterNode member = members.get(id);
            if (member != null) {
                portOffsets.add(address.port() - member.address().port());
            }
        });
        Set<String> hosts = new LinkedHashSet<>();
        seeds.forEach(seed -> hosts.add(seed.host()));
        for (String host : hosts) {
            for (NodeId id : sought) {
                int announced =
                        Objects.requireNonNull(members.get(id)).address().port();
                portOffsets.forEach(offset -> add(candidates, host, announced + offset));
            }
        }
        for (int step = 1; step < members.size(); step++) {
            for (NodeAddress seed : seeds) {
                add(candidates, seed.host(), seed.port() + step);
                add(candidates, seed.host(), seed.port() - step);
            }
        }
        return candidates;
    }

    private static void add(Set<NodeAddress> candidates, String host, int port) {
        if (port > 0 && port <= LARGEST_PORT) {
            candidates.add(new NodeAddress(host, port, 0));
        }
    }

    /** Returns the id of the sought node at this address, if any. Its node list is passed to the gateway as proof that it is a member. */
    private CompletionStage<Optional<NodeId>> idAt(NodeAddress address, Set<NodeId> sought) {
        return gateway.send(address, NodeCommand.of("CLUSTER", "NODES"))
                .thenApply(reply -> {
                    ClusterTopology view =
                            reply.text().map(ClusterNodesParser::parse).orElse(ClusterTopology.EMPTY);
                    Optional<NodeId> id = view.nodes().stream()
                            .filter(node -> node.has(NodeFlag.MYSELF) && sought.contains(node.id()))
                            .findFirst()
                            .map(ClusterNode::id);
                    id.ifPresent(known -> gateway.reportListing(address, Listing.ofCluster(view)));
                    return id;
                })
                .exceptionally(nonsense -> Optional.empty());
    }
}
