package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Gives a snapshot one host for each machine, and each host its zone. */
public final class HostGrouping {
    private HostGrouping() {}

    /** A server, or without an id a Sentinel, and the host at its address. */
    private record Member(Optional<NodeId> server, NodeAddress address, HostStatus host) {}

    /** Groups a snapshot that follows another, and shares its hosts if they are equal: thousands of snapshots are kept. */
    public static DeploymentSnapshot apply(
            DeploymentSnapshot polled, FailureDomains domains, DeploymentSnapshot before) {
        DeploymentSnapshot grouped = apply(polled, domains);
        return grouped.hosts().equals(before.hosts()) ? grouped.withHosts(before.hosts()) : grouped;
    }

    /** @param polled has a host for each address, or the hosts of a lab */
    public static DeploymentSnapshot apply(DeploymentSnapshot polled, FailureDomains domains) {
        if (domains.equals(FailureDomains.NONE)) {
            return polled;
        }
        Map<NodeId, ClusterNode> servers = polled.topology().byId();
        List<HostStatus> machines = domains.machines().isEmpty() ? polled.hosts() : machines(polled, domains);
        return polled.withHosts(
                machines.stream().map(host -> withZones(host, servers, domains)).toList());
    }

    private static List<HostStatus> machines(DeploymentSnapshot polled, FailureDomains domains) {
        Map<NodeId, ClusterNode> servers = polled.topology().byId();
        Map<String, List<Member>> byMachine = new LinkedHashMap<>();
        for (HostStatus host : polled.hosts()) {
            BiConsumer<Optional<String>, Member> add = (machine, member) -> byMachine
                    .computeIfAbsent(machine.orElse(host.host().address()), _ -> new ArrayList<>())
                    .add(member);
            host.nodes().stream()
                    .flatMap(id -> Stream.ofNullable(servers.get(id)))
                    .forEach(node -> add.accept(
                            domains.namedMachineOf(node), new Member(Optional.of(node.id()), node.address(), host)));
            polled.sentinels().all().stream()
                    .map(SentinelReports.SentinelReport::address)
                    .filter(host::has)
                    .forEach(address ->
                            add.accept(domains.namedMachineOf(address), new Member(Optional.empty(), address, host)));
        }
        Map<Host, Long> machinesAtAddress = byMachine.values().stream()
                .flatMap(members ->
                        members.stream().map(member -> member.host().host()).distinct())
                .collect(Collectors.groupingBy(host -> host, Collectors.counting()));
        return byMachine.entrySet().stream()
                .map(machine -> machine(
                        machine.getKey(),
                        machine.getValue(),
                        machine.getValue().stream()
                                .anyMatch(member -> machinesAtAddress.getOrDefault(
                                                member.host().host(), 0L)
                                        > 1)))
                .toList();
    }

    private static HostStatus machine(String name, List<Member> members, boolean sharesAddress) {
        HostStatus first = members.getFirst().host();
        List<String> aliases = members.stream()
                .map(Member::address)
                .filter(address -> !address.machine().equals(name))
                .map(NodeAddress::host)
                .distinct()
                .toList();
        return new HostStatus(
                members.stream()
                        .map(member -> member.host().host())
                        .filter(host -> host.address().equals(name))
                        .findFirst()
                        .orElseGet(() -> new Host(name, name)),
                first.state(),
                first.sinceMicros(),
                members.stream().flatMap(member -> member.server().stream()).toList(),
                sharesAddress
                        ? Optional.of(members.stream().map(Member::address).toList())
                        : Optional.empty(),
                first.names(),
                Optional.of(aliases).filter(any -> !any.isEmpty()));
    }

    private static HostStatus withZones(HostStatus host, Map<NodeId, ClusterNode> servers, FailureDomains domains) {
        Optional<String> zone = Stream.concat(
                        Stream.of(host.host().address(), host.host().name()),
                        host.aliases().stream().flatMap(List::stream))
                .flatMap(name -> domains.zoneOfMachine(name).stream())
                .findFirst();
        Map<NodeId, String> others = new TreeMap<>();
        for (NodeId id : host.nodes()) {
            Optional.ofNullable(servers.get(id))
                    .flatMap(domains::zoneOf)
                    .filter(own -> !zone.equals(Optional.of(own)))
                    .ifPresent(own -> others.put(id, own));
        }
        return host.inZone(zone).withOtherZones(others);
    }
}
