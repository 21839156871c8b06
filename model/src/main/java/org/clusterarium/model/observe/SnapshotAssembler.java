package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.MemberViews.MajorityView;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Merges what the nodes said in one poll, and what was known before, into one snapshot. Pure: the same input gives the same snapshot.
 */
public final class SnapshotAssembler {
    private SnapshotAssembler() {}

    /**
     * @param previous the snapshot before, for what is known of nodes that did not answer
     * @param answered what the nodes that answered said
     * @param timeMicros moment of the new snapshot
     */
    public static DeploymentSnapshot assemble(
            DeploymentSnapshot previous, List<NodeObservation> answered, Surroundings around, long timeMicros) {
        return assemble(previous, answered, around, timeMicros, new OwnViews(previous.views()));
    }

    /** Assembles a snapshot with a cache of parsed views, as pollers need it. */
    public static DeploymentSnapshot assemble(
            DeploymentSnapshot previous,
            List<NodeObservation> answered,
            Surroundings around,
            long timeMicros,
            OwnViews views) {
        // drop the answers of halted nodes: a poller keeps the last one until its next request times out
        List<NodeObservation> running = answered.stream()
                .filter(observation -> !isHalted(observation, around))
                .toList();
        Map<NodeId, NodeObservation> byId = new LinkedHashMap<>();
        running.forEach(observation -> observation.id().ifPresent(id -> byId.put(id, observation)));
        List<NodeObservation> recent = NodeObservation.recent(running);
        ClusterTopology topology = topology(previous.topology(), recent, byId, around);
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>();
        for (ClusterNode node : topology.nodes()) {
            nodes.put(node.id(), status(node, previous, byId, around));
        }
        return new DeploymentSnapshot(
                timeMicros,
                topology,
                HostStatuses.of(topology, around, previous.hosts(), timeMicros),
                nodes,
                health(topology, nodes, recent, previous.health()),
                around.probe(),
                views.of(byId));
    }

    private static boolean isHalted(NodeObservation observation, Surroundings around) {
        return observation
                .id()
                .map(around.processes()::get)
                .filter(node -> node.state().isHalted())
                .isPresent();
    }

    private static ClusterTopology topology(
            ClusterTopology previous,
            List<NodeObservation> recent,
            Map<NodeId, NodeObservation> byId,
            Surroundings around) {
        Optional<NodeObservation> best = MajorityView.among(recent);
        if (best.isEmpty()) {
            return previous;
        }
        Map<NodeId, ClusterNode> nodes = new LinkedHashMap<>();
        best.get().view().nodes().stream()
                .filter(node -> !node.has(NodeFlag.HANDSHAKE) && !node.has(NodeFlag.NOADDR))
                .forEach(node -> nodes.put(node.id(), node));
        // take only the open slots from a node's own view: no other node knows them, but it may lack its address
        byId.forEach((id, observation) -> observation
                .self()
                .ifPresent(self -> nodes.merge(id, self, (believed, own) -> believed.withOpenSlots(own.openSlots()))));
        recent.forEach(observation -> observation
                .self()
                .ifPresent(
                        self -> takeOwnMaster(self, nodes, observation.shape().has(Capability.BUS))));
        // keep earlier lab nodes only if the best view has no peers; otherwise an unlisted node was removed
        boolean knowsOthers = best.get().view().nodes().size() > 1;
        previous.nodes().stream()
                .filter(node -> !knowsOthers && around.processes().containsKey(node.id()))
                .forEach(node -> nodes.putIfAbsent(node.id(), node));
        return new ClusterTopology(
                        Shape.together(recent.stream().map(NodeObservation::shape)),
                        nodes.values().stream()
                                .map(node -> node.with(NodeFlag.MYSELF, false))
                                .map(node -> sharingSlots(node, previous))
                                .toList())
                .withClaimsOnFailed(byId.values().stream()
                        .flatMap(answer -> answer.self().stream())
                        .toList());
    }

    /** Lets a replica, or a cluster node that has lost its slots, follow the master that it names itself. The other nodes learn of that only with its next ping, seconds later. */
    private static void takeOwnMaster(ClusterNode self, Map<NodeId, ClusterNode> nodes, boolean hasBus) {
        self.masterId()
                .filter(master -> nodes.containsKey(master) && nodes.get(master).isMaster())
                .ifPresent(master -> nodes.computeIfPresent(
                        self.id(),
                        (id, believed) -> (believed.isReplica()
                                                || hasBus && believed.slots().isEmpty())
                                        && !believed.masterId().equals(self.masterId())
                                ? believed.asReplicaOf(master)
                                : believed));
    }

    /** Reuses the previous slot set if it is equal. A set takes two kilobytes, and thousands of snapshots are kept. */
    private static ClusterNode sharingSlots(ClusterNode node, ClusterTopology previous) {
        SlotSet before = previous.slotsOf(node.id());
        return before.equals(node.slots()) ? node.withSlots(before) : node;
    }

    private static NodeStatus status(
            ClusterNode node, DeploymentSnapshot previous, Map<NodeId, NodeObservation> byId, Surroundings around) {
        LabNode known = around.processes().get(node.id());
        ProcessState process = known == null ? ProcessState.UNKNOWN : known.state();
        NodeObservation observation = byId.get(node.id());
        if (observation == null) {
            return silent(node.id(), process, previous.nodes().get(node.id()));
        }
        NodeInfo info = observation.info();
        // reuse an equal run id to save memory: thousands of snapshots are kept
        String runId = Optional.ofNullable(previous.nodes().get(node.id()))
                .map(NodeStatus::runId)
                .filter(info.runId()::equals)
                .orElse(info.runId());
        NodeStatus status = new NodeStatus(
                node.id(),
                process,
                true,
                observation.timeMicros(),
                info.keys(),
                info.usedMemoryBytes(),
                observation.opsPerSecond(),
                info.replicationOffset(),
                lag(node, info, byId),
                info.masterLinkUp(),
                info.version(),
                info.synchronising(),
                info.obstacles(),
                runId,
                observation.writes(),
                Optional.of(new NodeStatus.Usage(info.clients(), info.evictedKeys()))
                        .filter(any -> !info.obstacles().contains(WriteObstacle.UNTOLD)));
        boolean isClusterDown = observation.shape().has(Capability.SLOTS)
                && !observation.cluster().ok()
                && observation.self().filter(self -> !self.slots().isEmpty()).isPresent();
        return isClusterDown ? status.with(WriteObstacle.CLUSTER_DOWN) : status;
    }

    private static NodeStatus silent(NodeId id, ProcessState process, @Nullable NodeStatus before) {
        if (before == null) {
            return new NodeStatus(id, process, false, 0, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
        }
        return before.silent(process);
    }

    /** The distance from the master at the top of a chain. It is unknown below a broken link, where a replica equals one that is stale itself. */
    private static OptionalLong lag(ClusterNode node, NodeInfo info, Map<NodeId, NodeObservation> byId) {
        NodeObservation above = node.masterId().map(byId::get).orElse(null);
        // counted, because replicas can follow each other in a circle
        for (int hops = 0;
                above != null && above.info().masterLinkUp() && !above.info().master() && hops < byId.size();
                hops++) {
            above = above.self().flatMap(ClusterNode::masterId).map(byId::get).orElse(null);
        }
        return above == null || !above.info().master()
                ? OptionalLong.empty()
                : info.lagBehind(above.info().replicationOffset());
    }

    private static ClusterHealth health(
            ClusterTopology topology,
            Map<NodeId, NodeStatus> nodes,
            List<NodeObservation> recent,
            ClusterHealth before) {
        // a node with cluster_state:fail refuses the commands about its slots
        Set<NodeId> refusing = recent.stream()
                .filter(observation ->
                        topology.has(Capability.SLOTS) && !observation.cluster().ok())
                .flatMap(observation -> observation.id().stream())
                .collect(Collectors.toSet());
        SlotSet covered = SlotSet.union(topology.nodes().stream()
                .filter(node -> !refusing.contains(node.id()))
                .filter(node -> !node.has(NodeFlag.FAIL) && !isSuspectedByMost(node, recent))
                .filter(node ->
                        nodes.containsKey(node.id()) && nodes.get(node.id()).reachable())
                .map(ClusterNode::slots));
        // ignore masters without slots: they refuse no client, and a new one reports fail for some seconds
        Set<NodeId> idle =
                topology.nodes().stream().noneMatch(node -> !node.slots().isEmpty())
                        ? Set.of()
                        : topology.masters().stream()
                                .filter(master -> master.slots().isEmpty())
                                .map(ClusterNode::id)
                                .collect(Collectors.toSet());
        // prefer the majority side of a partition: the minority reports fail even while the others serve slots
        List<NodeObservation> majority = recent.stream()
                .filter(observation -> observation.view().hasMajority())
                .toList();
        boolean ok = !recent.isEmpty()
                && (majority.isEmpty() ? recent : majority)
                        .stream()
                                .filter(observation ->
                                        observation.id().filter(idle::contains).isEmpty())
                                .allMatch(observation -> observation.cluster().ok());
        // a replica that has just returned says fail for some seconds, but clients use the masters
        boolean areMastersUp = topology.has(Capability.SLOTS) && covered.size() == HashSlot.COUNT;
        long epoch = recent.stream()
                .mapToLong(observation -> observation.cluster().currentEpoch())
                .reduce(before.currentEpoch(), Math::max);
        return new ClusterHealth(ok || areMastersUp && !recent.isEmpty(), covered, epoch);
    }

    /** Whether at least half of the recent answers suspect the node. A few prove nothing, because a node that is cut off suspects all others. */
    private static boolean isSuspectedByMost(ClusterNode node, List<NodeObservation> recent) {
        if (!node.has(NodeFlag.PFAIL)) {
            return false;
        }
        long suspicions = recent.stream()
                .flatMap(observation -> observation.view().node(node.id()).stream())
                .filter(seen -> seen.has(NodeFlag.PFAIL) || seen.has(NodeFlag.FAIL))
                .count();
        return 2 * suspicions >= recent.size();
    }

    /**
     * Groups nodes by host and determines each host's state and when it began. Nodes of a lab are where the lab put them; others are where they say they are. Hosts
     * of a lab that have no node stay.
     */
    static final class HostStatuses {
        private HostStatuses() {}

        static List<HostStatus> of(
                ClusterTopology topology, Surroundings around, List<HostStatus> before, long timeMicros) {
            Map<Host, List<NodeId>> byHost = new LinkedHashMap<>();
            around.hosts().forEach(host -> byHost.put(host, new ArrayList<>()));
            Map<String, Host> strangers = new TreeMap<>();
            for (ClusterNode node : topology.nodes()) {
                LabNode process = around.processes().get(node.id());
                Host host = process == null
                        ? strangers.computeIfAbsent(
                                node.address().machine(),
                                address -> around.hostAt(address).orElseGet(() -> announced(node, address)))
                        : process.host();
                byHost.computeIfAbsent(host, unseen -> new ArrayList<>()).add(node.id());
            }
            List<HostStatus> statuses = new ArrayList<>();
            Map<Host, Map<NodeId, String>> names = LabNaming.next(before, topology, around);
            byHost.forEach((host, nodes) -> {
                HostStatus now = status(
                        host, nodes, Optional.ofNullable(names.get(host)), around, since(host, before, timeMicros));
                // reuse an equal earlier status to save memory: thousands of snapshots are kept
                statuses.add(before.stream().filter(now::equals).findFirst().orElse(now));
            });
            return statuses;
        }

        private static Host announced(ClusterNode node, String address) {
            return new Host(node.hostname().isEmpty() ? address : node.hostname(), address);
        }

        private static long since(Host host, List<HostStatus> before, long timeMicros) {
            return before.stream()
                    .filter(status -> status.host().equals(host))
                    .mapToLong(HostStatus::sinceMicros)
                    .findFirst()
                    .orElse(timeMicros);
        }

        private static HostStatus status(
                Host host,
                List<NodeId> nodes,
                Optional<Map<NodeId, String>> names,
                Surroundings around,
                long firstSeenMicros) {
            List<LabNode> members = nodes.stream()
                    .map(around.processes()::get)
                    .filter(Objects::nonNull)
                    .toList();
            // a host may have nothing but a Sentinel, or a node that has not joined yet
            List<LabNode> processes = members.isEmpty() ? around.processesOn(host) : members;
            Optional<List<NodeAddress>> listeners =
                    around.sharesAddress() && around.hosts().contains(host)
                            ? Optional.of(around.addressesOn(host))
                            : Optional.empty();
            if (processes.isEmpty()) {
                return new HostStatus(
                        host, ProcessState.UNKNOWN, firstSeenMicros, nodes, listeners, names, Optional.empty());
            }
            ProcessState first = processes.get(0).state();
            boolean same = processes.stream().allMatch(process -> process.state() == first);
            long since =
                    processes.stream().mapToLong(LabNode::sinceMicros).max().orElse(firstSeenMicros);
            return new HostStatus(
                    host, same ? first : ProcessState.RUNNING, since, nodes, listeners, names, Optional.empty());
        }
    }
}
