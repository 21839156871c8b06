package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What planners, previews and the runner must know of a step: what the cluster must be like for it, what it changes, and whether it can be taken back.
 *
 * @param change what the step does to the members, their roles and their slots
 * @param wayBack plans the steps that take it back; empty if nothing does
 * @param needs what must hold when its turn comes
 */
public record StepRule(Consumer<Projection> change, Optional<Consumer<UndoPlanner>> wayBack, List<Need> needs) {

    /** Something that must hold. */
    public interface Need {
        /** Why it does not hold; empty if it does. */
        Optional<Reason> hindrance(ClusterTopology now);
    }

    /** A step after which there is nothing to take back. */
    static StepRule leavesNothing(Consumer<Projection> change) {
        return comesBack(change, undo -> {});
    }

    /** A step that cannot be taken back, or not wholly. */
    static StepRule lasts(Consumer<Projection> change) {
        return new StepRule(change, Optional.empty(), List.of());
    }

    /** A step that others take back. */
    static StepRule comesBack(Consumer<Projection> change, Consumer<UndoPlanner> wayBack) {
        return new StepRule(change, Optional.of(wayBack), List.of());
    }

    StepRule needs(Need need) {
        return new StepRule(
                change, wayBack, Stream.concat(needs.stream(), Stream.of(need)).toList());
    }

    /** Why the step does not fit the cluster, if it does not. */
    Optional<Reason> hindrance(ClusterTopology now) {
        return needs.stream().flatMap(need -> need.hindrance(now).stream()).findFirst();
    }

    /** Slots that the target has already are no hindrance: the step, or another hand, moved them before. */
    static Need ownedByEither(SlotMove move) {
        return now -> hindrance(
                PlanObstacle.SLOTS_ELSEWHERE,
                move.slots().minus(now.slotsOf(move.source())).minus(now.slotsOf(move.target())),
                move.source());
    }

    static Need ownedByNobody(SlotSet slots) {
        return now -> hindrance(PlanObstacle.SLOTS_OWNED, slots.and(now.assignedSlots()));
    }

    private static Optional<Reason> hindrance(PlanObstacle obstacle, SlotSet slots, Object... facts) {
        List<Object> all = new ArrayList<>(List.of(slots));
        all.addAll(List.of(facts));
        return slots.isEmpty() ? Optional.empty() : Optional.of(Reason.of(obstacle, all.toArray()));
    }

    static Need withoutSlots(NodeId node) {
        return now -> {
            SlotSet slots = now.slotsOf(node);
            return slots.isEmpty() ? Optional.empty() : Optional.of(Reason.of(PlanObstacle.OWNS_BY_NOW, node, slots));
        };
    }

    static Need usableMaster(NodeId node) {
        return now -> now.node(node)
                        .filter(known -> known.isMaster() && known.isUsable())
                        .isPresent()
                ? Optional.empty()
                : Optional.of(Reason.of(PlanObstacle.MASTER_GONE, node));
    }

    static Need replicaOf(NodeId replica, NodeId master) {
        return now -> now.follows(replica, master)
                ? Optional.empty()
                : Optional.of(Reason.of(PlanObstacle.REPLICA_GONE, replica, master));
    }
}
