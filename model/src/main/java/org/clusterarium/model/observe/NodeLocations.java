package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * The members of a deployment and the addresses at which they were reached, which may differ from the announced ones.
 *
 * @param members as they describe themselves, or as others do
 * @param found where clients reach them; unreachable members are missing
 */
public record NodeLocations(Map<NodeId, ClusterNode> members, Map<NodeId, NodeAddress> found) {
    public static NodeLocations of(List<NodeObservation> answers) {
        Map<NodeId, ClusterNode> members = new LinkedHashMap<>();
        Map<NodeId, NodeAddress> found = new LinkedHashMap<>();
        NodeObservation.recent(answers)
                .forEach(answer -> answer.view().nodes().forEach(node -> members.putIfAbsent(node.id(), node)));
        for (NodeObservation answer : answers) {
            answer.self().ifPresent(self -> {
                members.put(self.id(), self);
                if (isAt(self, answer.address()) || !found.containsKey(self.id())) {
                    found.put(self.id(), answer.address().withoutBus());
                }
            });
        }
        return new NodeLocations(members, found);
    }

    /** Whether the nodes announce addresses of another network: some were reached, but none at its announced address. */
    public boolean isInOtherNetwork() {
        return !found.isEmpty()
                && members.values().stream()
                        .noneMatch(node -> found.containsKey(node.id())
                                && (isAt(node, found.get(node.id()))
                                        || node.namedAddress().equals(Optional.of(found.get(node.id())))));
    }

    /** Whether some member could not be reached at any address. */
    public boolean isIncomplete() {
        return found.size() < members.size();
    }

    /** Returns a copy with additional addresses at which members were reached. */
    public NodeLocations with(Map<NodeId, NodeAddress> foundToo) {
        Map<NodeId, NodeAddress> all = new LinkedHashMap<>(found);
        all.putAll(foundToo);
        return new NodeLocations(members, all);
    }

    /** Returns the route to each member, sorted by announced address. Nodes without an address are left out. */
    public List<NodeRoute> routes() {
        List<NodeRoute> routes = new ArrayList<>();
        members.values().stream()
                .filter(node -> node.address().port() > 0)
                .sorted(Comparator.comparing(ClusterNode::address, NodeAddress.BY_HOST_AND_PORT))
                .forEach(node -> routes.add(new NodeRoute(
                        node.id(), node.address().withoutBus(), Optional.ofNullable(found.get(node.id())))));
        return routes;
    }

    private static boolean isAt(ClusterNode node, NodeAddress address) {
        return node.address().hostAndPort().equals(address.hostAndPort());
    }
}
