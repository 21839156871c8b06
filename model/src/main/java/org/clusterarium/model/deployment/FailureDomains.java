package org.clusterarium.model.deployment;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Says on which machine and in which zone a server or Sentinel runs. Without an entry, its address stands for its machine, and its zone is unknown.
 *
 * <p>A key is a node id, {@code host:port}, or a host; the more exact one counts. Outside a cluster, the id is the {@link AddressId}.
 *
 * @param machines the name of the machine, by key
 * @param zones the name of the zone, by key or by the name of a machine
 * @param pods the name of the pod, by key
 */
public record FailureDomains(Map<String, String> machines, Map<String, String> zones, Map<String, String> pods) {
    public static final FailureDomains NONE = new FailureDomains(Map.of(), Map.of());

    public FailureDomains {
        machines = Collections.unmodifiableMap(new TreeMap<>(machines));
        zones = Collections.unmodifiableMap(new TreeMap<>(zones));
        pods = Map.copyOf(pods);
    }

    /** Knows no pods. */
    public FailureDomains(Map<String, String> machines, Map<String, String> zones) {
        this(machines, zones, Map.of());
    }

    /** Knows the pod of each key. Its machine is its Kubernetes node. */
    public static FailureDomains ofPods(Map<String, Pod> byKey) {
        Map<String, String> machines = new TreeMap<>();
        Map<String, String> zones = new TreeMap<>();
        Map<String, String> pods = new TreeMap<>();
        byKey.forEach((key, pod) -> {
            pods.put(key, pod.name());
            machines.put(key, pod.node().name());
            if (!pod.node().zone().isEmpty()) {
                zones.put(pod.node().name(), pod.node().zone());
            }
        });
        machines.values().removeIf(String::isEmpty);
        return new FailureDomains(machines, zones, pods);
    }

    /** Gives each server that announces no host name that of its pod. Only for merged topologies: views say what servers announce. */
    public ClusterTopology named(ClusterTopology servers) {
        return pods.isEmpty()
                ? servers
                : servers.with(servers.nodes().stream()
                        .map(node -> find(pods, () -> keys(node))
                                .filter(_ -> node.hostname().isEmpty())
                                .map(node::named)
                                .orElse(node))
                        .toList());
    }

    /** Knows the machine of each of these nodes, and no zone. */
    public static FailureDomains ofMachines(Map<NodeId, String> byNode) {
        Map<String, String> machines = new TreeMap<>();
        byNode.forEach((node, machine) -> machines.put(node.value(), machine));
        return new FailureDomains(machines, Map.of());
    }

    /** Knows the hosts of these processes of a lab, which may all have one IP address. */
    public static FailureDomains ofLab(List<LabNode> processes) {
        Map<String, String> machines = new TreeMap<>();
        for (LabNode process : processes) {
            machines.put(process.id().value(), process.host().name());
            machines.put(process.address().hostAndPort(), process.host().name());
        }
        return new FailureDomains(machines, Map.of());
    }

    /** What the hosts of a snapshot say. */
    public static FailureDomains of(DeploymentSnapshot snapshot) {
        Map<String, String> machines = new TreeMap<>();
        Map<String, String> zones = new TreeMap<>();
        for (HostStatus host : snapshot.hosts()) {
            String name = host.host().name();
            host.nodes().forEach(node -> machines.put(node.value(), name));
            snapshot.sentinels().all().stream()
                    .filter(sentinel -> host.has(sentinel.address()))
                    .forEach(sentinel -> machines.putIfAbsent(sentinel.address().hostAndPort(), name));
            host.zone().ifPresent(zone -> zones.put(name, zone));
            host.otherZones().ifPresent(own -> own.forEach((node, zone) -> zones.put(node.value(), zone)));
        }
        return new FailureDomains(machines, zones);
    }

    public String machineOf(ClusterNode node) {
        return namedMachineOf(node).orElse(node.address().machine());
    }

    /** The machine of a Sentinel, or of a server that is no member yet. */
    public String machineOf(NodeAddress address) {
        return namedMachineOf(address).orElse(address.machine());
    }

    /** Empty if only its address stands for its machine. */
    public Optional<String> namedMachineOf(ClusterNode node) {
        return find(machines, () -> keys(node));
    }

    /** Empty if only its address stands for its machine. */
    public Optional<String> namedMachineOf(NodeAddress address) {
        return find(machines, () -> keys(address));
    }

    public Optional<String> zoneOf(ClusterNode node) {
        return find(zones, () -> Stream.concat(keys(node), Stream.of(machineOf(node))));
    }

    /** The zone of a Sentinel, or of a server that is no member yet. */
    public Optional<String> zoneOf(NodeAddress address) {
        return find(zones, () -> Stream.concat(keys(address), Stream.of(machineOf(address))));
    }

    public Optional<String> zoneOfMachine(String machine) {
        return Optional.ofNullable(zones.get(machine));
    }

    /** Whether both nodes are known to be in one zone. */
    public boolean shareZone(ClusterNode one, ClusterNode other) {
        return zoneOf(one).isPresent() && zoneOf(one).equals(zoneOf(other));
    }

    /** Whether each node has a zone, and there are several. Only then can anything be promised about the loss of a zone. */
    public boolean spansZones(ClusterTopology servers) {
        Set<Optional<String>> all = servers.nodes().stream()
                .filter(ClusterNode::isMember)
                .map(this::zoneOf)
                .collect(Collectors.toSet());
        return all.size() > 1 && !all.contains(Optional.<String>empty());
    }

    /** Returns the entries of both. For a key that both have, this value counts. */
    public FailureDomains over(FailureDomains weaker) {
        Map<String, String> allMachines = new TreeMap<>(weaker.machines);
        Map<String, String> allZones = new TreeMap<>(weaker.zones);
        allMachines.putAll(machines);
        allZones.putAll(zones);
        return new FailureDomains(allMachines, allZones, pods.isEmpty() ? weaker.pods : pods);
    }

    /**
     * Adds what the servers say about themselves, where no entry says otherwise. If all nodes with a zone on a machine agree, the whole machine is in that zone.
     *
     * @param reported the {@code availability-zone} of each server that has one
     */
    public FailureDomains withReported(ClusterTopology servers, Map<NodeId, String> reported) {
        if (zones.isEmpty() && reported.isEmpty()) {
            return this;
        }
        Map<String, String> all = new TreeMap<>(zones);
        reported.forEach((node, zone) -> all.putIfAbsent(node.value(), zone));
        Map<String, Set<String>> byMachine = new TreeMap<>();
        for (ClusterNode node : servers.nodes()) {
            zoneOf(node).or(() -> Optional.ofNullable(reported.get(node.id()))).ifPresent(zone -> {
                all.put(node.id().value(), zone);
                byMachine.computeIfAbsent(machineOf(node), _ -> new TreeSet<>()).add(zone);
            });
        }
        byMachine.forEach((machine, found) -> {
            if (found.size() == 1) {
                all.putIfAbsent(machine, found.iterator().next());
            }
        });
        return new FailureDomains(machines, all);
    }

    private static Optional<String> find(Map<String, String> entries, Supplier<Stream<String>> keys) {
        return entries.isEmpty()
                ? Optional.empty()
                : keys.get().filter(entries::containsKey).findFirst().map(entries::get);
    }

    private static Stream<String> keys(ClusterNode node) {
        NodeAddress address = node.address();
        NodeAddress named = node.namedAddress().orElse(address);
        return Stream.of(
                node.id().value(), address.hostAndPort(), named.hostAndPort(), address.machine(), named.machine());
    }

    private static Stream<String> keys(NodeAddress address) {
        return Stream.of(AddressId.of(address).value(), address.hostAndPort(), address.machine());
    }
}
