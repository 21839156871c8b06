package org.clusterarium.simulator.twin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Builds a {@link ReplicationTwin} from the reports of servers and Sentinels. */
final class ReplicationCopier {
    private static final String PRIORITY = "replica-priority";

    /** The options that are copied. They decide which replica is promoted, which writes are accepted, and what survives a restart. */
    private static final Set<String> COPIED =
            Set.of(PRIORITY, "appendonly", "save", "min-replicas-to-write", "min-replicas-max-lag");

    private final DeploymentSnapshot snapshot;
    private final Map<NodeId, Map<String, String>> configuration;
    private final SentinelReports reports;
    private final LabNames names;
    /** The ports of each host, by the host's name. */
    private final Map<String, HostPorts> portsByHost = new LinkedHashMap<>();
    /** Where the copies are, by the addresses of the originals. */
    private final Map<String, NodeAddress> copies = new LinkedHashMap<>();

    ReplicationCopier(DeploymentSnapshot snapshot, Map<NodeId, Map<String, String>> configuration) {
        this.snapshot = snapshot;
        this.configuration = configuration;
        this.reports = snapshot.sentinels();
        this.names = new LabNames(snapshot.hosts());
    }

    /** A server of the original deployment. */
    private record Original(NodeId id, NodeAddress address, Optional<NodeId> master, Host host) {}

    ReplicationTwin copy() {
        requireKnownSettings();
        reports.masterNames().forEach(this::requireOrdinarySuccessor);
        List<Original> originals = originals();
        originals.forEach(one -> copies.put(
                one.address().hostAndPort(),
                portsOf(one.host()).next(one.address().port())));
        Set<Integer> ports = copies.values().stream().map(NodeAddress::port).collect(Collectors.toSet());
        List<ReplicationTwin.Server> servers =
                originals.stream().map(one -> server(one, originals)).toList();
        List<ReplicationTwin.Sentinel> sentinels = new ArrayList<>();
        for (SentinelReport sentinel : reports.all()) {
            Host host = TwinAddresses.hostAt(snapshot, sentinel.address());
            NodeAddress copy = portsOf(host).next(sentinel.address().port(), ports);
            copies.put(sentinel.address().hostAndPort(), copy);
            sentinels.add(new ReplicationTwin.Sentinel(
                    host.name(), copy, sentinel.key(), !isAlive(sentinel), names.of(sentinel.key())));
        }
        List<ReplicationTwin.Monitor> monitors =
                reports.masterNames().stream().map(this::monitor).toList();
        return new ReplicationTwin(
                portsByHost.values().stream().map(HostPorts::host).toList(),
                servers,
                sentinels,
                monitors,
                Twin.version(snapshot));
    }

    /** Throws if the Sentinels' settings are unknown. Without them the successor and the time of a failover would be a guess. */
    private void requireKnownSettings() {
        if (!reports.isEmpty() && reports.masterNames().isEmpty()) {
            throw new IllegalArgumentException("None of the Sentinels at "
                    + reports.all().stream()
                            .map(one -> one.address().hostAndPort())
                            .collect(Collectors.joining(", "))
                    + " tells how it watches the masters, so their quorum and timeouts cannot be copied");
        }
        for (String name : reports.masterNames()) {
            if (reports.opinions(name).isEmpty()) {
                throw new IllegalArgumentException("No Sentinel that watches " + name
                        + " answers, so it is not known who is its master now, and who would replace it");
            }
        }
    }

    /** Throws if the failover of the copy would go better than the real one. Simulated replicas have all data, and refuse no Sentinel. */
    private void requireOrdinarySuccessor(String name) {
        FailoverOutlook outlook = FailoverOutlook.of(reports, name);
        String successors =
                outlook.successors().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", "));
        if (outlook.hindrance() == FailoverOutlook.Obstacle.NO_DATA) {
            throw new IllegalArgumentException(
                    "The Sentinels would promote " + successors
                            + ", which has no copy of the data. The keys would be lost, and a simulation would not show that. Wait for its sync");
        } else if (outlook.hindrance() == FailoverOutlook.Obstacle.NO_RIGHTS) {
            throw new IllegalArgumentException("The Sentinels lack the rights to promote " + successors
                    + ", and a simulation would not show that. sentinel check names the rights");
        }
    }

    /** The servers in the snapshot, plus dead ones that only Sentinels remember. */
    private List<Original> originals() {
        Map<String, Original> found = new LinkedHashMap<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            Host host = snapshot.hosts().stream()
                    .filter(status -> status.nodes().contains(node.id()))
                    .map(status -> TwinAddresses.of(snapshot, status))
                    .findFirst()
                    .orElseGet(() -> TwinAddresses.hostAt(snapshot, node.address()));
            found.put(node.address().hostAndPort(), new Original(node.id(), node.address(), node.masterId(), host));
        }
        for (String name : reports.masterNames()) {
            MasterReport master = leading(name);
            NodeId first = AddressId.of(master.instance().address());
            for (NodeAddress server : master.servers()) {
                Optional<NodeId> followed = Optional.of(first).filter(id -> !id.equals(AddressId.of(server)));
                found.putIfAbsent(
                        server.hostAndPort(),
                        new Original(AddressId.of(server), server, followed, TwinAddresses.hostAt(snapshot, server)));
            }
        }
        return List.copyOf(found.values());
    }

    private MasterReport leading(String name) {
        return reports.leading(name).orElseThrow().master();
    }

    private HostPorts portsOf(Host host) {
        return portsByHost.computeIfAbsent(host.name(), unseen -> new HostPorts(host));
    }

    private ReplicationTwin.Server server(Original one, List<Original> all) {
        NodeAddress copy = copyOf(one.address());
        NodeAddress master = one.master()
                .flatMap(id ->
                        all.stream().filter(other -> other.id().equals(id)).findFirst())
                .map(other -> copyOf(other.address()))
                .orElse(copy);
        return new ReplicationTwin.Server(
                one.host().name(), copy, master, isDown(one), settings(one), names.of(one.id()));
    }

    private NodeAddress copyOf(NodeAddress original) {
        return java.util.Objects.requireNonNull(copies.get(original.hostAndPort()));
    }

    /** Whether the server is dead. If it does not answer us and its process state is unknown, the Sentinels decide: they may still reach it. */
    private boolean isDown(Original server) {
        NodeStatus status = snapshot.nodes().get(server.id());
        if (status != null && (status.reachable() || status.process() != ProcessState.UNKNOWN)) {
            return status.process() == ProcessState.KILLED;
        }
        return reports.nameOf(server.address())
                .map(this::leading)
                .flatMap(master -> instance(master, server.address()))
                .filter(instance -> instance.state() == DownState.UP)
                .isEmpty();
    }

    private static Optional<InstanceReport> instance(MasterReport master, NodeAddress server) {
        return master.instance().address().hostAndPort().equals(server.hostAndPort())
                ? Optional.of(master.instance())
                : master.replica(server).map(ReplicaReport::instance);
    }

    private Map<String, String> settings(Original one) {
        Map<String, String> settings = new TreeMap<>();
        reports.nameOf(one.address())
                .flatMap(name -> leading(name).replica(one.address()))
                .filter(replica -> !replica.instance().id().isEmpty())
                .ifPresent(replica -> settings.put(PRIORITY, Integer.toString(replica.priority())));
        configuration.getOrDefault(one.id(), Map.of()).forEach((name, value) -> {
            if (COPIED.contains(name)) {
                settings.put(name, value);
            }
        });
        return settings;
    }

    /** Whether the Sentinel replies to us, or another Sentinel reaches it. */
    private boolean isAlive(SentinelReport sentinel) {
        return sentinel.answers()
                || reports.masterNames().stream()
                        .flatMap(name -> reports.opinions(name).stream())
                        .flatMap(opinion -> opinion.master().sentinels().stream())
                        .anyMatch(other -> other.isUsable()
                                && other.address()
                                        .hostAndPort()
                                        .equals(sentinel.address().hostAndPort()));
    }

    private ReplicationTwin.Monitor monitor(String name) {
        SentinelReports.Opinion opinion = reports.leading(name).orElseThrow();
        MasterReport master = opinion.master();
        List<NodeAddress> watching = new ArrayList<>();
        for (SentinelReport sentinel : reports.all()) {
            String address = sentinel.address().hostAndPort();
            boolean isKnown = master.sentinels().stream()
                    .anyMatch(other -> other.address().hostAndPort().equals(address));
            if (isKnown || sentinel.master(name).isPresent()) {
                watching.add(copyOf(sentinel.address()));
            }
        }
        return new ReplicationTwin.Monitor(
                name, copyOf(master.instance().address()), master.configEpoch(), master.settings(), watching);
    }
}
