package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;

/**
 * Servers that take steps as redis-server and valkey-server do, or refuse them. A master whose last slot leaves follows whoever got it, as their
 * default configuration wants it, and its replicas go along.
 */
final class StagedCluster {
    private final Map<NodeId, ClusterNode> nodes = new TreeMap<>();
    /** Those that know nobody, and those that nobody knows any more though they know all. */
    private final Set<NodeId> alone = new TreeSet<>();

    private final Set<NodeId> estranged = new TreeSet<>();
    private final Set<NodeId> dead = new TreeSet<>();
    /** Those that hang, unnoticed by the others. */
    private final Set<NodeId> silent = new TreeSet<>();

    /** @param newcomers empty ones that know nobody */
    StagedCluster(ClusterTopology members, List<ClusterNode> newcomers) {
        members.nodes().forEach(this::put);
        for (ClusterNode newcomer : newcomers) {
            put(newcomer);
            alone.add(newcomer.id());
        }
    }

    private StagedCluster(StagedCluster other) {
        nodes.putAll(other.nodes);
        alone.addAll(other.alone);
        estranged.addAll(other.estranged);
        dead.addAll(other.dead);
        silent.addAll(other.silent);
    }

    StagedCluster copy() {
        return new StagedCluster(this);
    }

    private ClusterNode node(NodeId id) {
        ClusterNode node = nodes.get(id);
        if (node == null) {
            throw new AssertionError("No such node: " + id);
        }
        return node;
    }

    private void put(ClusterNode node) {
        nodes.put(node.id(), node);
    }

    /** Nodes that others know, and that live. */
    Set<NodeId> members() {
        Set<NodeId> members = living();
        members.removeIf(node -> !isMember(node));
        return members;
    }

    private Set<NodeId> living() {
        Set<NodeId> living = new TreeSet<>(nodes.keySet());
        living.removeAll(dead);
        return living;
    }

    /** Those that nobody knows any more, though they live and take themselves for members. */
    Set<NodeId> ghosts() {
        Set<NodeId> ghosts = living();
        ghosts.retainAll(estranged);
        return ghosts;
    }

    boolean isMaster(NodeId id) {
        return node(id).isMaster();
    }

    SlotSet slotsOf(NodeId id) {
        return node(id).slots();
    }

    /** The slots of each node that has some. */
    Map<NodeId, SlotSet> owners() {
        Map<NodeId, SlotSet> owners = new TreeMap<>();
        nodes.values().stream()
                .filter(node -> !node.slots().isEmpty())
                .forEach(node -> owners.put(node.id(), node.slots()));
        return owners;
    }

    /** What a survey finds that begins at the members. */
    List<NodeView> views() {
        List<NodeView> views = new ArrayList<>();
        List<ClusterNode> members = nodes.values().stream()
                .filter(node -> isMember(node.id()))
                .map(node -> dead.contains(node.id()) ? Clusters.flagged(node, NodeFlag.FAIL) : node)
                .toList();
        for (ClusterNode member : members) {
            if (!isDown(member.id())) {
                views.add(new NodeView(member.id(), new ClusterTopology(Shape.CLUSTER, members)));
            }
        }
        if (members.isEmpty()) {
            NodeId first = alone.iterator().next();
            views.add(new NodeView(first, new ClusterTopology(Shape.CLUSTER, List.of(node(first)))));
        }
        return views;
    }

    private boolean isMember(NodeId id) {
        return !alone.contains(id) && !estranged.contains(id);
    }

    private List<ClusterNode> replicasOf(NodeId master) {
        return nodes.values().stream()
                .filter(node -> node.masterId().equals(Optional.of(master)))
                .toList();
    }

    // what happens to nodes

    /** Dies; the others elect one of its replicas if there is one. */
    void die(NodeId id) {
        dead.add(id);
        ClusterNode node = node(id);
        if (node.isMaster()) {
            replicasOf(id).stream()
                    .filter(replica -> !dead.contains(replica.id()) && isMember(replica.id()))
                    .findFirst()
                    .ifPresent(successor -> promote(successor.id(), id));
        }
    }

    void hang(NodeId id) {
        silent.add(id);
    }

    /** A replica goes to another master by itself, as to one that has none. */
    void wander(NodeId id, NodeId master) {
        if (node(id).isReplica()) {
            put(node(id).asReplicaOf(master));
        }
    }

    void comeBack(NodeId id) {
        dead.remove(id);
    }

    /** Others have forgotten a dead node. */
    void disappear(NodeId id) {
        die(id);
        nodes.remove(id);
        dead.remove(id);
    }

    private void promote(NodeId successor, NodeId old) {
        ClusterNode master = node(old);
        List<ClusterNode> siblings = replicasOf(old);
        put(node(successor).asMaster(master.slots()));
        siblings.stream().filter(one -> !one.id().equals(successor)).forEach(one -> put(one.asReplicaOf(successor)));
        put(master.asReplicaOf(successor));
    }

    /** Somebody gives all its slots to another master. */
    void empty(NodeId id, NodeId receiver) {
        if (!node(id).slots().isEmpty()) {
            give(id, receiver, node(id).slots());
        }
    }

    private void give(NodeId from, NodeId to, SlotSet slots) {
        put(node(to).withSlots(node(to).slots().plus(slots)));
        SlotSet left = node(from).slots().minus(slots);
        if (!left.isEmpty()) {
            put(node(from).withSlots(left));
            return;
        }
        replicasOf(from).forEach(replica -> put(replica.asReplicaOf(to)));
        put(node(from).asReplicaOf(to));
    }

    // what steps do

    /** Carries a step out; returns why it is refused, empty if it is not. */
    Optional<String> carryOut(PlanStep step) {
        if (step instanceof PlanStep.MoveSlots moved) {
            return move(moved.move());
        }
        if (step instanceof PlanStep.AwaitAgreement wait) {
            long members = nodes.keySet().stream().filter(this::isMember).count();
            return refusal(members != wait.nodes(), members + " nodes know each other, not " + wait.nodes());
        }
        if (step instanceof PlanStep.Meet meet) {
            return meet(meet);
        }
        if (step instanceof PlanStep.Replicate replicate) {
            return replicate(replicate);
        }
        if (step instanceof PlanStep.AwaitReplica wait) {
            return refusal(
                    isDown(wait.replica())
                            || isDown(wait.master())
                            || !node(wait.replica()).masterId().equals(Optional.of(wait.master())),
                    wait.replica() + " does not follow " + wait.master());
        }
        if (step instanceof PlanStep.Failover failover) {
            return failOver(failover);
        }
        if (step instanceof PlanStep.Forget forget) {
            return forget(forget);
        }
        if (step instanceof PlanStep.Reset reset) {
            return reset(reset.node());
        }
        if (step instanceof PlanStep.AwaitReturn comeback) {
            comeback.nodes().forEach(dead::remove);
            comeback.nodes().forEach(silent::remove);
            return refusal(comeback.nodes().stream().anyMatch(this::isDown), "a node does not come back");
        }
        if (step instanceof PlanStep.AddSlots add) {
            return add(add);
        }
        if (step instanceof PlanStep.DeleteSlots delete && !isDown(delete.node())) {
            put(node(delete.node()).withSlots(node(delete.node()).slots().minus(delete.slots())));
        }
        return step instanceof PlanStep.SaveData save ? refusal(isDown(save.node()), "no answer") : Optional.empty();
    }

    private Optional<String> add(PlanStep.AddSlots add) {
        boolean isTaken = nodes.values().stream()
                .anyMatch(node -> !node.id().equals(add.node())
                        && isMember(node.id()) == isMember(add.node())
                        && !node.slots().and(add.slots()).isEmpty());
        if (isDown(add.node()) || isTaken) {
            return Optional.of("the slots have an owner");
        }
        put(node(add.node()).withSlots(node(add.node()).slots().plus(add.slots())));
        return Optional.empty();
    }

    private Optional<String> meet(PlanStep.Meet meet) {
        if (isDown(meet.node()) || isDown(meet.other())) {
            return Optional.of("a node to be met does not answer");
        }
        for (NodeId node : List.of(meet.node(), meet.other())) {
            alone.remove(node);
            estranged.remove(node);
        }
        return Optional.empty();
    }

    private Optional<String> reset(NodeId node) {
        if (!nodes.containsKey(node) || dead.contains(node) && !isMember(node)) {
            // nobody is there who could be reset
            return Optional.empty();
        }
        if (isDown(node) || !node(node).slots().isEmpty()) {
            return Optional.of(node + " cannot be reset");
        }
        put(node(node).asMaster(SlotSet.EMPTY));
        alone.add(node);
        estranged.remove(node);
        return Optional.empty();
    }

    private static Optional<String> refusal(boolean refused, String why) {
        return refused ? Optional.of(why) : Optional.empty();
    }

    private boolean isDown(NodeId id) {
        return dead.contains(id) || silent.contains(id) || !nodes.containsKey(id);
    }

    private Optional<String> move(SlotMove move) {
        if (isDown(move.target())
                || !isMember(move.target())
                || !node(move.target()).isMaster()) {
            return Optional.of(move.target() + " is no master of the cluster");
        }
        SlotSet left = move.slots().minus(node(move.target()).slots());
        if (left.isEmpty()) {
            return Optional.empty();
        }
        if (isDown(move.source()) || !left.minus(node(move.source()).slots()).isEmpty()) {
            return Optional.of(move.source() + " does not have " + left);
        }
        give(move.source(), move.target(), left);
        return Optional.empty();
    }

    private Optional<String> replicate(PlanStep.Replicate replicate) {
        NodeId master = replicate.master();
        boolean isPossible = !isDown(replicate.node())
                && !isDown(master)
                && isMember(replicate.node())
                && isMember(master)
                && node(master).isMaster()
                && node(replicate.node()).slots().isEmpty();
        if (!isPossible) {
            return Optional.of(replicate.node() + " cannot follow " + master);
        }
        put(node(replicate.node()).asReplicaOf(master));
        return Optional.empty();
    }

    private Optional<String> failOver(PlanStep.Failover failover) {
        if (isDown(failover.replica())) {
            return Optional.of("no answer");
        }
        if (node(failover.replica()).isMaster()) {
            return Optional.empty();
        }
        boolean isOrderly = failover.mode() == FailoverMode.ORDERLY;
        if (!node(failover.replica()).masterId().equals(Optional.of(failover.master()))
                || isOrderly == isDown(failover.master())) {
            return Optional.of(failover.replica() + " cannot take over from " + failover.master());
        }
        promote(failover.replica(), failover.master());
        return Optional.empty();
    }

    /** Whoever is sent away with slots takes their keys along; a replica does not forget its master. */
    private Optional<String> forget(PlanStep.Forget forget) {
        NodeId node = forget.node();
        if (forget.by().stream().anyMatch(this::isDown)) {
            return Optional.of("not all can be told");
        }
        if (nodes.containsKey(node) && !node(node).slots().isEmpty()) {
            throw new AssertionError("An owner of slots was sent away: " + node);
        }
        if (replicasOf(node).stream().anyMatch(replica -> forget.by().contains(replica.id()))) {
            return Optional.of("a replica does not forget its master");
        }
        Set<NodeId> remembering = new TreeSet<>(living());
        remembering.removeIf(one -> !isMember(one) || one.equals(node));
        forget.by().forEach(remembering::remove);
        if (!remembering.isEmpty()) {
            return Optional.of(remembering + " know it still");
        }
        if (dead.contains(node)) {
            nodes.remove(node);
        } else if (nodes.containsKey(node)) {
            estranged.add(node);
        }
        return Optional.empty();
    }
}
