package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Maps announced addresses to reachable ones, for nodes in another network (containers, NAT).
 * An entry identifies its node by id, so it stays valid when the node announces a new address after a restart.
 *
 * @param entries at most one per node id and one per announced address
 */
public record AddressMap(List<Entry> entries) {
    public static final AddressMap EMPTY = new AddressMap(List.of());

    /**
     * The mapping for one node.
     *
     * @param node empty if the user wrote the entry by hand
     * @param announced the address that the node announces
     * @param reachable the address that works from this machine
     */
    public record Entry(Optional<NodeId> node, NodeAddress announced, NodeAddress reachable) {
        /** Whether both entries have the same node id or the same announced address. */
        boolean isFor(Entry other) {
            return node.isPresent() && node.equals(other.node)
                    || announced.hostAndPort().equals(other.announced.hostAndPort());
        }
    }

    public AddressMap {
        List<Entry> unique = new ArrayList<>();
        for (Entry entry : entries) {
            unique.removeIf(entry::isFor);
            unique.add(entry);
        }
        entries = List.copyOf(unique);
    }

    /** Builds the map of all nodes that were found at another address than they announce. */
    public static AddressMap of(List<NodeRoute> routes) {
        return new AddressMap(routes.stream()
                .filter(NodeRoute::isMapped)
                .map(route -> new Entry(
                        Optional.of(route.node()),
                        route.announced(),
                        route.reachable().orElseThrow()))
                .toList());
    }

    /** Where a node that announces this address is reached: the address itself unless an entry says otherwise. */
    public NodeAddress reachable(NodeAddress announced) {
        return find(announced).map(Entry::reachable).orElse(announced);
    }

    /** The reachable address of a node. An entry for its id takes precedence over one for its address. */
    public NodeAddress reachable(NodeId node, NodeAddress announced) {
        return entries.stream()
                .filter(entry -> entry.node().filter(node::equals).isPresent())
                .findFirst()
                .map(Entry::reachable)
                .orElseGet(() -> reachable(announced));
    }

    /** Returns the topology with each node at its reachable address. Command logs and slow logs name nodes by those. */
    public ClusterTopology reachable(ClusterTopology announced) {
        return entries.isEmpty()
                ? announced
                : announced.with(announced.nodes().stream()
                        .map(node -> node.at(reachable(node.id(), node.address())))
                        .toList());
    }

    /** The address announced by the node that is reached here: the reverse of {@link #reachable(NodeAddress)}. */
    public NodeAddress announced(NodeAddress reachable) {
        return entries.stream()
                .filter(entry -> entry.reachable().hostAndPort().equals(reachable.hostAndPort()))
                .findFirst()
                .map(Entry::announced)
                .orElse(reachable);
    }

    /** This map with further entries; they replace those for the same node or the same announced address. */
    public AddressMap with(Collection<Entry> more) {
        List<Entry> all = new ArrayList<>(entries);
        all.addAll(more);
        return new AddressMap(all);
    }

    /** The entries as {@code host:port} texts, from announced to reachable address. */
    public Map<String, String> asText() {
        Map<String, String> text = new LinkedHashMap<>();
        entries.forEach(entry ->
                text.put(entry.announced().hostAndPort(), entry.reachable().hostAndPort()));
        return text;
    }

    private Optional<Entry> find(NodeAddress announced) {
        return entries.stream()
                .filter(entry -> entry.announced().hostAndPort().equals(announced.hostAndPort()))
                .findFirst();
    }

    /**
     * The announced and the reachable address of a node.
     *
     * @param announced the address that the node or its peers report
     * @param reachable where a node with this id was found; empty if it was not found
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
}
