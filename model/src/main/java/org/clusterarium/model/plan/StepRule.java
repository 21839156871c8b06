package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What planners, previews and the runner must know of a step: what the cluster must be like for it, what it changes, whether it can be taken back, and which
 * rights it needs where.
 *
 * @param change what the step does to the members, their roles and their slots
 * @param wayBack plans the steps that take it back; empty if nothing does
 * @param needs what must hold when its turn comes
 * @param rights for the commands that it sends to single nodes, the same on all servers
 * @param asksAll whether it also asks every member how it sees the cluster
 */
public record StepRule(
        Consumer<Projection> change,
        Optional<Consumer<UndoPlanner>> wayBack,
        List<Need> needs,
        List<Rights> rights,
        boolean asksAll) {
    static final String VIEW = "cluster|nodes";
    static final String SET_SLOT = "cluster|setslot";
    static final String LIST_KEYS = "cluster|getkeysinslot";
    static final String ADD_SLOTS = "cluster|addslotsrange";
    static final String DELETE_SLOTS = "cluster|delslotsrange";
    static final String INFO = "info";

    /** Something that must hold. */
    public interface Need {
        /** Why it does not hold; empty if it does. */
        Optional<Reason> hindrance(ClusterTopology now);
    }

    /**
     * What a node must permit.
     *
     * @param commands in the words of ACL rules, such as {@code cluster|setslot}
     */
    public record Rights(NodeId node, List<String> commands) {}

    /** A step after which there is nothing to take back. */
    static StepRule leavesNothing(Consumer<Projection> change) {
        return comesBack(change, undo -> {});
    }

    /** A step that cannot be taken back, or not wholly. */
    static StepRule lasts(Consumer<Projection> change) {
        return new StepRule(change, Optional.empty(), List.of(), List.of(), false);
    }

    /** A step that others take back. */
    static StepRule comesBack(Consumer<Projection> change, Consumer<UndoPlanner> wayBack) {
        return new StepRule(change, Optional.of(wayBack), List.of(), List.of(), false);
    }

    StepRule needs(Need need) {
        return new StepRule(change, wayBack, plus(needs, need), rights, asksAll);
    }

    StepRule asks(NodeId node, String... commands) {
        return new StepRule(change, wayBack, needs, plus(rights, new Rights(node, List.of(commands))), asksAll);
    }

    StepRule asksEach(List<NodeId> nodes, String... commands) {
        StepRule all = this;
        for (NodeId node : nodes) {
            all = all.asks(node, commands);
        }
        return all;
    }

    StepRule asksEverybody() {
        return new StepRule(change, wayBack, needs, rights, true);
    }

    private static <T> List<T> plus(List<T> list, T one) {
        List<T> longer = new ArrayList<>(list);
        longer.add(one);
        return List.copyOf(longer);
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
        return now -> now.node(replica)
                        .flatMap(ClusterNode::masterId)
                        .filter(master::equals)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(Reason.of(PlanObstacle.REPLICA_GONE, replica, master));
    }
}
