package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Slot claims, migration marks and key counts as the reachable masters report them. Slot repairs are decided from these. */
final class SlotDamage {
    final ClusterTopology merged;
    /** Masters that answered, by id. */
    final Map<NodeId, ClusterNode> masters = new TreeMap<>();

    /** Masters that lost their {@code nodes.conf}: they own slots, know no other node, and no other node knows them. */
    final List<NodeId> returned;

    final SlotHoldings holdings;
    private final List<NodeView> views;
    private final Map<NodeId, ServerState> facts;
    /** The slots that others ascribe to each claimant, computed once: thousands of slots may be claimed twice. */
    private final Map<NodeId, SlotSet> believed = new TreeMap<>();

    private final Map<NodeId, Optional<NodeId>> heirs = new TreeMap<>();
    private final Map<Integer, Map<NodeId, NodeId>> migrating = new TreeMap<>();
    private final Map<Integer, Map<NodeId, NodeId>> importing = new TreeMap<>();

    SlotDamage(ClusterObservation observation, SlotHoldings holdings) {
        this.holdings = holdings;
        views = observation.views();
        facts = observation.facts();
        merged = MergedView.of(views);
        for (NodeView view : views) {
            view.topology().node(view.observer()).filter(ClusterNode::isMaster).ifPresent(this::add);
        }
        returned = views.stream()
                .filter(NodeView::isLoneOwner)
                .map(NodeView::observer)
                .filter(node -> views.stream()
                                .filter(view -> Membership.isListed(view.topology(), node))
                                .count()
                        == 1)
                .toList();
    }

    private void add(ClusterNode self) {
        masters.put(self.id(), self);
        for (OpenSlot open : self.openSlots()) {
            (open.direction() == OpenSlot.Direction.MIGRATING ? migrating : importing)
                    .computeIfAbsent(open.slot(), slot -> new TreeMap<>())
                    .put(self.id(), open.peer());
        }
    }

    /** Slots that are open, that no answering node claims, or that more than one claims. */
    SlotSet slotsInQuestion() {
        return SlotHoldings.slotsInQuestion(views);
    }

    /**
     * Finds, by owner, slots that some node attributes to another node with an equal or higher epoch. The owner's claim cannot override that ({@code cluster.c},
     * clusterUpdateSlotsConfigWith). A master that was frozen while slots moved may wake up with such a view.
     */
    Map<NodeId, SlotSet> contestedByOwner() {
        Map<NodeId, SlotSet> contestedByOwner = new TreeMap<>();
        for (NodeView view : views) {
            for (ClusterNode named : view.topology().nodes()) {
                ClusterNode itself = masters.get(named.id());
                if (named.slots().isEmpty() || itself != null && itself.slots().equals(named.slots())) {
                    continue;
                }
                SlotSet ascribed =
                        itself == null ? named.slots() : named.slots().minus(itself.slots());
                masters.forEach((id, owner) -> {
                    SlotSet wrong = ascribed.and(owner.slots());
                    if (!id.equals(named.id()) && !wrong.isEmpty() && named.configEpoch() >= owner.configEpoch()) {
                        contestedByOwner.merge(id, wrong, SlotSet::plus);
                    }
                });
            }
        }
        return contestedByOwner;
    }

    /** Returns the undisputed slots of other masters in which this master holds keys, by owner. */
    Map<NodeId, SlotSet> strays(NodeId holder) {
        SlotSet strays = holdings.heldBy(holder).minus(slotsInQuestion());
        Map<NodeId, SlotSet> byOwner = new TreeMap<>();
        masters.forEach((id, owner) -> {
            SlotSet lying = strays.and(owner.slots());
            if (!id.equals(holder) && !lying.isEmpty()) {
                byOwner.put(id, lying);
            }
        });
        return byOwner;
    }

    /**
     * Returns the slots in which this master has imported keys, by their present owner, if that owner does not know of the move.
     *
     * @param stalled slots that no move is passing through. Other slots count only if their import is from a former owner
     */
    Map<NodeId, SlotSet> stranded(NodeId holder, SlotSet stalled) {
        Map<NodeId, SlotSet> byOwner = new TreeMap<>();
        importing.forEach((slot, sources) -> claimants(slot).stream()
                .filter(owner -> !owner.equals(holder) && sources.containsKey(holder))
                .filter(owner -> stalled.contains(slot) || !owner.equals(sources.get(holder)))
                .filter(owner ->
                        keys(slot, holder) > 0 && migratingTo(slot, owner).isEmpty())
                .filter(owner -> !holdings.hasOnlyCopies(slot, holder))
                .forEach(owner -> byOwner.merge(owner, SlotSet.ofSlots(List.of(slot)), SlotSet::plus)));
        return byOwner;
    }

    /** Returns the stalled slots that a master migrates to another one which neither imports nor owns them, by that target. Clients are sent back and forth. */
    Map<NodeId, SlotSet> unawaited(NodeId source, SlotSet stalled) {
        Map<NodeId, SlotSet> byTarget = new TreeMap<>();
        migrating.keySet().stream()
                .filter(slot -> stalled.contains(slot) && claimants(slot).equals(List.of(source)))
                .forEach(slot -> migratingTo(slot, source)
                        .filter(target -> masters.containsKey(target)
                                && importingFrom(slot, target).isEmpty())
                        .ifPresent(target -> byTarget.merge(target, SlotSet.ofSlots(List.of(slot)), SlotSet::plus)));
        return byTarget;
    }

    /** Whether any other node considers this node the slot's owner. */
    boolean isBelieved(int slot, NodeId node) {
        return believed.computeIfAbsent(node, this::ascribedByOthers).contains(slot);
    }

    private SlotSet ascribedByOthers(NodeId node) {
        return SlotSet.union(views.stream()
                .filter(view -> !view.observer().equals(node))
                .map(view -> view.topology().slotsOf(node))
                .distinct());
    }

    List<NodeId> claimants(int slot) {
        List<NodeId> claimants = new ArrayList<>();
        masters.forEach((id, master) -> {
            if (master.slots().contains(slot)) {
                claimants.add(id);
            }
        });
        return claimants;
    }

    /** Returns the slot's owner according to other nodes, if that owner could not be queried. */
    Optional<ClusterNode> silentOwner(int slot) {
        return merged.nodes().stream()
                .filter(node -> node.slots().contains(slot) && !masters.containsKey(node.id()))
                .findFirst();
    }

    /** The master that has come back with keys of this owner, whose id no server has any more. */
    Optional<NodeId> successor(ClusterNode owner) {
        return returned.stream()
                .filter(node -> owner.has(NodeFlag.NOADDR)
                        && !merged.slotsOf(node).and(owner.slots()).isEmpty())
                .findFirst();
    }

    /** Returns the node to which this node is migrating the slot, if any. */
    Optional<NodeId> migratingTo(int slot, NodeId node) {
        return Optional.ofNullable(migrating.getOrDefault(slot, Map.of()).get(node));
    }

    Optional<NodeId> importingFrom(int slot, NodeId node) {
        return Optional.ofNullable(importing.getOrDefault(slot, Map.of()).get(node));
    }

    boolean isOpen(int slot, NodeId node) {
        return migratingTo(slot, node).isPresent() || importingFrom(slot, node).isPresent();
    }

    long keys(int slot, NodeId node) {
        return holdings.keys(slot, node);
    }

    long keys(SlotSet slots, NodeId node) {
        return slots.stream().mapToLong(slot -> keys(slot, node)).sum();
    }

    /** Whether the node holds keys that it lists in no slot. */
    boolean hidesKeys(NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN).hiddenKeys() > 0;
    }

    /** Whether the node is too full to accept more keys. */
    boolean isFull(NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN).isFull();
    }

    /** Whether the first node can read keys sent by the second; true if one of them has not reported its version. */
    boolean canReadKeys(NodeId node, NodeId of) {
        return !RdbVersions.excludes(version(node), version(of), RdbVersions::acceptsKeysOf);
    }

    private String version(NodeId node) {
        return facts.getOrDefault(node, ServerState.UNKNOWN).version();
    }

    /** Returns the node if it is an answering master, or else the master that it now follows or that has replaced it; empty if that could not be queried. */
    Optional<NodeId> masterFor(NodeId node) {
        if (masters.containsKey(node)) {
            return Optional.of(node);
        }
        return merged.node(node)
                .flatMap(known -> known.masterId().or(() -> heirs.computeIfAbsent(node, first -> heirOf(known))))
                .filter(masters::containsKey);
    }

    /**
     * Infers the replica that has replaced the failed target of a move, because no view names it while the target is down. That is the only master which
     * has keys of its open or last slots, or hidden keys, without owning or importing the slots, and which may have taken over. The preview tells the user that this is an inference.
     */
    private Optional<NodeId> heirOf(ClusterNode target) {
        if (!target.has(NodeFlag.FAIL)) {
            return Optional.empty();
        }
        SlotSet open = SlotSet.ofSlots(migrating.entrySet().stream()
                .filter(marks -> marks.getValue().containsValue(target.id()))
                .map(Map.Entry::getKey)
                .toList());
        SlotSet received = open.plus(ascribedByOthers(target.id()));
        List<NodeId> holders = masters.keySet().stream()
                .filter(node -> mayHaveReplaced(node, target))
                .filter(node -> received.stream()
                        .anyMatch(slot -> (keys(slot, node) > 0 || hidesKeys(node))
                                && !claimants(slot).contains(node)
                                && !isOpen(slot, node)))
                .toList();
        return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
    }

    /** Whether the node shows the signs of a promotion. In its own view, it has then taken all slots of its old master. */
    private boolean mayHaveReplaced(NodeId node, ClusterNode failed) {
        return merged.node(node)
                        .filter(known ->
                                facts.getOrDefault(node, ServerState.UNKNOWN).mayHaveReplaced(known, failed))
                        .isPresent()
                && views.stream()
                        .filter(view -> view.observer().equals(node))
                        .flatMap(view -> view.topology().node(failed.id()).stream())
                        .anyMatch(seen -> seen.slots().isEmpty());
    }
}
