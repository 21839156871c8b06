package org.clusterarium.model.observe;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * The host names that stand for a machine which other members announce by its IP address. Replicas may follow a name, while their master lists IP addresses.
 * Names that only share an IP address with each other stay apart, because a proxy can stand before many machines.
 *
 * @param ipByName the IP address of each such name
 */
public record HostAliases(Map<String, String> ipByName) {
    public HostAliases {
        ipByName = Map.copyOf(ipByName);
    }

    /**
     * Finds the aliases among the addresses of a deployment.
     *
     * @param resolver gives the IP addresses of each name; it gets no names unless a member announces an IP address
     */
    public static HostAliases of(
            Collection<NodeAddress> members, Function<Set<String>, Map<String, List<String>>> resolver) {
        Set<String> names = new TreeSet<>();
        Set<String> ips = new TreeSet<>();
        members.stream()
                .map(NodeAddress::machine)
                .filter(host -> !host.isEmpty())
                .forEach(host -> (NodeAddress.IpText.isAddress(host) ? ips : names).add(host));
        Map<String, String> ipByName = new TreeMap<>();
        resolver.apply(ips.isEmpty() ? Set.of() : names)
                .forEach((name, resolved) ->
                        ips.stream().filter(resolved::contains).findFirst().ifPresent(ip -> ipByName.put(name, ip)));
        return new HostAliases(ipByName);
    }

    /** The announced address of each server by its id, and of each Sentinel by its {@link AddressId}. */
    public static Map<NodeId, NodeAddress> members(ClusterTopology servers, SentinelReports sentinels) {
        Map<NodeId, NodeAddress> members = new TreeMap<>();
        servers.nodes().forEach(node -> members.put(node.id(), node.address()));
        sentinels.all().forEach(one -> members.put(AddressId.of(one.address()), one.address()));
        return members;
    }

    /** Returns these domains with each alias and its IP address on one machine. */
    public FailureDomains addTo(FailureDomains given) {
        Map<String, String> machines = new TreeMap<>(given.machines());
        ipByName.forEach((name, ip) ->
                Optional.ofNullable(machines.get(name)).ifPresent(machine -> machines.putIfAbsent(ip, machine)));
        ipByName.forEach((name, ip) -> machines.putIfAbsent(name, machines.getOrDefault(ip, ip)));
        return new FailureDomains(machines, given.zones());
    }
}
