package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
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

    /** The IP address of each member that announces an alias. */
    public Map<NodeId, String> hostsOf(Map<NodeId, NodeAddress> members) {
        Map<NodeId, String> hosts = new TreeMap<>();
        members.forEach((id, address) ->
                Optional.ofNullable(ipByName.get(address.host())).ifPresent(ip -> hosts.put(id, ip)));
        return hosts;
    }

    /** Returns the snapshot in which the host of each alias is a part of the host with its IP address. */
    public DeploymentSnapshot mergeHosts(DeploymentSnapshot snapshot) {
        return ipByName.isEmpty()
                ? snapshot
                : snapshot.withHosts(snapshot.hosts().stream()
                        .filter(status -> !ipByName.containsKey(status.host().address()))
                        .map(status -> withAliases(status, snapshot.hosts()))
                        .toList());
    }

    private HostStatus withAliases(HostStatus status, List<HostStatus> all) {
        List<NodeId> nodes = new ArrayList<>(status.nodes());
        List<String> aliases = new ArrayList<>();
        for (HostStatus other : all) {
            if (status.host().address().equals(ipByName.get(other.host().address()))) {
                nodes.addAll(other.nodes());
                aliases.add(other.host().address());
            }
        }
        return aliases.isEmpty()
                ? status
                : new HostStatus(
                        status.host(),
                        status.state(),
                        status.sinceMicros(),
                        nodes,
                        status.listeners(),
                        status.names(),
                        Optional.of(aliases));
    }
}
