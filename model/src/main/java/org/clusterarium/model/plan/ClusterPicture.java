package org.clusterarium.model.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.kubernetes.PodMap;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/**
 * The input of planners: one agreed topology (see {@link org.clusterarium.model.check.MergedView}) with additional facts.
 *
 * @param domains the machine and the zone of each node
 * @param facts by node; absent for nodes that could not be queried
 * @param watching the Sentinels, outside a cluster
 */
public record ClusterPicture(
        ClusterTopology topology,
        FailureDomains domains,
        Map<NodeId, ServerState> facts,
        SlotFigures figures,
        Watching watching,
        PodMap pods) {
    public ClusterPicture {

        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
    }

    /** Creates a picture of servers outside Kubernetes. */
    public ClusterPicture(
            ClusterTopology topology,
            FailureDomains domains,
            Map<NodeId, ServerState> facts,
            SlotFigures figures,
            Watching watching) {
        this(topology, domains, facts, figures, watching, PodMap.NONE);
    }

    /** Creates a picture without Sentinels. */
    public ClusterPicture(
            ClusterTopology topology, FailureDomains domains, Map<NodeId, ServerState> facts, SlotFigures figures) {
        this(topology, domains, facts, figures, Watching.NONE);
    }

    /** Creates a picture without Sentinels and zones. */
    public ClusterPicture(
            ClusterTopology topology, Map<NodeId, String> hosts, Map<NodeId, ServerState> facts, SlotFigures figures) {
        this(topology, FailureDomains.ofMachines(hosts), facts, figures);
    }

    /** A picture of the topology alone. */
    public static ClusterPicture of(ClusterTopology topology) {
        return new ClusterPicture(topology, Map.of(), Map.of(), SlotFigures.UNKNOWN);
    }

    public ClusterPicture with(ClusterTopology other) {
        return new ClusterPicture(other, domains, facts, figures, watching, pods);
    }

    /** Returns a copy with what the slots hold. */
    public ClusterPicture with(SlotFigures measured) {
        return new ClusterPicture(topology, domains, facts, measured, watching, pods);
    }

    /** Returns a copy with the Sentinels that watch. */
    public ClusterPicture with(Watching sentinels) {
        return new ClusterPicture(topology, domains, facts, figures, sentinels, pods);
    }

    /** Returns a copy with the pods of the servers and Sentinels. */
    public ClusterPicture with(PodMap placed) {
        return new ClusterPicture(topology, domains, facts, figures, watching, placed);
    }

    /** The picture after an empty node has joined as a master without slots. */
    ClusterPicture withNewcomer(EmptyNode node) {
        if (topology.node(node.id()).isPresent()) {
            throw new RefusedException(PlanObstacle.ALREADY_MEMBER, node.id());
        }
        String key = node.id().value();
        FailureDomains more = new FailureDomains(
                        Map.of(key, node.host()),
                        node.zone().map(zone -> Map.of(key, zone)).orElse(Map.of()))
                .over(domains);
        PlannedNode planned = new PlannedNode(node.id(), node.address(), node.host());
        return new ClusterPicture(Projection.joined(topology, planned), more, facts, figures, watching, pods);
    }

    /** Returns the node's host, which is its failure domain. */
    public String hostOf(ClusterNode node) {
        return domains.machineOf(node);
    }

    /** Whether the Sentinel or server at this address runs on the host. */
    public boolean isOn(NodeAddress address, String host) {
        Optional<String> known = domains.namedMachineOf(address);
        if (known.isPresent()) {
            return known.get().equals(host);
        }
        return address.machine().equals(host)
                || topology.nodes().stream()
                        .anyMatch(node -> node.address().machine().equals(address.machine())
                                && hostOf(node).equals(host));
    }

    /** Whether a cluster replica without a link has the replication IDs of another shard. Its keys and its offset then belong to that shard. */
    public boolean hasOtherShard(NodeId replica) {
        ServerState own = factsOf(replica);
        return topology.has(Capability.BUS)
                && !own.masterLinkUp()
                && !own.replicationIds().isEmpty()
                && topology.owners().stream()
                        .filter(owner -> !topology.follows(replica, owner.id()))
                        .anyMatch(owner -> factsOf(owner.id()).replicationIds().containsAll(own.replicationIds()));
    }

    /** Whether peers consider the node failed, or Sentinels do and it does not answer. The replicas of a hanging master still report their link as up. */
    public boolean isDown(ClusterNode node) {
        return !node.isUsable()
                || !facts.containsKey(node.id())
                        && !watching.reports().reportingDown(node.address()).isEmpty();
    }

    public ServerState factsOf(NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN);
    }

    /** @throws RefusedException naming the node if it is no member */
    ClusterNode member(NodeId id) {
        return topology.node(id)
                .filter(ClusterNode::isMember)
                .orElseThrow(() -> new RefusedException(PlanObstacle.NO_SUCH_NODE, id));
    }

    /** @throws RefusedException unless the node is a master that no node has declared failed */
    ClusterNode usableMaster(NodeId id) {
        ClusterNode node = member(id);
        if (!node.isMaster()) {
            throw new RefusedException(PlanObstacle.NOT_A_MASTER, id);
        }
        if (!node.isUsable()) {
            throw new RefusedException(PlanObstacle.UNREACHABLE, id);
        }
        return node;
    }

    /**
     * Checks that a replica outside a cluster could reach its master at the master's known address.
     *
     * @throws RefusedException if the master is known only by a loopback address, and the replica is on another machine
     */
    void requireReachableMaster(NodeAddress replica, NodeId master) {
        NodeAddress known = member(master).address();
        if (!topology.has(Capability.BUS)
                && NodeAddress.isLoopback(known.host())
                && !NodeAddress.isLoopback(replica.host())) {
            throw new RefusedException(PlanObstacle.ONLY_LOCAL, known.hostAndPort(), replica.hostAndPort());
        }
    }

    /** @throws RefusedException if these servers are outside a cluster */
    void requireCluster() {
        if (!topology.has(Capability.SLOTS)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER);
        }
    }

    /** @throws RefusedException unless this is a cluster in which every key would find a master */
    void requireAllSlots() {
        requireCluster();
        requireNoOpenSlots();
        SlotSet missing = SlotSet.ALL.minus(topology.coveredSlots());
        if (!missing.isEmpty()) {
            throw new RefusedException(PlanObstacle.NO_OWNER, missing);
        }
    }

    /** @throws RefusedException if this is one fresh node, which is no cluster yet */
    void requireFormed() {
        List<ClusterNode> nodes = topology.nodes();
        boolean isFresh = topology.has(Capability.BUS)
                && nodes.size() == 1
                && nodes.get(0).slots().isEmpty()
                && factsOf(nodes.get(0).id()).keys() == 0;
        if (isFresh) {
            throw new RefusedException(FixObstacle.EMPTY_AND_ALONE, nodes.get(0).id());
        }
    }

    /** Masters that no node has declared failed, in the order of their lowest slot, those without slots last. */
    List<ClusterNode> usableMasters() {
        return topology.masters().stream()
                .filter(ClusterNode::isUsable)
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .toList();
    }

    /**
     * Refuses while slots are open. Moving further slots then would mix two operations; redis-cli refuses as well.
     *
     * @throws RefusedException naming the first open slot
     */
    void requireNoOpenSlots() {
        for (ClusterNode node : topology.nodes()) {
            if (!node.openSlots().isEmpty()) {
                throw new RefusedException(
                        PlanObstacle.SLOT_OPEN,
                        Integer.toString(node.openSlots().get(0).slot()),
                        node.id());
            }
        }
    }

    /**
     * The Sentinels that watch the masters of a deployment outside a cluster.
     *
     * @param reports of the Sentinels; empty if there are none
     * @param priorities {@code replica-priority} of servers, as far as it is known
     */
    public record Watching(SentinelReports reports, Map<NodeId, Integer> priorities) {
        public static final Watching NONE = new Watching(SentinelReports.EMPTY, Map.of());

        /** The servers' default {@code replica-priority}. */
        public static final int DEFAULT_PRIORITY = 100;

        public Watching {
            priorities = Collections.unmodifiableMap(new TreeMap<>(priorities));
        }

        /** Creates it from Sentinel reports alone, including the replica priorities that they report. */
        public static Watching by(SentinelReports reports) {
            Map<NodeId, Integer> priorities = new TreeMap<>();
            reports.masterNames().stream()
                    .flatMap(name -> reports.leading(name).stream())
                    .flatMap(opinion -> opinion.master().replicas().stream())
                    .forEach(replica ->
                            priorities.put(AddressId.of(replica.instance().address()), replica.priority()));
            return new Watching(reports, priorities);
        }

        int priorityOf(NodeId server) {
            return priorities.getOrDefault(server, DEFAULT_PRIORITY);
        }
    }

    /**
     * Measurements per slot; those that were not taken are empty. If only the moving slots were measured, the others count as 0.
     *
     * @param keys number of keys per slot, of all databases
     * @param bytes memory per slot in bytes, counted or estimated
     * @param traffic bytes per second of each slot, or another figure of the present traffic
     */
    public record SlotFigures(Optional<SlotLoad> keys, Optional<SlotLoad> bytes, Optional<SlotLoad> traffic) {
        public static final SlotFigures UNKNOWN = new SlotFigures(Optional.empty(), Optional.empty(), Optional.empty());

        /** The load by a measure; {@link Measure#SLOTS} is always known. */
        public Optional<SlotLoad> load(Measure measure) {
            return switch (measure) {
                case SLOTS -> Optional.of(SlotLoad.UNIFORM);
                case KEYS -> keys;
                case BYTES -> bytes;
                case TRAFFIC -> traffic;
            };
        }
    }

    /** The figure by which the loads of masters are compared. */
    public enum Measure {
        /** Number of slots, as redis-cli does it. */
        SLOTS,
        /** Number of keys. */
        KEYS,
        /** Memory of the keys, in bytes. */
        BYTES,
        /** Current traffic, never a total since the server started: last month's busiest slots may be idle now. */
        TRAFFIC
    }
}
