package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Decides for one slot how it gets back to one owner with all its keys and without marks. First the final owner is settled, in an order in which no node deletes
 * keys. Then stray keys move to it, and marks without keys are cleared.
 *
 * <p>Background: a node that hears of a new owner with a higher epoch deletes the keys of a slot it owned until then. It leaves a slot alone that it is importing
 * ({@code cluster.c}, clusterUpdateSlotsConfigWith). And an owner that is migrating refuses keys it does not have, so that keys cannot be brought back to it before
 * its mark is gone (getNodeByQuery).
 */
final class SlotRepair {
    /** One repair action on the slot. {@code other} is the second node, for kinds that need one. */
    record Action(Kind kind, NodeId node, NodeId other) {
        PlanStep step(SlotSet slots) {
            return switch (kind) {
                case CLAIM -> new PlanStep.ClaimSlots(node, slots);
                case YIELD -> new PlanStep.YieldSlots(node, other, slots);
                case CLOSE -> new PlanStep.CloseSlots(node, slots);
                case MOVE_KEYS -> new PlanStep.MoveKeys(node, other, slots);
                case MOVE_SLOTS -> new PlanStep.MoveSlots(new SlotMove(node, other, slots));
            };
        }
    }

    /** See the steps of the same names. */
    enum Kind {
        CLAIM,
        YIELD,
        CLOSE,
        MOVE_KEYS,
        MOVE_SLOTS
    }

    private final SlotDamage damage;
    private final int slot;
    private final List<Action> actions = new ArrayList<>();

    private SlotRepair(SlotDamage damage, int slot) {
        this.damage = damage;
        this.slot = slot;
    }

    /** The repair of a slot that exactly one node claims. */
    static List<Action> ofOwned(SlotDamage damage, int slot, NodeId owner) {
        SlotRepair repair = new SlotRepair(damage, slot);
        NodeId last = repair.settleOwned(owner);
        repair.collectKeys(last);
        return repair.actions;
    }

    /** The repair of a slot whose only owner is not accepted by all nodes: the owner takes a higher epoch. */
    static List<Action> ofContested(NodeId owner) {
        return List.of(new Action(Kind.CLAIM, owner, owner));
    }

    /**
     * The repair of a slot that several nodes claim. A claimant that no other node considers the owner has come back with old data, and loses. Among the rest, the
     * most keys win, then the highest epoch.
     */
    static List<Action> ofClaimedTwice(SlotDamage damage, int slot, List<NodeId> claimants) {
        SlotRepair repair = new SlotRepair(damage, slot);
        NodeId winner = claimants.stream()
                .max(Comparator.comparing(repair::canReadAll)
                        .thenComparing(node -> damage.isBelieved(slot, node))
                        .thenComparing(node -> damage.keys(slot, node))
                        .thenComparing(repair::epoch)
                        .thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
        claimants.stream()
                .filter(node -> !node.equals(winner))
                .forEach(loser -> repair.actions.add(new Action(Kind.YIELD, loser, winner)));
        repair.actions.add(new Action(Kind.CLAIM, winner, winner));
        claimants.stream()
                .filter(node -> !node.equals(winner) && damage.keys(slot, node) == 0)
                .forEach(loser -> repair.actions.add(new Action(Kind.CLOSE, loser, loser)));
        repair.collectKeys(winner);
        return repair.actions;
    }

    /** The repair of an unclaimed slot with keys: the node with most of them takes it; empty if there are no keys. */
    static Optional<List<Action>> ofLost(SlotDamage damage, int slot) {
        SlotRepair repair = new SlotRepair(damage, slot);
        return damage.masters.keySet().stream()
                .filter(node -> damage.keys(slot, node) > 0)
                .max(Comparator.comparing(repair::canReadAll)
                        .thenComparing(node -> damage.keys(slot, node))
                        .thenComparing(Comparator.reverseOrder()))
                .map(holder -> ofLost(damage, slot, holder));
    }

    /** The repair that gives an unclaimed slot to this owner. */
    static List<Action> ofLost(SlotDamage damage, int slot, NodeId owner) {
        SlotRepair repair = new SlotRepair(damage, slot);
        repair.actions.add(new Action(Kind.CLAIM, owner, owner));
        repair.collectKeys(owner);
        return repair.actions;
    }

    /**
     * Returns the leading actions of a repair, which settle the slot's owner. They run before any MEET, because a node deletes its keys when it learns of a claim
     * with a higher epoch.
     */
    static List<Action> settling(List<Action> repair) {
        return repair.stream().takeWhile(SlotRepair::settles).toList();
    }

    /** Returns the actions of a repair that follow {@link #settling}. */
    static List<Action> afterSettling(List<Action> repair) {
        return repair.stream().dropWhile(SlotRepair::settles).toList();
    }

    private static boolean settles(Action action) {
        return action.kind() == Kind.YIELD || action.kind() == Kind.CLAIM;
    }

    /** Returns the slot's migration target if it cannot be queried. It may hold keys. */
    static Optional<NodeId> unreachableTarget(SlotDamage damage, int slot, NodeId owner) {
        return damage.migratingTo(slot, owner)
                .filter(target -> damage.masterFor(target).isEmpty());
    }

    /** Continues a started move if its target has room and can read the keys; otherwise clears the owner's mark. Returns the final owner. */
    private NodeId settleOwned(NodeId owner) {
        Optional<NodeId> announced = damage.migratingTo(slot, owner).or(() -> newerHolder(owner));
        if (announced.isEmpty()) {
            if (damage.importingFrom(slot, owner).isPresent()) {
                actions.add(new Action(Kind.CLOSE, owner, owner));
            }
            return owner;
        }
        Optional<NodeId> target = announced.flatMap(damage::masterFor).filter(node -> !node.equals(owner));
        boolean hasBegun = target.filter(node -> !damage.isFull(node) && damage.canReadKeys(node, owner))
                .filter(node -> damage.keys(slot, node) > 0
                        || damage.importingFrom(slot, node).isPresent()
                        || damage.hidesKeys(node))
                .isPresent();
        if (hasBegun) {
            NodeId successor = target.orElseThrow();
            actions.add(new Action(Kind.MOVE_SLOTS, owner, successor));
            return successor;
        }
        actions.add(new Action(Kind.CLOSE, owner, owner));
        return owner;
    }

    /** Finds an importing node that holds keys the owner cannot read, and that can read all others. The move must then continue to it. */
    private Optional<NodeId> newerHolder(NodeId owner) {
        return damage.masters.keySet().stream()
                .filter(node -> damage.keys(slot, node) > 0
                        && damage.importingFrom(slot, node).isPresent()
                        && !damage.canReadKeys(owner, node)
                        && canReadAll(node))
                .findFirst();
    }

    /** Whether the node can read the keys of every master that holds keys of the slot. */
    private boolean canReadAll(NodeId node) {
        return damage.masters.keySet().stream()
                .allMatch(other -> damage.keys(slot, other) == 0 || damage.canReadKeys(node, other));
    }

    private void collectKeys(NodeId owner) {
        boolean ownerGave = actions.stream().anyMatch(action -> action.kind() == Kind.MOVE_SLOTS);
        for (NodeId node : damage.masters.keySet()) {
            boolean emptied = ownerGave && actions.get(0).node().equals(node);
            if (node.equals(owner) || emptied) {
                continue;
            }
            if (damage.keys(slot, node) > 0) {
                actions.add(new Action(Kind.MOVE_KEYS, node, owner));
            } else if (damage.isOpen(slot, node)
                    && actions.stream()
                            .noneMatch(action ->
                                    action.kind() == Kind.CLOSE && action.node().equals(node))) {
                actions.add(new Action(Kind.CLOSE, node, node));
            }
        }
    }

    private long epoch(NodeId node) {
        return Optional.ofNullable(damage.masters.get(node))
                .map(ClusterNode::configEpoch)
                .orElse(0L);
    }
}
