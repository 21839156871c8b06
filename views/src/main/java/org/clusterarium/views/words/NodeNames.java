package org.clusterarium.views.words;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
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
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Short names of nodes for a screen. Nodes of a lab have {@link LabNames} from their first role on, and n1, n2 … before. Other nodes are named by the host's number and the port, e.g.
 * {@code 01:6382}; the whole host name where it does not end in digits. A host that has no name but an address is named in full, and left out where it is the only
 * one. Nodes that a snapshot does not know are named by the start of their id.
 */
public final class NodeNames {
    /** The maximum length of a host name, in characters. */
    private static final int MAX_HOST_NAME_LENGTH = 24;

    private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

    /** A dozen views name the nodes of the same snapshot in one frame. */
    private static final AtomicReference<NodeNames> LATEST = new AtomicReference<>();

    private final Map<NodeId, String> names;
    private final Optional<String> onlyHost;
    private final DeploymentSnapshot snapshot;

    private NodeNames(Map<NodeId, String> names, DeploymentSnapshot snapshot) {
        this.names = names;
        this.snapshot = snapshot;
        onlyHost = onlyHost(snapshot);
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
        Map<NodeId, ClusterNode> nodes = snapshot.topology().byId();
        Map<NodeId, String> names = new LinkedHashMap<>();
        Optional<String> onlyHost = onlyHost(snapshot);
        nodes.forEach((id, node) -> names.put(id, node.name()));
        for (HostStatus host : snapshot.hosts()) {
            for (NodeId id : host.nodes()) {
                ClusterNode node = nodes.get(id);
                if (node != null) {
                    // logs may tell no address of a node
                    boolean isLocated =
                            !node.address().host().isEmpty() && node.address().port() != 0;
                    names.put(id, isLocated ? of(onlyHost, host.host().name(), node.address()) : unlocated(node));
                }
            }
        }
        keepApart(names, nodes);
        snapshot.sentinels()
                .addresses()
                .forEach((id, address) ->
                        names.computeIfAbsent(id, unseen -> of(onlyHost, hostName(snapshot, address), address)));
        // a Sentinel before 6.2 does not tell its id, by which the others vote for it
        snapshot.sentinels().all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .flatMap(master -> master.sentinels().stream())
                .filter(peer -> NodeId.isValid(peer.id()))
                .forEach(peer -> names.computeIfAbsent(
                        new NodeId(peer.id()),
                        unseen -> of(onlyHost, hostName(snapshot, peer.address()), peer.address())));
        numberServers(snapshot, names);
        names.putAll(new LabNames(snapshot.hosts()).all());
        return new NodeNames(names, snapshot);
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

    private static String unlocated(ClusterNode node) {
        return node.address().host().isEmpty()
                ? node.id().shortForm()
                : shorten(node.address().host());
    }

    /** Gives nodes their whole address if shortening has made their names equal. */
    private static void keepApart(Map<NodeId, String> names, Map<NodeId, ClusterNode> nodes) {
        Map<String, Integer> uses = new HashMap<>();
        names.values().forEach(name -> uses.merge(name, 1, Integer::sum));
        nodes.forEach((id, node) -> {
            if (uses.getOrDefault(names.get(id), 0) > 1) {
                names.put(id, node.name());
            }
        });
    }

    /** The address of the host if there is just one and it has no other name. */
    private static Optional<String> onlyHost(DeploymentSnapshot snapshot) {
        return snapshot.hosts().size() == 1
                ? Optional.of(snapshot.hosts().getFirst().host().name()).filter(NodeNames::isAddress)
                : Optional.empty();
    }

    /** Returns a copy that names nodes which the snapshot does not know by their addresses. */
    public NodeNames with(Map<NodeId, NodeAddress> others) {
        Map<NodeId, String> all = new LinkedHashMap<>(names);
        others.forEach((id, address) -> all.computeIfAbsent(id, unseen -> at(address)));
        return new NodeNames(all, snapshot);
    }

    /** Returns a copy with the names that nodes had in an earlier snapshot, for those that are gone. */
    public NodeNames with(DeploymentSnapshot earlier) {
        NodeNames then = of(earlier);
        Map<NodeId, String> all = new LinkedHashMap<>(then.names);
        // events name a Sentinel by its address
        earlier.sentinels().all().forEach(one -> all.put(AddressId.of(one.address()), then.of(one.key())));
        all.putAll(names);
        return new NodeNames(all, snapshot);
    }

    /** Returns a copy with the names that new nodes of a lab get by a plan. */
    public NodeNames after(Plan plan) {
        LabNames lab = new LabNames(snapshot.hosts());
        if (lab.all().isEmpty()) {
            return this;
        }
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.MoveSlots moved) {
                lab.addMaster(moved.move().target());
            } else if (step instanceof PlanStep.Replicate follows) {
                lab.addReplica(follows.node(), follows.master());
            }
        }
        Map<NodeId, String> all = new LinkedHashMap<>(names);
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
            if (plan.node(id).filter(node -> !isAddress(node.host())).isPresent()) {
                all.put(id, name);
            }
        });
        return new NodeNames(all, snapshot);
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

    /** Whether the nodes have the names of a lab. */
    public boolean hasLabNames() {
        return !new LabNames(snapshot.hosts()).all().isEmpty();
    }

    /** What a node at this address would be called. */
    public String at(NodeAddress address) {
        return of(onlyHost, address.host(), address);
    }

    /** The name of the server or Sentinel at this address. */
    public String ofAddress(NodeAddress address) {
        NodeId id = snapshot.sentinels().all().stream()
                .filter(sentinel -> sentinel.address().hostAndPort().equals(address.hostAndPort()))
                .map(SentinelReports.SentinelReport::key)
                .findFirst()
                .orElseGet(() -> AddressId.of(address));
        return names.getOrDefault(id, of(onlyHost, hostName(snapshot, address), address));
    }

    /** The name of the node to which an error such as {@code MOVED 866 10.0.0.1:7000} sends the client; its address if it is unknown. */
    public String ofRedirection(String error) {
        return ofHostAndPort(error.substring(error.lastIndexOf(' ') + 1));
    }

    /** The name of the server at {@code host:port}; that text if the server is unknown. */
    public String ofHostAndPort(String address) {
        return snapshot.topology().nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(address))
                .map(node -> of(node.id()))
                .findFirst()
                .orElse(address);
    }

    private static String of(Optional<String> onlyHost, String hostName, NodeAddress address) {
        return onlyHost.equals(Optional.of(hostName)) ? Integer.toString(address.port()) : of(hostName, address);
    }

    private static String hostName(DeploymentSnapshot snapshot, NodeAddress address) {
        return snapshot.hostAt(address).map(Host::name).orElse(address.host());
    }

    /** The name that a node will have on a host. */
    public static String of(String hostName, NodeAddress address) {
        if (hostName.indexOf(':') >= 0) {
            return "[" + hostName + "]:" + address.port();
        }
        return (isAddress(hostName) ? hostName : shortHost(hostName)) + ":" + address.port();
    }

    /** Whether it is an IPv4 or IPv6 address. */
    private static boolean isAddress(String hostName) {
        return hostName.indexOf(':') >= 0 || IPV4.matcher(hostName).matches();
    }

    /** The trailing digits of a host name, or the whole name when there are none. */
    private static String shortHost(String hostName) {
        int start = hostName.length();
        while (start > 0 && Character.isDigit(hostName.charAt(start - 1))) {
            start--;
        }
        return shorten(start == hostName.length() ? hostName : hostName.substring(start));
    }

    /** Shortens a long host name by cutting out its middle, because hosts differ at the beginning and the end. */
    public static String shorten(String hostName) {
        return hostName.length() <= MAX_HOST_NAME_LENGTH
                ? hostName
                : hostName.substring(0, MAX_HOST_NAME_LENGTH / 2) + "…"
                        + hostName.substring(hostName.length() - MAX_HOST_NAME_LENGTH / 2 + 1);
    }

    /** The nodes that are named. */
    public ClusterTopology topology() {
        return snapshot.topology();
    }

    /** Whether the snapshot has this node. */
    public boolean isKnown(NodeId id) {
        return names.containsKey(id);
    }

    public String of(NodeId id) {
        return names.getOrDefault(id, id.shortForm());
    }
}
