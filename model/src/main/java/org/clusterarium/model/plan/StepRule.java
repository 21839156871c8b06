package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * The preconditions, effect and undo of a plan step, as planners, previews and the runner need them.
 *
 * @param change what the step does to the members, their roles and their slots
 * @param wayBack plans the steps that undo it; empty if it is irreversible
 * @param needs preconditions that must hold when the step runs
 */
public record StepRule(Consumer<Projection> change, Optional<Consumer<UndoPlanner>> wayBack, List<Precondition> needs) {

    /** A condition that the topology must meet before a step runs. */
    public interface Precondition {
        /** Returns why the condition does not hold; empty if it does. */
        Optional<Reason> violation(ClusterTopology now);
    }

    /** Creates the rule for a step that needs no undo. */
    static StepRule needsNoUndo(Consumer<Projection> change) {
        return reversible(change, undo -> {});
    }

    /** Creates the rule for a step that cannot be undone, or only in part. */
    static StepRule irreversible(Consumer<Projection> change) {
        return new StepRule(change, Optional.empty(), List.of());
    }

    /** Creates the rule for a step that other steps can undo. */
    static StepRule reversible(Consumer<Projection> change, Consumer<UndoPlanner> rollback) {
        return new StepRule(change, Optional.of(rollback), List.of());
    }

    StepRule needs(Precondition need) {
        return new StepRule(
                change, wayBack, Stream.concat(needs.stream(), Stream.of(need)).toList());
    }

    /** Returns the first violated precondition; empty if the step fits the cluster. */
    public Optional<Reason> violation(ClusterTopology now) {
        return needs.stream().flatMap(need -> need.violation(now).stream()).findFirst();
    }

    /** Requires that the source or the target owns the slots. The target may have them already, from an earlier attempt or a manual move. */
    static Precondition ownedByEither(SlotMove move) {
        return now -> violation(
                Drift.SLOTS_ELSEWHERE,
                move.slots().minus(now.slotsOf(move.source())).minus(now.slotsOf(move.target())),
                move.source());
    }

    static Precondition unowned(SlotSet slots) {
        return now -> violation(Drift.SLOTS_OWNED, slots.and(now.assignedSlots()));
    }

    private static Optional<Reason> violation(ReasonCode obstacle, SlotSet slots, Object... facts) {
        List<Object> all = new ArrayList<>(List.of(slots));
        all.addAll(List.of(facts));
        return slots.isEmpty() ? Optional.empty() : Optional.of(Reason.of(obstacle, all.toArray()));
    }

    static Precondition withoutSlots(NodeId node) {
        return now -> {
            SlotSet slots = now.slotsOf(node);
            return slots.isEmpty() ? Optional.empty() : Optional.of(Reason.of(Drift.OWNS_BY_NOW, node, slots));
        };
    }

    static Precondition usableMaster(NodeId node) {
        return now -> now.node(node)
                        .filter(known -> known.isMaster() && known.isUsable())
                        .isPresent()
                ? Optional.empty()
                : Optional.of(Reason.of(Drift.MASTER_GONE, node));
    }

    /** Outside a cluster, requires that a replica has not taken its master's place. A server that has only stopped following passes. */
    static Precondition notPromoted(NodeId replica, NodeId master) {
        return now -> now.node(replica)
                .filter(ClusterNode::isMaster)
                .filter(promoted -> !now.replicasOf(replica).isEmpty()
                        || usableMaster(master).violation(now).isPresent())
                .map(promoted -> Reason.of(Drift.ROLE_CHANGED, replica));
    }

    static Precondition replicaOf(NodeId replica, NodeId master) {
        return now -> now.follows(replica, master)
                ? Optional.empty()
                : Optional.of(Reason.of(Drift.REPLICA_GONE, replica, master));
    }

    /** Outside a cluster, also accepts a chain. It does not ask that the replicas between have failed, because polls do not flag them. */
    static Precondition below(NodeId replica, NodeId master) {
        return now -> !now.has(Capability.BUS) && now.mastersAbove(replica).anyMatch(master::equals)
                ? Optional.empty()
                : replicaOf(replica, master).violation(now);
    }
}
