package org.clusterarium.views.words;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.ShortNames;

/**
 * The names of the nodes of a snapshot. Nodes of a lab have {@link LabNames} from their first role on, and n1, n2 … before. All others have {@link ShortNames}.
 * Nodes that a snapshot does not know are named by the start of their id.
 */
public final class NodeNames implements NodeNaming {
    /** Puts redis-9 before redis-10. */
    public static final Comparator<String> BY_NAME =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** The maximum length of a host name, in characters. */
    private static final int MAX_HOST_NAME_LENGTH = 24;

    /** A dozen views name the nodes of the same snapshot in one frame. */
    private static final AtomicReference<NodeNames> LATEST = new AtomicReference<>();

    private final Map<NodeId, String> names;
    private final ShortNames real;
    private final DeploymentSnapshot snapshot;

    private NodeNames(Map<NodeId, String> names, ShortNames real, DeploymentSnapshot snapshot) {
        this.names = names;
        this.snapshot = snapshot;
        this.real = real;
    }

    /** Names of all nodes of a snapshot. */
    public static NodeNames of(DeploymentSnapshot snapshot) {
        NodeNames known = LATEST.get();
        if (known == null || known.snapshot != snapshot) {
            known = read(snapshot);
            LATEST.set(known);
        }
        return known;
    }

    private static NodeNames read(DeploymentSnapshot snapshot) {
        Map<NodeId, NodeAddress> sentinels =
                new LinkedHashMap<>(snapshot.sentinels().addresses());
        // a Sentinel before 6.2 does not tell its id, by which the others vote for it
        snapshot.sentinels().all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .flatMap(master -> master.sentinels().stream())
                .filter(peer -> NodeId.isValid(peer.id()))
                .forEach(peer -> sentinels.putIfAbsent(new NodeId(peer.id()), peer.address()));
        ShortNames real = ShortNames.of(snapshot.topology(), sentinels, byHostName(snapshot));
        Map<NodeId, String> names = new LinkedHashMap<>();
        snapshot.topology().nodes().forEach(node -> names.put(node.id(), real.of(node.id())));
        names.putAll(real.all());
        numberServers(snapshot, names);
        names.putAll(new LabNames(snapshot.hosts()).all());
        return new NodeNames(names, real, snapshot);
    }

    private static UnaryOperator<NodeAddress> byHostName(DeploymentSnapshot snapshot) {
        Map<String, List<HostStatus>> hosts = snapshot.hosts().stream()
                .filter(one -> !one.host().name().equals(one.host().address())
                        && NodeAddress.isHost(one.host().name()))
                .collect(Collectors.groupingBy(one -> one.host().address()));
        return address -> hosts.getOrDefault(address.machine(), List.of()).stream()
                .filter(one -> one.has(address))
                .findFirst()
                .map(one -> new NodeAddress(one.host().name(), address.port(), 0))
                .orElse(address);
    }

    /** Numbers the servers of a lab host by host, as the placeholders of lessons do. Their ports are the same on all hosts. */
    private static void numberServers(DeploymentSnapshot snapshot, Map<NodeId, String> names) {
        List<NodeId> servers = snapshot.hosts().stream()
                .filter(host -> host.names().isPresent())
                .flatMap(host -> host.nodes().stream())
                .toList();
        for (int i = 0; i < servers.size(); i++) {
            names.replace(servers.get(i), "n" + (i + 1));
        }
    }

    /** Returns a copy that names nodes which the snapshot does not know by their addresses. */
    public NodeNames with(Map<NodeId, NodeAddress> others) {
        Map<NodeId, String> all = new LinkedHashMap<>(names);
        others.forEach((id, address) -> all.computeIfAbsent(id, unseen -> real.ofAddress(address)));
        return new NodeNames(all, real, snapshot);
    }

    /** Returns a copy with the names that nodes had in an earlier snapshot, for those that are gone. */
    public NodeNames with(DeploymentSnapshot earlier) {
        NodeNames then = of(earlier);
        Map<NodeId, String> all = new LinkedHashMap<>(then.names);
        // events name a Sentinel by its address
        earlier.sentinels().all().forEach(one -> all.put(AddressId.of(one.address()), then.of(one.key())));
        all.putAll(names);
        return new NodeNames(all, real, snapshot);
    }

    /** Returns a copy with the names that new nodes get by a plan. */
    public NodeNames after(Plan plan) {
        LabNames lab = new LabNames(snapshot.hosts());
        Map<NodeId, NodeAddress> newcomers = new LinkedHashMap<>();
        plan.nodes().forEach(node -> newcomers.put(node.id(), node.address()));
        NodeNames joined = with(newcomers);
        if (lab.all().isEmpty()) {
            return joined;
        }
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.MoveSlots moved) {
                lab.addMaster(moved.move().target());
            } else if (step instanceof PlanStep.Replicate follows) {
                lab.addReplica(follows.node(), follows.master());
            }
        }
        Map<NodeId, String> all = new LinkedHashMap<>(joined.names);
        for (NodeAddress sentinel : newSentinels(plan)) {
            NodeId id = AddressId.of(sentinel);
            Optional<String> started = nameOfStartedSentinel(sentinel);
            if (started.isEmpty()) {
                lab.addSentinel(id);
            }
            started.or(() -> lab.of(id)).ifPresent(name -> all.put(id, name));
        }
        lab.all().forEach((id, name) -> {
            // a server of the user that joins a lab keeps its address
            if (plan.node(id)
                    .filter(node -> !NodeAddress.IpText.isAddress(node.host()))
                    .isPresent()) {
                all.put(id, name);
            }
        });
        return new NodeNames(all, real, snapshot);
    }

    /** The name that a lab has given to the newest process on this host, if no report has it. The wizard starts a Sentinel before its plan is applied. */
    private Optional<String> nameOfStartedSentinel(NodeAddress sentinel) {
        return snapshot.hosts().stream()
                .filter(host -> host.has(sentinel))
                .flatMap(host -> host.names().orElse(Map.of()).entrySet().stream())
                .filter(named -> snapshot.topology().node(named.getKey()).isEmpty()
                        && snapshot.sentinels().byKey(named.getKey()).isEmpty())
                .map(Map.Entry::getValue)
                .filter(LabNames::isOfSentinel)
                .reduce((older, newer) -> newer);
    }

    /** The Sentinels that a plan adds. */
    public List<NodeAddress> newSentinels(Plan plan) {
        return plan.steps().stream()
                .flatMap(step ->
                        step instanceof SentinelStep.Monitor monitor ? Stream.of(monitor.sentinel()) : Stream.empty())
                .distinct()
                .filter(address -> snapshot.sentinels().all().stream()
                        .noneMatch(known -> known.address().hostAndPort().equals(address.hostAndPort())))
                .toList();
    }

    @Override
    public String ofAddress(NodeAddress address) {
        NodeId id = snapshot.sentinels().all().stream()
                .filter(sentinel -> sentinel.address().hostAndPort().equals(address.hostAndPort()))
                .map(SentinelReports.SentinelReport::key)
                .findFirst()
                .orElseGet(() -> AddressId.of(address));
        return Optional.ofNullable(names.get(id))
                .orElseGet(() -> ofHostAndPort(address.hostAndPort(), real.ofAddress(address)));
    }

    @Override
    public Optional<NodeAddress> addressOf(NodeId node) {
        return real.addressOf(node);
    }

    /** What a host is called in the names of its nodes. */
    public String ofHost(HostStatus host) {
        List<String> announced = host.nodes().stream()
                .flatMap(node -> snapshot.topology().node(node).stream())
                .map(ClusterNode::hostname)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return real.host(
                announced.size() == 1 ? announced.getFirst() : host.host().name());
    }

    /** The names of hosts, and what the names of real servers leave out. */
    public ShortNames real() {
        return real;
    }

    /** The name of the node to which an error such as {@code MOVED 866 10.0.0.1:7000} sends the client; its address if it is unknown. */
    public String ofRedirection(String error) {
        return ofHostAndPort(error.substring(error.lastIndexOf(' ') + 1));
    }

    /** The name of the server at {@code host:port}; that text if the server is unknown. */
    public String ofHostAndPort(String address) {
        return ofHostAndPort(address, address);
    }

    private String ofHostAndPort(String address, String otherwise) {
        return snapshot.topology().nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(address))
                .map(node -> of(node.id()))
                .findFirst()
                .orElse(otherwise);
    }

    /** Shortens a long host name by cutting out its middle, because hosts differ at the beginning and the end. */
    public static String shorten(String hostName) {
        return hostName.length() <= MAX_HOST_NAME_LENGTH
                ? hostName
                : hostName.substring(0, MAX_HOST_NAME_LENGTH / 2) + "…"
                        + hostName.substring(hostName.length() - MAX_HOST_NAME_LENGTH / 2 + 1);
    }

    /** The snapshot whose nodes are named. */
    public DeploymentSnapshot snapshot() {
        return snapshot;
    }

    /** Whether the nodes are those of a lab, live or recorded. */
    public boolean isOfLab() {
        return snapshot.hosts().stream().anyMatch(host -> host.names().isPresent());
    }

    /** The nodes that are named. */
    public ClusterTopology topology() {
        return snapshot.topology();
    }

    /** Whether the snapshot has this node. */
    public boolean isKnown(NodeId id) {
        return names.containsKey(id);
    }

    @Override
    public String of(NodeId id) {
        return names.getOrDefault(id, id.shortForm());
    }
}
