package org.clusterarium.model.topology;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A deployment as one view describes it: an immutable set of nodes, in a stable order (address, then id).
 *
 * @param shape how the nodes belong together
 * @param nodes all nodes known to the view, the dead ones included
 */
public record ClusterTopology(Shape shape, List<ClusterNode> nodes) {
    private static final Comparator<ClusterNode> BY_ADDRESS = Comparator.comparing(
                    ClusterNode::address, NodeAddress.BY_HOST_AND_PORT)
            .thenComparing(ClusterNode::id);

    public static final ClusterTopology EMPTY = new ClusterTopology(Shape.UNKNOWN, List.of());

    public ClusterTopology {
        nodes = new IndexedNodes(nodes, BY_ADDRESS);
    }

    public Optional<ClusterNode> node(NodeId id) {
        return ((IndexedNodes) nodes).find(id);
    }

    /** The slots of a node; empty if the node is not listed. */
    public SlotSet slotsOf(NodeId id) {
        return node(id).map(ClusterNode::slots).orElse(SlotSet.EMPTY);
    }

    /** The node whose view this is; empty for a merged view. */
    public Optional<ClusterNode> myself() {
        return nodes.stream().filter(node -> node.has(NodeFlag.MYSELF)).findFirst();
    }

    /** Returns a topology of this shape with other nodes. */
    public ClusterTopology with(List<ClusterNode> others) {
        return new ClusterTopology(shape, others);
    }

    public boolean has(Capability capability) {
        return shape.has(capability);
    }

    /** Whether most masters with slots are alive in this view, so that they can agree on failures and elect replicas. */
    public boolean hasMajority() {
        return Voters.of(this, master -> !master.has(NodeFlag.FAIL) && !master.has(NodeFlag.PFAIL))
                .hasMajority();
    }

    /** Whether clients depend on the node: it is a master with slots, or any master in a deployment without slots. */
    public boolean isServing(ClusterNode node) {
        return node.isMaster() && (!node.slots().isEmpty() || !has(Capability.SLOTS));
    }

    /** Whether the node votes on failures and failovers. Outside a cluster no node does. */
    public boolean isVoting(ClusterNode node) {
        return has(Capability.BUS) && isServing(node);
    }

    /** Whether the node can be made a replica of another master: any replica, a master without slots, or outside a cluster a master without replicas. */
    public boolean canFollow(ClusterNode node) {
        return !isServing(node)
                || !has(Capability.SLOTS) && replicasOf(node.id()).isEmpty();
    }

    public List<ClusterNode> masters() {
        return nodes.stream().filter(ClusterNode::isMaster).toList();
    }

    public List<ClusterNode> replicasOf(NodeId master) {
        return ((IndexedNodes) nodes).replicasOf(master);
    }

    /** Slots that some node owns, whether it is reachable or not. */
    public SlotSet assignedSlots() {
        return ((IndexedNodes) nodes).assignedSlots();
    }

    /** Slots whose owner can be used: it is neither FAIL nor PFAIL, and has an address. */
    public SlotSet coveredSlots() {
        return SlotSet.union(nodes.stream().filter(ClusterNode::isUsable).map(ClusterNode::slots));
    }

    /** Index by id, in node order. */
    public Map<NodeId, ClusterNode> byId() {
        Map<NodeId, ClusterNode> index = new LinkedHashMap<>();
        nodes.forEach(node -> index.put(node.id(), node));
        return index;
    }

    /**
     * The masters with slots. Most of them must agree that a node has failed, and vote for a replica; dead ones count as well.
     *
     * @param living how many of them can vote
     */
    public record Voters(int all, int living) {
        public static Voters of(ClusterTopology topology, Predicate<ClusterNode> lives) {
            int all = 0;
            int living = 0;
            for (ClusterNode node : topology.nodes()) {
                if (topology.isVoting(node)) {
                    all++;
                    living += lives.test(node) ? 1 : 0;
                }
            }
            return new Voters(all, living);
        }

        /** The number of votes that make a majority. */
        public int needed() {
            return all / 2 + 1;
        }

        public boolean hasMajority() {
            return living >= needed();
        }
    }

    /** An immutable list of nodes with a fast lookup by id. Checks look up each of a thousand nodes in each of many views. */
    static final class IndexedNodes extends AbstractList<ClusterNode> implements RandomAccess {
        /** With fewer nodes, a linear search is just as fast. */
        private static final int WORTH_AN_INDEX = 8;

        private static final int WORTH_A_MAP = 100;

        private final ClusterNode[] nodes;
        private @Nullable Index index;
        private @Nullable SlotSet assignedSlots;
        private @Nullable Map<NodeId, List<ClusterNode>> replicas;

        IndexedNodes(Collection<ClusterNode> nodes, Comparator<ClusterNode> order) {
            this.nodes = nodes.stream().sorted(order).toArray(ClusterNode[]::new);
        }

        /**
         * An open-addressing hash table of list indexes plus one. Takes a few bytes per node, because a timeline keeps thousands of views.
         *
         * @param places its length is a power of two; at least half of the entries are 0 (free)
         */
        private record Index(int[] places) {
            static Index of(ClusterNode[] nodes) {
                int[] places = new int[Integer.highestOneBit(nodes.length) << 2];
                for (int i = 0; i < nodes.length; i++) {
                    int at = first(nodes[i].id(), places);
                    while (places[at] != 0) {
                        at = at + 1 & places.length - 1;
                    }
                    places[at] = i + 1;
                }
                return new Index(places);
            }

            private static int first(NodeId id, int[] places) {
                int hash = id.hashCode();
                return (hash ^ hash >>> 16) & places.length - 1;
            }
        }

        Optional<ClusterNode> find(NodeId id) {
            if (nodes.length < WORTH_AN_INDEX) {
                for (ClusterNode node : nodes) {
                    if (node.id().equals(id)) {
                        return Optional.of(node);
                    }
                }
                return Optional.empty();
            }
            // harmless race: two threads would build the same index
            Index known = index;
            if (known == null) {
                known = Index.of(nodes);
                index = known;
            }
            int[] places = known.places();
            for (int at = Index.first(id, places); places[at] != 0; at = at + 1 & places.length - 1) {
                ClusterNode node = nodes[places[at] - 1];
                if (node.id().equals(id)) {
                    return Optional.of(node);
                }
            }
            return Optional.empty();
        }

        /** The replicas of a master. Cached for large clusters, because checks call this for each of hundreds of masters. */
        List<ClusterNode> replicasOf(NodeId master) {
            if (nodes.length < WORTH_A_MAP) {
                List<ClusterNode> few = new ArrayList<>();
                for (ClusterNode node : nodes) {
                    if (node.masterId().isPresent() && node.masterId().get().equals(master)) {
                        few.add(node);
                    }
                }
                return List.copyOf(few);
            }
            Map<NodeId, List<ClusterNode>> known = replicas;
            if (known == null) {
                known = Arrays.stream(nodes)
                        .filter(node -> node.masterId().isPresent())
                        .collect(Collectors.groupingBy(
                                node -> node.masterId().orElseThrow(), Collectors.toUnmodifiableList()));
                replicas = known;
            }
            return known.getOrDefault(master, List.of());
        }

        SlotSet assignedSlots() {
            SlotSet known = assignedSlots;
            if (known == null) {
                SlotSet union = SlotSet.union(Arrays.stream(nodes).map(ClusterNode::slots));
                // share the usual answer, because a timeline keeps thousands of views
                known = union.equals(SlotSet.ALL) ? SlotSet.ALL : union;
                assignedSlots = known;
            }
            return known;
        }

        @Override
        public ClusterNode get(int place) {
            return nodes[place];
        }

        @Override
        public int size() {
            return nodes.length;
        }
    }

    /** Whether a node is a replica of this master. */
    public boolean follows(NodeId replica, NodeId master) {
        return node(replica)
                .flatMap(ClusterNode::masterId)
                .filter(master::equals)
                .isPresent();
    }

    /** The replicas that a failover of this master concerns. Outside a cluster, they include those further down a chain that follow a failed replica. */
    public List<ClusterNode> heirsOf(NodeId master) {
        return has(Capability.BUS)
                ? replicasOf(master)
                : nodes.stream()
                        .filter(node -> node.masterId()
                                .filter(own -> own.equals(master)
                                        || !isUsable(own) && mastersAbove(own).anyMatch(master::equals))
                                .isPresent())
                        .toList();
    }

    /** Whether a node is among the {@linkplain #heirsOf heirs} of this master. */
    public boolean isHeir(NodeId replica, NodeId master) {
        return heirsOf(master).stream().anyMatch(heir -> heir.id().equals(replica));
    }

    /** The replicas that follow each other in a circle, so that none of them gets any write; sorted by address. */
    public List<NodeId> replicationLoop() {
        return nodes.stream()
                .map(ClusterNode::id)
                .filter(id -> mastersAbove(id).anyMatch(id::equals))
                .toList();
    }

    /** The master of a node, that master's own master, and so on; at most one for each node. */
    public Stream<NodeId> mastersAbove(NodeId replica) {
        return Stream.iterate(
                        node(replica).flatMap(ClusterNode::masterId),
                        Optional::isPresent,
                        master -> master.flatMap(this::node).flatMap(ClusterNode::masterId))
                .limit(nodes.size())
                .map(Optional::orElseThrow);
    }

    /** Whether the node is listed and {@linkplain ClusterNode#isUsable usable}. */
    public boolean isUsable(NodeId id) {
        return node(id).filter(ClusterNode::isUsable).isPresent();
    }

    /** How many nodes are listed and not in handshake. */
    public int memberCount() {
        return (int) nodes().stream().filter(ClusterNode::isMember).count();
    }

    /** The masters that own slots. */
    public List<ClusterNode> owners() {
        return masters().stream().filter(master -> !master.slots().isEmpty()).toList();
    }

    /**
     * Returns a copy in which failed masters have lost the slots that these masters claim with a higher epoch. A node ignores gossip about a slot that it imports,
     * so its view keeps the dead source as the owner ({@code cluster.c}, clusterUpdateSlotsConfigWith).
     *
     * @param claims nodes as they describe themselves; those that this topology does not list as masters are ignored
     */
    public ClusterTopology withClaimsOnFailed(Collection<ClusterNode> claims) {
        ClusterTopology result = this;
        for (ClusterNode failed :
                owners().stream().filter(owner -> owner.has(NodeFlag.FAIL)).toList()) {
            for (ClusterNode claim : claims) {
                SlotSet won = claim.slots().and(failed.slots());
                if (!won.isEmpty()
                        && claim.configEpoch() > failed.configEpoch()
                        && node(claim.id()).filter(ClusterNode::isMaster).isPresent()) {
                    result = result.withSlotsPassed(won, failed.id(), claim.id());
                }
            }
        }
        return result;
    }

    private ClusterTopology withSlotsPassed(SlotSet slots, NodeId from, NodeId to) {
        return new ClusterTopology(
                shape(),
                nodes().stream()
                        .map(node -> node.id().equals(from)
                                ? node.withSlots(node.slots().minus(slots))
                                : node)
                        .map(node -> node.id().equals(to)
                                ? node.withSlots(node.slots().plus(slots))
                                : node)
                        .toList());
    }

    /** Whether the other end of an open slot is no usable master any more, as after its failover. */
    public boolean hasLostPeer(ClusterNode.OpenSlot open) {
        return node(open.peer())
                .filter(peer -> peer.isMaster() && peer.isUsable())
                .isEmpty();
    }

    /** Whether a slot migrates to a node that has failed, has lost its address, or is a replica now. Clients that follow ASK get no value there. */
    public boolean leadsToLostNode(ClusterNode.OpenSlot open) {
        return open.direction() == ClusterNode.OpenSlot.Direction.MIGRATING
                && node(open.peer())
                        .filter(target ->
                                target.isReplica() || target.has(NodeFlag.FAIL) || target.has(NodeFlag.NOADDR))
                        .isPresent();
    }

    /** The slots that any node marks as migrating or importing. */
    public SlotSet markedSlots() {
        return SlotSet.union(nodes().stream().map(ClusterNode::markedSlots));
    }

    /** Returns the master at the top of a node's chain of replication, or the node itself if it follows none. */
    public NodeId topMaster(NodeId node) {
        return mastersAbove(node).reduce(node, (below, above) -> above);
    }

    /** Whether these are cluster nodes of which none has a slot yet. */
    public boolean isUnformed() {
        return has(Capability.SLOTS) && !nodes().isEmpty() && assignedSlots().isEmpty();
    }
}
