package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MembershipCheck;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Plans membership repairs: forgets stale nodes, introduces nodes that do not know each other, and fixes replicas that have open slots or follow a replica. */
final class MemberRepair {
    private final FixRequest request;
    private final Map<NodeId, ClusterTopology> views = new TreeMap<>();
    private final ClusterTopology merged;
    private final List<PlanStep> introductions = new ArrayList<>();
    private final List<PlanStep> steps = new ArrayList<>();
    private final List<Reason> left = new ArrayList<>();

    /**
     * @param merged with the slots as they will be then
     * @param returned as {@link SlotDamage#returned}
     */
    MemberRepair(FixRequest request, ClusterTopology merged, List<NodeId> returned) {
        this.request = request;
        request.observation().views().forEach(view -> this.views.put(view.observer(), view.topology()));
        this.merged = merged;
        // ignore the views of nodes that lost their nodes.conf: they know no other member yet
        views.keySet().removeAll(returned);
        plan(returned);
    }

    List<Reason> left() {
        return left;
    }

    /** The MEET steps. They must run before any step in which these nodes deal with each other. */
    List<PlanStep> introductions() {
        return introductions;
    }

    /** All steps except the introductions. */
    List<PlanStep> steps() {
        return steps;
    }

    private void plan(List<NodeId> returned) {
        NodeId contact = request.observation().views().get(0).observer();
        returned.stream().filter(node -> !node.equals(contact)).forEach(node -> introduce(node, contact));
        MembershipCheck.closedBusPorts(request.observation().views(), merged)
                .forEach(closed -> left.add(
                        Reason.of(FixObstacle.BUS_PORT_CLOSED, closed.node(), Integer.toString(closed.busPort()))));
        reunite();
        for (ClusterNode node : merged.nodes()) {
            if (node.isMember() && !returned.contains(node.id())) {
                repair(node);
            }
        }
        views.forEach((observer, view) -> view.node(observer)
                .filter(self -> self.isReplica() && !self.openSlots().isEmpty())
                .ifPresent(this::closeSlots));
        for (PlanStep.Replicate repair : PlanStep.Replicate.ofSubReplicas(merged)) {
            if (views.containsKey(repair.node())) {
                steps.add(repair);
                steps.add(new PlanStep.AwaitReplica(repair.node(), repair.master()));
            }
        }
    }

    /**
     * Reconnects nodes that look for each other at old addresses. One node meets a member of each connected group, and gossip does the rest. CLUSTER MEET updates
     * the address of a node that is known by its id.
     */
    private void reunite() {
        List<NodeId> withStaleAddress = views.keySet().stream()
                .filter(node -> request.observation().views().stream()
                        .anyMatch(view -> view.topology()
                                .node(node)
                                .filter(listed -> MembershipCheck.hasStaleAddress(listed, view, merged))
                                .isPresent()))
                .toList();
        if (withStaleAddress.isEmpty()) {
            return;
        }
        request.observation().views().forEach(this::introduceToMovedMaster);
        NodeId first = views.keySet().iterator().next();
        Set<NodeId> reached = connected(first);
        for (NodeId node : withStaleAddress) {
            if (!reached.contains(node)) {
                introduce(first, node);
                reached.addAll(connected(node));
            }
        }
    }

    /**
     * A replica must learn the new address from its master. Gossip would correct only its list of nodes, and it would go on replicating from the old address
     * ({@code cluster.c}, clusterProcessGossipSection and nodeUpdateAddressIfNeeded).
     */
    private void introduceToMovedMaster(NodeView view) {
        view.topology()
                .node(view.observer())
                .flatMap(ClusterNode::masterId)
                .filter(views::containsKey)
                .flatMap(view.topology()::node)
                .filter(master -> MembershipCheck.hasStaleAddress(master, view, merged))
                .ifPresent(master -> introduce(view.observer(), master.id()));
    }

    /** Returns the nodes that gossip can reach from this one after the introductions so far. It passes over links in either direction. */
    private Set<NodeId> connected(NodeId start) {
        Set<NodeId> all = new TreeSet<>(Set.of(start));
        boolean grows = true;
        while (grows) {
            grows = false;
            for (Map.Entry<NodeId, ClusterTopology> view : views.entrySet()) {
                List<NodeId> linked = view.getValue().nodes().stream()
                        .filter(node ->
                                node.isReached() || introductions.contains(new PlanStep.Meet(view.getKey(), node.id())))
                        .filter(node -> views.containsKey(node.id()))
                        .map(ClusterNode::id)
                        .toList();
                if (all.contains(view.getKey()) || linked.stream().anyMatch(all::contains)) {
                    grows |= all.add(view.getKey());
                    grows |= all.addAll(linked);
                }
            }
        }
        return all;
    }

    /** Which other nodes list a node, which of those have lost its address, and which do not know it. */
    private record PeerKnowledge(List<NodeId> listedBy, List<NodeId> lostBy, List<NodeId> unknownTo) {}

    private PeerKnowledge knowledge(NodeId node) {
        PeerKnowledge knowledge = new PeerKnowledge(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        views.forEach((observer, view) -> {
            Optional<ClusterNode> known = view.node(node).filter(ClusterNode::isMember);
            if (observer.equals(node)) {
                return;
            }
            (known.isPresent() ? knowledge.listedBy() : knowledge.unknownTo()).add(observer);
            if (known.filter(listed -> listed.has(NodeFlag.NOADDR)).isPresent()) {
                knowledge.lostBy().add(observer);
            }
        });
        return knowledge;
    }

    private void repair(ClusterNode node) {
        PeerKnowledge knowledge = knowledge(node.id());
        ClusterTopology ownView = views.get(node.id());
        boolean hasNoAddress = node.has(NodeFlag.NOADDR);
        if (ownView != null && views.values().stream().anyMatch(view -> Membership.areRivals(ownView, view))) {
            left.add(Reason.of(FixObstacle.IN_ANOTHER_CLUSTER, node.id()));
        } else if (ownView != null && ownView.memberCount() > 1) {
            // One MEET is enough for all nodes that do not know it, because gossip tells the rest.
            // Each node that has lost its address needs its own MEET.
            knowledge.unknownTo().stream().limit(1).forEach(observer -> introduce(observer, node.id()));
            knowledge.lostBy().forEach(observer -> introduce(observer, node.id()));
        } else if (knowledge.unknownTo().isEmpty() && !hasNoAddress) {
            if (ownView == null && node.has(NodeFlag.FAIL) && node.slots().isEmpty()) {
                repairFailed(node, knowledge);
            }
        } else if (ownView == null && !hasNoAddress && !isConsideredDead(node.id(), knowledge.listedBy())) {
            left.add(Reason.of(FixObstacle.MEMBER_SILENT, node.id()));
        } else if (!node.slots().isEmpty()) {
            left.add(Reason.of(FixObstacle.GHOST_OWNS, node.id()));
        } else {
            forget(node, knowledge.listedBy());
        }
    }

    private void introduce(NodeId observer, NodeId node) {
        PlanStep meet = new PlanStep.Meet(observer, node);
        if (!introductions.contains(meet)) {
            introductions.add(meet);
        }
    }

    private void repairFailed(ClusterNode node, PeerKnowledge knowledge) {
        if (request.permits(FixOption.FORGET_FAILED)) {
            forget(node, knowledge.listedBy());
        } else {
            left.add(Reason.of(mayRetakeSlots() ? FixObstacle.MEMBER_FAILED : FixObstacle.MEMBER_DOWN, node.id()));
        }
    }

    /** A failed node cannot tell its version, so it is taken to run what the others run. An unknown version may have the defect. */
    private boolean mayRetakeSlots() {
        return views.keySet().stream()
                .map(node -> ReportedVersion.named(
                        request.observation().factsOf(node).version()))
                .anyMatch(version ->
                        version.map(KnownDefect.SLOTS_RETAKEN::affects).orElse(true));
    }

    private boolean isConsideredDead(NodeId node, List<NodeId> knowing) {
        return knowing.stream()
                .allMatch(observer -> Optional.ofNullable(views.get(observer))
                        .flatMap(view -> view.node(node))
                        .filter(known -> known.has(NodeFlag.FAIL) || known.has(NodeFlag.NOADDR))
                        .isPresent());
    }

    /** Plans FORGET for a stale node, unless it still has a replica: a replica cannot forget its master ({@code cluster.c}, CLUSTER FORGET). */
    private void forget(ClusterNode ghost, List<NodeId> knowing) {
        List<NodeId> able = knowing.stream()
                .filter(observer -> merged.node(observer)
                        .filter(node -> !node.masterId().equals(Optional.of(ghost.id())))
                        .isPresent())
                .toList();
        if (able.size() < knowing.size()) {
            left.add(Reason.of(FixObstacle.GHOST_FOLLOWED, ghost.id()));
        } else if (!able.isEmpty()) {
            steps.add(new PlanStep.Forget(ghost.id(), able));
        }
    }

    private void closeSlots(ClusterNode replica) {
        Optional<NodeId> master = replica.masterId().filter(views::containsKey);
        if (master.isEmpty()) {
            left.add(Reason.of(FixObstacle.MASTER_SILENT, replica.id()));
            return;
        }
        SlotSet open = replica.markedSlots();
        SlotSet openAtMaster =
                merged.node(master.get()).map(ClusterNode::markedSlots).orElse(SlotSet.EMPTY);
        SlotSet onlyHere = open.minus(openAtMaster);
        boolean replicatesSetSlot = request.observation()
                .factsOf(master.get())
                .probes()
                .filter(ServerState.Probes::sharesOpenSlots)
                .isPresent();
        if (replicatesSetSlot && !onlyHere.isEmpty()) {
            PlanStep close = new PlanStep.CloseSlots(master.get(), onlyHere);
            if (!steps.contains(close)) {
                steps.add(close);
            }
        } else if (!onlyHere.isEmpty()) {
            resetAndRejoin(replica.id(), master.get());
        }
        // what is open at the master too came from there, and is closed with it
    }

    /** Resets the replica and lets it rejoin with a full sync. This is the only option: a replica refuses SETSLOT, and a master before Valkey 8 does not replicate it. */
    private void resetAndRejoin(NodeId replica, NodeId master) {
        steps.add(new PlanStep.Reset(replica, false));
        steps.add(new PlanStep.Meet(replica, master));
        steps.add(new PlanStep.AwaitAgreement(merged.memberCount()));
        steps.add(new PlanStep.Replicate(replica, master));
        steps.add(new PlanStep.AwaitReplica(replica, master));
    }
}
