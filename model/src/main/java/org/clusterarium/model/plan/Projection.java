package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The topology as it will be after a plan, or after some of its steps, if all goes well. */
public final class Projection {
    private static final Set<NodeFlag> SILENT = EnumSet.of(NodeFlag.PFAIL, NodeFlag.FAIL);

    private final Map<NodeId, ClusterNode> nodes = new TreeMap<>();
    private final Plan plan;
    private final ClusterTopology initial;
    private final boolean hasBus;

    private Projection(ClusterTopology topology, Plan plan) {
        topology.nodes().forEach(node -> nodes.put(node.id(), node));
        this.plan = plan;
        initial = topology;
        hasBus = topology.has(Capability.BUS);
        if (plan.kind() == PlanKind.CREATE) {
            // the nodes of a new cluster get their slots before they meet
            plan.nodes().forEach(node -> nodes.putIfAbsent(node.id(), newcomer(node)));
        }
    }

    public static ClusterTopology after(ClusterTopology topology, Plan plan) {
        return after(topology, plan, plan.steps());
    }

    /** Returns the topology after the given steps, which may be only part of the plan. */
    public static ClusterTopology after(ClusterTopology topology, Plan plan, List<PlanStep> steps) {
        Projection projection = new Projection(topology, plan);
        steps.forEach(step -> step.rule().change().accept(projection));
        return topology.with(List.copyOf(projection.nodes.values()));
    }

    /** The topology with one more master that owns nothing. */
    static ClusterTopology joined(ClusterTopology topology, PlannedNode node) {
        List<ClusterNode> nodes = new ArrayList<>(topology.nodes());
        nodes.add(newcomer(node));
        return topology.with(nodes);
    }

    // what steps do

    /** Members, roles and slots stay as they are. */
    void noChange() {}

    /** New nodes become members. */
    void join(NodeId... newcomers) {
        for (NodeId id : newcomers) {
            plan.node(id).ifPresent(node -> nodes.putIfAbsent(id, newcomer(node)));
        }
    }

    /** Clears the PFAIL and FAIL flags of nodes that have come back. */
    void comeBack(List<NodeId> returned) {
        returned.forEach(id -> change(id, node -> {
            Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
            flags.addAll(node.flags());
            flags.removeAll(SILENT);
            return node.withFlags(flags);
        }));
    }

    void remove(NodeId node) {
        nodes.remove(node);
    }

    /** Makes a node a replica of a master, adding it first if needed: outside a cluster there is no MEET step. */
    void follow(NodeId replica, NodeId master) {
        join(replica);
        change(replica, node -> node.asReplicaOf(master));
    }

    /** Moves slots to another owner and clears their migration marks. A dead master loses them too: an importing target still lists it as their owner. */
    void moveSlots(NodeId from, NodeId to, SlotSet slots) {
        nodes.replaceAll((id, node) -> id.equals(from) || !node.isUsable()
                ? node.withSlots(node.slots().minus(slots))
                : node);
        close(from, slots);
        change(to, node -> closed(node.withSlots(node.slots().plus(slots)), slots));
    }

    /** Assigns slots to a node, adding it first if needed: the nodes of a new cluster get their slots before they meet. */
    void add(NodeId owner, SlotSet slots) {
        join(owner);
        change(owner, node -> node.withSlots(node.slots().plus(slots)));
    }

    void removeSlots(NodeId owner, SlotSet slots) {
        change(owner, node -> node.withSlots(node.slots().minus(slots)));
    }

    /** Makes a node the only owner of the slots. */
    void claim(NodeId owner, SlotSet slots) {
        List.copyOf(nodes.keySet()).forEach(id -> removeSlots(id, slots));
        change(owner, node -> closed(node.withSlots(node.slots().plus(slots)), slots));
    }

    void close(NodeId id, SlotSet slots) {
        change(id, node -> closed(node, slots));
    }

    private static ClusterNode closed(ClusterNode node, SlotSet slots) {
        return node.withOpenSlots(node.openSlots().stream()
                .filter(open -> !slots.contains(open.slot()))
                .toList());
    }

    /** Outside a cluster, a master that is replaced without its help does not follow its successor. */
    void failOver(NodeId replica, NodeId master, FailoverMode mode) {
        if (mode != FailoverMode.TAKEOVER || hasBus) {
            failOver(replica, master);
            return;
        }
        change(master, node -> node.withFlags(EnumSet.of(NodeFlag.MASTER, NodeFlag.FAIL)));
        initial.with(List.copyOf(nodes.values())).heirsOf(master).stream()
                .filter(ClusterNode::isUsable)
                .forEach(heir -> change(heir.id(), node -> node.asReplicaOf(master)));
        // no Sentinel and no bus tells a dead replica of its new master
        List<ClusterNode> untold = nodes.values().stream()
                .filter(node ->
                        node.isReplica() && !node.isUsable() && !node.id().equals(replica))
                .toList();
        failOver(replica, master);
        untold.forEach(node -> nodes.put(node.id(), node));
    }

    void failOver(NodeId replica, NodeId master) {
        ClusterNode old = nodes.get(master);
        if (old == null) {
            return;
        }
        change(replica, node -> node.asMaster(old.slots()));
        change(master, node -> node.isUsable() ? node.asReplicaOf(replica) : node.withSlots(SlotSet.EMPTY));
        for (ClusterNode sibling : List.copyOf(nodes.values())) {
            if (sibling.masterId().equals(Optional.of(master)) && !sibling.id().equals(replica)) {
                change(sibling.id(), node -> node.asReplicaOf(replica));
            }
        }
    }

    private void change(NodeId id, UnaryOperator<ClusterNode> change) {
        nodes.computeIfPresent(id, (key, node) -> change.apply(node));
    }

    static ClusterNode newcomer(PlannedNode node) {
        return new ClusterNode(
                node.id(),
                node.address(),
                "",
                Set.of(NodeFlag.MASTER),
                Optional.empty(),
                0,
                0,
                0,
                true,
                SlotSet.EMPTY,
                List.of());
    }
}
