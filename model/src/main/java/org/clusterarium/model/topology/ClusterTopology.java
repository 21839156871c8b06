package org.clusterarium.model.topology;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A deployment as one view describes it: an immutable set of nodes, in a stable order (address, then id).
 *
 * @param shape how the nodes belong together
 * @param nodes all nodes known to the view, the dead ones included
 */
public record ClusterTopology(Shape shape, List<ClusterNode> nodes) {
    private static final Comparator<ClusterNode> BY_ADDRESS = Comparator.comparing(
                    (ClusterNode node) -> node.address().host())
            .thenComparing(node -> node.address().port())
            .thenComparing(ClusterNode::id);

    public static final ClusterTopology EMPTY = new ClusterTopology(Shape.UNKNOWN, List.of());

    public ClusterTopology {
        nodes = new IndexedNodes(nodes, BY_ADDRESS);
    }

    public Optional<ClusterNode> node(NodeId id) {
        return ((IndexedNodes) nodes).find(id);
    }

    /** Empty for a node that is not there. */
    public SlotSet slotsOf(NodeId id) {
        return node(id).map(ClusterNode::slots).orElse(SlotSet.EMPTY);
    }

    /** The node that describes the others; none in a merged view. */
    public Optional<ClusterNode> myself() {
        return nodes.stream().filter(node -> node.has(NodeFlag.MYSELF)).findFirst();
    }

    /** The same deployment with other nodes. */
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

    /** Whether clients depend on the node: as an owner of slots, or, where there are none, as a master. */
    public boolean isServing(ClusterNode node) {
        return node.isMaster() && (!node.slots().isEmpty() || !has(Capability.SLOTS));
    }

    /** Whether the node decides with others who has failed and who takes over: outside clusters no node does. */
    public boolean isVoting(ClusterNode node) {
        return has(Capability.BUS) && isServing(node);
    }

    /** Whether the node can follow another master: any replica, a master without slots, and where there are none one without replicas. */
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
        return nodes.stream().map(ClusterNode::slots).reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    /** Slots whose owner can be used: it is neither FAIL nor PFAIL, and has an address. */
    public SlotSet coveredSlots() {
        return nodes.stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::slots)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
    }

    /** Index by id, in node order. */
    public Map<NodeId, ClusterNode> byId() {
        Map<NodeId, ClusterNode> index = new LinkedHashMap<>();
        nodes.forEach(node -> index.put(node.id(), node));
        return index;
    }
}
