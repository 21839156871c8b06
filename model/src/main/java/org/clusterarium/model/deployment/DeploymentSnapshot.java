package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;

/**
 * A deployment at a moment: all that a view needs to draw it, immutable.
 *
 * @param timeMicros of the deployment's clock
 * @param topology the view of the most knowledgeable reachable node; killed nodes stay in it with what was last known
 * @param nodes by id, in topology order
 * @param views the cluster as each node that answered describes it itself, without times of pings and pongs, so that equal views of different moments are equal; in
 *     order of id, empty where no node was asked
 * @param links the bus connections as each node last reported them, some seconds old; empty for servers before redis 7.0, and in recordings
 * @param sentinels the reports of the Sentinels that monitor its masters; empty where there are none
 * @param stretches whether clients are served, as the ledger has decided it; empty if no ledger has judged this snapshot
 */
public record DeploymentSnapshot(
        long timeMicros,
        ClusterTopology topology,
        List<HostStatus> hosts,
        Map<NodeId, NodeStatus> nodes,
        ClusterHealth health,
        ProbeReport probe,
        Map<NodeId, ClusterTopology> views,
        Map<NodeId, List<BusLink>> links,
        SentinelReports sentinels,
        @RecordCodec.SinceFormat2 List<Stretch> stretches) {
    public static final DeploymentSnapshot EMPTY = new DeploymentSnapshot(
            0, ClusterTopology.EMPTY, List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);

    /** The longest regular pause between two polls is 3 s. */
    private static final long MAX_ANSWER_AGE_MICROS = 5_000_000;

    /** A server that stops can have answered others for this long after its last answer to this program. */
    private static final long POLL_GAP_MICROS = 3_000_000;

    public DeploymentSnapshot {
        hosts = List.copyOf(hosts);
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        views = Collections.unmodifiableMap(new TreeMap<>(views));
        links = Map.copyOf(links);
        stretches = List.copyOf(stretches);
    }

    /** Creates a snapshot that no ledger has judged. */
    public DeploymentSnapshot(
            long timeMicros,
            ClusterTopology topology,
            List<HostStatus> hosts,
            Map<NodeId, NodeStatus> nodes,
            ClusterHealth health,
            ProbeReport probe,
            Map<NodeId, ClusterTopology> views,
            Map<NodeId, List<BusLink>> links,
            SentinelReports sentinels) {
        this(timeMicros, topology, hosts, nodes, health, probe, views, links, sentinels, List.of());
    }

    /** Creates a snapshot without bus connections. */
    public DeploymentSnapshot(
            long timeMicros,
            ClusterTopology topology,
            List<HostStatus> hosts,
            Map<NodeId, NodeStatus> nodes,
            ClusterHealth health,
            ProbeReport probe,
            Map<NodeId, ClusterTopology> views) {
        this(timeMicros, topology, hosts, nodes, health, probe, views, Map.of(), SentinelReports.EMPTY);
    }

    /** Creates a snapshot without the views of single nodes. */
    public DeploymentSnapshot(
            long timeMicros,
            ClusterTopology topology,
            List<HostStatus> hosts,
            Map<NodeId, NodeStatus> nodes,
            ClusterHealth health,
            ProbeReport probe) {
        this(timeMicros, topology, hosts, nodes, health, probe, Map.of());
    }

    /** The state of a node's process; {@link ProcessState#UNKNOWN} also for a node that this snapshot does not know. */
    public ProcessState process(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status == null ? ProcessState.UNKNOWN : status.process();
    }

    /** Whether the node answered when it was asked last. */
    public boolean answers(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null && status.reachable();
    }

    /** The time of the newest answer, if it is too old to stand for this moment. Empty otherwise, and if no node answers. Both are microseconds of the deployment's clock. */
    public OptionalLong staleSince(long nowMicros) {
        return nodes.values().stream().filter(NodeStatus::reachable).mapToLong(NodeStatus::asOfMicros).max().stream()
                .filter(newest -> nowMicros - newest > MAX_ANSWER_AGE_MICROS)
                .findAny();
    }

    /** The slots whose owner does not answer this program, while nothing proves that clients have lost it. */
    public SlotSet unreadSlots() {
        return SlotSet.union(topology.owners().stream()
                        .filter(owner -> !answers(owner.id()))
                        .map(ClusterNode::slots))
                .and(slotsWith(Service.UNKNOWN::equals));
    }

    /** Whether the service of some keys is unknown, and for longer than a move or a handover explains. */
    public boolean hasLastingDoubt() {
        return stretches.stream()
                .anyMatch(stretch -> stretch.service().equals(Service.UNKNOWN)
                        && timeMicros - stretch.began().latestMicros() > Tolerances.answerMicros(nodes.size()));
    }

    /** The services of all stretches. Unlike those, they stay the same while slots move. */
    public Set<Service> services() {
        return stretches.stream().map(Stretch::service).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The slots of the stretches whose service meets a condition. */
    public SlotSet slotsWith(Predicate<Service> condition) {
        return SlotSet.union(
                stretches.stream().filter(one -> condition.test(one.service())).map(Stretch::slots));
    }

    /** The masters that run and refuse clients, as the ledger has proven, each with its first cause. */
    public Map<NodeId, Cause> refusingMasters() {
        Map<NodeId, Cause> all = new LinkedHashMap<>();
        for (Service service : services()) {
            if (service instanceof Service.Refused(Cause cause, Optional<NodeId> master)
                    && cause != Cause.LOST
                    && cause != Cause.READ_ONLY) {
                master.ifPresent(id -> all.putIfAbsent(id, cause));
            }
        }
        return all;
    }

    /** The masters that accept writes for the same keys as another one, as the ledger has proven. */
    public Set<NodeId> rivals() {
        return stretches.stream()
                .flatMap(stretch -> stretch.service() instanceof Service.Contested(NodeId one, NodeId other)
                        ? Stream.of(one, other)
                        : Stream.empty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Whether every node that has given its view of the cluster knows all nodes. False without any view. */
    public boolean knowEachOther() {
        return !views.isEmpty()
                && views.values().stream()
                        .allMatch(view -> view.memberCount() == topology.nodes().size());
    }

    /** The masters that clients use, and that refuse writes or new clients, as far as polls prove it; each with one reason. One that refuses the polls too does not count as answering. */
    public Map<NodeId, WriteObstacle> refusals() {
        Map<NodeId, WriteObstacle> all = new LinkedHashMap<>();
        for (ClusterNode master : topology.masters()) {
            NodeStatus status = nodes.get(master.id());
            if (status != null && topology.isServing(master) && !sentinels.haveReplaced(master)) {
                Stream.concat(
                                WriteObstacle.PROVEN.stream(),
                                Stream.of(WriteObstacle.NO_CONNECTIONS, WriteObstacle.ACL, WriteObstacle.BUSY))
                        .filter(status.obstacles()::contains)
                        .findFirst()
                        .ifPresent(reason -> all.put(master.id(), reason));
            }
        }
        return all;
    }

    /** Whether neither a cluster nor Sentinels exist, so that only an operator can replace a master or end a split brain. */
    public boolean isUnwatched() {
        return !topology.has(Capability.SHARDS) && sentinels.isEmpty();
    }

    /** Whether the node had any key at its last answer. */
    public boolean hasKeys(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null && status.keys() > 0;
    }

    /** Whether the node is a master that answers writes with MISCONF, even if Sentinels have replaced it. */
    public boolean isStoppedByDisk(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null
                && topology.node(node).filter(ClusterNode::isMaster).isPresent()
                && (status.obstacles().contains(WriteObstacle.MISCONF)
                        || status.obstacles().contains(WriteObstacle.APPEND_ONLY_FILE));
    }

    /** Whether the node is a master that clients use, and gives no answer at all. */
    public boolean isLostMaster(NodeId node) {
        return !answers(node)
                && !refusesLogin(node)
                && topology.node(node)
                        .filter(master -> topology.isServing(master) && !sentinels.haveReplaced(master))
                        .isPresent();
    }

    /** Whether a server is silent to this program, but has answered its Sentinels since, and none of them misses it. */
    public boolean isReachedOnlyBySentinels(ClusterNode server) {
        NodeStatus status = nodes.get(server.id());
        return status != null
                && !status.reachable()
                && !status.process().isHalted()
                && sentinels.stillReach(server.address(), status.asOfMicros() + POLL_GAP_MICROS);
    }

    /** Whether CLIENT PAUSE is known to hold back the writes of the node. */
    public boolean isPaused(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null && status.obstacles().contains(WriteObstacle.PAUSED);
    }

    /** Whether the node runs, but does not let this program in. */
    public boolean refusesLogin(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null && status.obstacles().contains(WriteObstacle.LOGIN);
    }

    /** Returns a snapshot in which each node that meets the condition has one more obstacle; this one if no node does. */
    public DeploymentSnapshot withObstacle(WriteObstacle obstacle, Predicate<NodeStatus> condition) {
        if (nodes.values().stream().noneMatch(condition)) {
            return this;
        }
        Map<NodeId, NodeStatus> changed = new LinkedHashMap<>(nodes);
        changed.replaceAll((id, status) -> condition.test(status) ? status.with(obstacle) : status);
        return withNodes(changed);
    }

    /** The masters that answer from another process than the last one known at an earlier poll. */
    public List<NodeId> restartedSince(DeploymentSnapshot earlier) {
        return earlier.topology().masters().stream()
                .filter(master -> earlier.topology().isServing(master)
                        && !earlier.sentinels().haveReplaced(master))
                .map(ClusterNode::id)
                .filter(id -> {
                    NodeStatus before = earlier.nodes().get(id);
                    NodeStatus now = nodes.get(id);
                    return before != null
                            && now != null
                            && now.reachable()
                            && now.hasRestartedSince(before)
                            && topology.node(id).filter(ClusterNode::isMaster).isPresent();
                })
                .toList();
    }

    /** Whether the node answers, and no poll proves that it refuses writes. */
    public boolean acceptsWrites(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null
                && status.reachable()
                && !saysClusterDown(node)
                && status.causes().stream().noneMatch(Cause::stopsWrites);
    }

    /** The slots that some nodes leave with a failed master, although a replica has replaced it. The replica had not heard of them, but may have their keys. */
    public SlotSet orphanedSlots(ClusterNode master) {
        if (!master.has(NodeFlag.FAIL)
                || views.entrySet().stream().noneMatch(view -> hasReplaced(view.getKey(), view.getValue(), master))) {
            return SlotSet.EMPTY;
        }
        SlotSet left = SlotSet.union(views.values().stream().map(view -> view.slotsOf(master.id())));
        return left.isEmpty()
                ? left
                : left.minus(SlotSet.union(views.entrySet().stream()
                                .map(view -> view.getValue().slotsOf(view.getKey()))))
                        .minus(slotsOfUnconfirmedSuccessors(master));
    }

    /** The slots of newer masters that only other nodes report. Nodes are asked at different times, so a successor's own view can be older than its promotion. */
    private SlotSet slotsOfUnconfirmedSuccessors(ClusterNode failed) {
        return SlotSet.union(views.values().stream()
                .flatMap(view -> view.masters().stream())
                .filter(seen -> !seen.id().equals(failed.id())
                        && seen.configEpoch() > failed.configEpoch()
                        && views.getOrDefault(seen.id(), ClusterTopology.EMPTY)
                                .node(seen.id())
                                .filter(ClusterNode::isMaster)
                                .isEmpty())
                .map(ClusterNode::slots));
    }

    private static boolean hasReplaced(NodeId observer, ClusterTopology view, ClusterNode failed) {
        return view.node(failed.id())
                        .filter(seen -> seen.isMaster() && seen.slots().isEmpty())
                        .isPresent()
                && view.node(observer)
                        .filter(self -> view.isServing(self) && self.configEpoch() > failed.configEpoch())
                        .isPresent();
    }

    /** Whether other cluster nodes answer, and none of them knows this node. No node timeout runs for it then. */
    public boolean isUnknownToOthers(NodeId node) {
        List<ClusterTopology> others = views.entrySet().stream()
                .filter(view -> !view.getKey().equals(node))
                .map(Map.Entry::getValue)
                .toList();
        return topology.has(Capability.BUS)
                && !others.isEmpty()
                && others.stream().allMatch(view -> view.node(node).isEmpty());
    }

    /** Whether the node is flagged FAIL although it replies, because it is on the minority side of a network partition. */
    public boolean isCutOff(ClusterNode node) {
        ClusterTopology own = views.get(node.id());
        return node.has(NodeFlag.FAIL) && answers(node.id()) && own != null && !own.hasMajority();
    }

    /** Whether the node claims slots, but answers their commands with CLUSTERDOWN. */
    public boolean saysClusterDown(NodeId node) {
        NodeStatus status = nodes.get(node);
        return status != null && status.obstacles().contains(WriteObstacle.CLUSTER_DOWN);
    }

    /** Whether a master refuses commands although it sees no failure. It does so after its start, to hear first whether it was replaced. */
    public boolean isRejoining(NodeId node) {
        return saysClusterDown(node)
                && Stream.ofNullable(views.get(node))
                        .anyMatch(own -> own.hasMajority()
                                && own.assignedSlots().equals(SlotSet.ALL)
                                && own.owners().stream().noneMatch(owner -> owner.has(NodeFlag.FAIL)));
    }

    /** A node as it describes itself; as the merged topology does if its own view is unknown. */
    public Optional<ClusterNode> ownRecord(NodeId node) {
        return views.getOrDefault(node, topology).node(node);
    }

    /** Whether a replica answers that its link to its master is up. It says so for a minute after that master has begun to hang. */
    public boolean hasLink(NodeId replica) {
        NodeStatus status = nodes.get(replica);
        return status != null && status.reachable() && status.masterLinkUp();
    }

    /** Whether a server answers that it replicates this master, and that its link is down. False for one that was promoted or given another master. */
    public boolean hasLostLink(NodeId replica, NodeId master) {
        NodeStatus status = nodes.get(replica);
        return status != null
                && status.reachable()
                && !status.masterLinkUp()
                && ownRecord(replica)
                        .flatMap(ClusterNode::masterId)
                        .filter(master::equals)
                        .isPresent();
    }

    /** Returns a copy with the bus connections that the nodes have reported. */
    public DeploymentSnapshot withLinks(Map<NodeId, List<BusLink>> reported) {
        return new DeploymentSnapshot(
                timeMicros, topology, hosts, nodes, health, probe, views, reported, sentinels, stretches);
    }

    /** Returns a copy with other statuses of the nodes. */
    public DeploymentSnapshot withNodes(Map<NodeId, NodeStatus> other) {
        return new DeploymentSnapshot(
                timeMicros, topology, hosts, other, health, probe, views, links, sentinels, stretches);
    }

    /** Returns a copy with another state of the cluster. */
    public DeploymentSnapshot with(ClusterHealth other) {
        return new DeploymentSnapshot(
                timeMicros, topology, hosts, nodes, other, probe, views, links, sentinels, stretches);
    }

    /** Returns a copy with the decision of a ledger. */
    public DeploymentSnapshot withStretches(List<Stretch> judged) {
        return new DeploymentSnapshot(
                timeMicros, topology, hosts, nodes, health, probe, views, links, sentinels, judged);
    }

    /** Returns a copy with another topology. */
    public DeploymentSnapshot with(ClusterTopology other) {
        return new DeploymentSnapshot(
                timeMicros, other, hosts, nodes, health, probe, views, links, sentinels, stretches);
    }

    /** Returns a copy with the reports of the Sentinels. Hosts on which nothing but a Sentinel runs are added, and a host lives while its Sentinel answers. */
    public DeploymentSnapshot with(SentinelReports reports) {
        List<HostStatus> all = new ArrayList<>(hosts);
        for (SentinelReport one : reports.all()) {
            String address = one.address().machine();
            if (all.stream().noneMatch(host -> host.has(one.address()))) {
                all.add(new HostStatus(new Host(address, address), ProcessState.UNKNOWN, timeMicros, List.of()));
            }
            all.replaceAll(host -> one.answers() && host.state() == ProcessState.KILLED && host.has(one.address())
                    ? host.with(ProcessState.RUNNING)
                    : host);
        }
        return new DeploymentSnapshot(
                timeMicros, topology, all, nodes, health, probe, views, links, reports, stretches);
    }

    /** The name of the host of each node. */
    public Map<NodeId, String> hostNames() {
        Map<NodeId, String> names = new TreeMap<>();
        hosts.forEach(
                host -> host.nodes().forEach(node -> names.put(node, host.host().name())));
        return names;
    }

    /** Returns a copy with other hosts. */
    public DeploymentSnapshot withHosts(List<HostStatus> others) {
        return new DeploymentSnapshot(
                timeMicros, topology, others, nodes, health, probe, views, links, sentinels, stretches);
    }

    /** The host on which the server or Sentinel at this address runs. */
    public Optional<Host> hostAt(NodeAddress address) {
        return hosts.stream()
                .filter(host -> host.has(address))
                .map(HostStatus::host)
                .findFirst();
    }

    /** The connection over which a node sends its PINGs to another; empty if it has none or does not report its links. */
    public Optional<BusLink> link(NodeId from, NodeId to) {
        return links.getOrDefault(from, List.of()).stream()
                .filter(link -> link.outgoing() && link.peer().equals(to))
                .findFirst();
    }
}
