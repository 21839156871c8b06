package org.clusterarium.model.topology;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress.IpText;

/**
 * One short name for each server and Sentinel of a deployment, different from all others. A name is the announced host name or the IP address, without what all
 * share: the domain, a long beginning, and the port of the servers. Nodes on one host keep their address, because a bare port would read as a number.
 */
public final class ShortNames implements NodeNaming {
    /** A longer label loses the words with which all labels begin. */
    private static final int SHORT_LABEL = 16;

    private static final int USUAL_PORT = 6379;

    private final Map<NodeId, String> names = new LinkedHashMap<>();
    private final Map<NodeId, NodeAddress> addresses = new HashMap<>();
    private final Map<String, String> byAddress = new HashMap<>();
    private final Map<String, String> hosts = new HashMap<>();
    private String prefix = "";
    private String suffix = "";

    private ShortNames(
            ClusterTopology servers, Map<NodeId, NodeAddress> others, UnaryOperator<NodeAddress> byHostName) {
        Map<NodeId, NodeAddress> located = new LinkedHashMap<>();
        for (ClusterNode node : servers.nodes()) {
            if (!node.address().host().isEmpty()) {
                located.put(node.id(), node.namedAddress().orElseGet(() -> byHostName.apply(node.address())));
                addresses.put(node.id(), node.address());
            }
        }
        Set<Integer> ports = located.values().stream().map(NodeAddress::port).collect(Collectors.toSet());
        int sharedPort = ports.size() == 1 && (located.size() > 1 || ports.contains(USUAL_PORT))
                ? ports.iterator().next()
                : 0;
        others.forEach((id, address) -> {
            located.putIfAbsent(id, besideServer(servers, address).orElseGet(() -> byHostName.apply(address)));
            addresses.putIfAbsent(id, address);
        });
        nameHosts(located.values().stream().map(NodeAddress::host).collect(Collectors.toSet()));
        suffix += sharedPort == 0 ? "" : ":" + sharedPort;
        located.forEach((id, address) -> names.put(id, name(address, sharedPort)));
        keepApart(servers);
        located.forEach((id, address) -> {
            byAddress.put(address.hostAndPort(), of(id));
            addressOf(id).ifPresent(listed -> byAddress.put(listed.hostAndPort(), of(id)));
        });
    }

    public static ShortNames of(ClusterTopology servers) {
        return of(servers, Map.of());
    }

    /** @param others Sentinels and newcomers, which the topology lacks */
    public static ShortNames of(ClusterTopology servers, Map<NodeId, NodeAddress> others) {
        return of(servers, others, UnaryOperator.identity());
    }

    /** @param byHostName for hosts that have a name which their nodes do not announce, as simulated ones do */
    public static ShortNames of(
            ClusterTopology servers, Map<NodeId, NodeAddress> others, UnaryOperator<NodeAddress> byHostName) {
        return new ShortNames(servers, others, byHostName);
    }

    /** Names the servers and Sentinels of which only the addresses were kept. Outside a cluster, the id of a server is that of its address. */
    public static ShortNames of(Map<NodeId, NodeAddress> kept) {
        Predicate<NodeId> isPlainServer = id -> id.equals(AddressId.of(Objects.requireNonNull(kept.get(id))));
        boolean isCluster = kept.keySet().stream().noneMatch(isPlainServer);
        return of(
                new ClusterTopology(
                        Shape.CLUSTER,
                        kept.entrySet().stream()
                                .filter(node -> isCluster || isPlainServer.test(node.getKey()))
                                .map(node -> ClusterNode.of(
                                        node.getKey(),
                                        node.getValue(),
                                        NodeFlag.MASTER,
                                        Optional.empty(),
                                        SlotSet.EMPTY))
                                .toList()),
                kept);
    }

    /** A Sentinel in the pod of a server has the name of that pod. */
    private static Optional<NodeAddress> besideServer(ClusterTopology servers, NodeAddress other) {
        return servers.nodes().stream()
                .filter(node -> !servers.has(Capability.BUS)
                        && !node.hostname().isEmpty()
                        && node.address().host().equals(other.host()))
                .findFirst()
                .map(node -> new NodeAddress(node.hostname(), other.port(), 0));
    }

    private String name(NodeAddress address, int sharedPort) {
        String host = host(address.host());
        if (address.port() == sharedPort || address.port() == 0) {
            return host;
        }
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.port();
    }

    /** Gives each host name as few of its first labels as tell it from the others. */
    private void nameHosts(Set<String> all) {
        List<String> left = all.stream().filter(host -> !IpText.isAddress(host)).toList();
        List<String> named = left;
        for (int labels = 1; !left.isEmpty(); labels++) {
            int count = labels;
            Map<String, List<String>> alike =
                    left.stream().collect(Collectors.groupingBy(host -> firstLabels(host, count)));
            alike.forEach((name, same) -> {
                if (same.size() == 1) {
                    hosts.put(same.getFirst(), name);
                }
            });
            left = left.stream().filter(host -> !hosts.containsKey(host)).toList();
        }
        Set<String> domains =
                named.stream().map(host -> host.substring(host(host).length())).collect(Collectors.toSet());
        suffix = domains.size() == 1 && named.size() == all.size()
                ? domains.iterator().next()
                : "";
        dropSharedWords(named);
    }

    private static String firstLabels(String host, int count) {
        int end = -1;
        for (int label = 0; label < count; label++) {
            end = host.indexOf('.', end + 1);
            if (end < 0) {
                return host;
            }
        }
        return host.substring(0, end);
    }

    /** Pods begin with the name of their release. Two words stay, as in {@code leader-0}. */
    private void dropSharedWords(List<String> named) {
        while (named.size() > 1 && named.stream().anyMatch(host -> host(host).length() > SHORT_LABEL)) {
            String first = host(named.getFirst());
            String word = first.substring(0, first.indexOf('-') + 1);
            if (word.isEmpty()
                    || !named.stream()
                            .map(this::host)
                            .allMatch(name -> name.startsWith(word) && name.indexOf('-', word.length()) > 0)) {
                return;
            }
            prefix += word;
            hosts.replaceAll((host, name) -> name.substring(word.length()));
        }
    }

    /** A dead node can have the host name or the address of its successor. The successor keeps the plain name. */
    private void keepApart(ClusterTopology servers) {
        Set<String> taken = new HashSet<>();
        servers.nodes().stream()
                .filter(node -> names.containsKey(node.id()))
                .sorted(Comparator.comparing((ClusterNode node) -> !node.isUsable())
                        .thenComparing(ClusterNode::id))
                .forEach(node -> {
                    if (!taken.add(of(node.id()))) {
                        names.put(node.id(), of(node.id()) + "/" + node.id().shortForm());
                    }
                });
    }

    /** The name of a node; the beginning of its id if it has no address. */
    @Override
    public String of(NodeId node) {
        return names.getOrDefault(node, node.shortForm());
    }

    @Override
    public String ofAddress(NodeAddress address) {
        return byAddress.getOrDefault(address.hostAndPort(), address.hostAndPort());
    }

    @Override
    public Optional<NodeAddress> addressOf(NodeId node) {
        return Optional.ofNullable(addresses.get(node));
    }

    /** The names of all nodes that have an address. */
    public Map<NodeId, String> all() {
        return Collections.unmodifiableMap(names);
    }

    /** The short form of a host name. Other hosts stay as they are. */
    public String host(String name) {
        return hosts.getOrDefault(name, name);
    }

    /** What was left out before all host names, such as {@code orders-redis-}; often empty. */
    public String prefix() {
        return prefix;
    }

    /** What was left out after the names of all servers, such as {@code .prod.example.org:6379}; can be empty. */
    public String suffix() {
        return suffix;
    }
}
