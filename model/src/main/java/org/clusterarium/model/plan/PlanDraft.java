package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Changes that the user stages one by one, for example by dragging: which master shall get which slots, and the master of each replica. The plan is built from it
 * for the current cluster; changes that are already in place need no steps.
 *
 * @param slots by the master that shall get them; no slot twice
 * @param masters the master to follow, by node
 */
public record PlanDraft(Map<NodeId, SlotSet> slots, Map<NodeId, NodeId> masters) {
    public static final PlanDraft EMPTY = new PlanDraft(Map.of(), Map.of());

    public PlanDraft {
        slots = Collections.unmodifiableMap(new TreeMap<>(slots));
        masters = Collections.unmodifiableMap(new TreeMap<>(masters));
    }

    /** The changes behind a plan; empty for a repair, and if it does more than moving slots and letting nodes follow others. */
    public static Optional<PlanDraft> of(Plan plan) {
        if (plan.kind() == PlanKind.FIX || plan.kind().isLayout()) {
            // a draft refuses to finish open slots, and would lose the order of the syncs
            return Optional.empty();
        }
        PlanDraft draft = EMPTY;
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.MoveSlots moved) {
                draft = draft.withSlots(moved.move().target(), moved.move().slots());
            } else if (step instanceof PlanStep.Replicate replicate) {
                draft = draft.withReplica(replicate.node(), replicate.master());
            } else if (!(step instanceof PlanStep.AwaitAgreement
                    || step instanceof PlanStep.AwaitReplica
                    || step instanceof PlanStep.SaveData && plan.kind() == PlanKind.REPLICATE)) {
                return Optional.empty();
            }
        }
        return Optional.of(draft);
    }

    /** Returns a copy that assigns more slots to a master, replacing any earlier assignment of these slots. */
    public PlanDraft withSlots(NodeId target, SlotSet more) {
        Map<NodeId, SlotSet> changed = new TreeMap<>();
        slots.forEach((node, wanted) -> put(changed, node, wanted.minus(more)));
        put(changed, target, changed.getOrDefault(target, SlotSet.EMPTY).plus(more));
        return new PlanDraft(changed, masters);
    }

    /** Returns a copy in which a node follows this master, replacing an earlier choice. */
    public PlanDraft withReplica(NodeId node, NodeId master) {
        Map<NodeId, NodeId> changed = new TreeMap<>(masters);
        changed.put(node, master);
        return new PlanDraft(slots, changed);
    }

    /** Returns a copy with all changes of a later draft, which take precedence. */
    public PlanDraft with(PlanDraft later) {
        PlanDraft all = this;
        for (Map.Entry<NodeId, SlotSet> change : later.slots.entrySet()) {
            all = all.withSlots(change.getKey(), change.getValue());
        }
        for (Map.Entry<NodeId, NodeId> change : later.masters.entrySet()) {
            all = all.withReplica(change.getKey(), change.getValue());
        }
        return all;
    }

    /** Returns a copy without this move. */
    public PlanDraft without(SlotMove move) {
        Map<NodeId, SlotSet> changed = new TreeMap<>(slots);
        put(
                changed,
                move.target(),
                slots.getOrDefault(move.target(), SlotSet.EMPTY).minus(move.slots()));
        return new PlanDraft(changed, masters);
    }

    /** Returns a copy without the staged change of this node's master. */
    public PlanDraft withoutReplica(NodeId node) {
        Map<NodeId, NodeId> changed = new TreeMap<>(masters);
        changed.remove(node);
        return new PlanDraft(slots, changed);
    }

    private static void put(Map<NodeId, SlotSet> map, NodeId node, SlotSet slots) {
        if (slots.isEmpty()) {
            map.remove(node);
        } else {
            map.put(node, slots);
        }
    }

    /**
     * First the slots move, then nodes follow others; no steps if nothing is left to change.
     *
     * @throws RefusedException as {@link ReshardPlanner} and {@link ReplicatePlanner} do, the latter for the cluster after the moves
     */
    public Plan plan(ClusterPicture picture) {
        List<SlotMove> moves = new ArrayList<>();
        slots.forEach(
                (target, wanted) -> moves.addAll(ReshardPlanner.plan(picture, new ReshardRequest.Chosen(target, wanted))
                        .moves()));
        PlanKind kind = moves.isEmpty() && !masters.isEmpty() ? PlanKind.REPLICATE : PlanKind.RESHARD;
        PlanBuilder builder = PlanBuilder.of(kind, picture).moves(moves);
        Plan partialPlan = builder.build();
        for (Map.Entry<NodeId, NodeId> change : masters.entrySet()) {
            boolean isFulfilled = picture.topology()
                    .node(change.getKey())
                    .filter(node -> node.masterId().equals(Optional.of(change.getValue())))
                    .isPresent();
            if (!isFulfilled) {
                ReplicatePlanner.plan(after(picture, partialPlan), change.getKey(), Optional.of(change.getValue()))
                        .steps()
                        .forEach(builder::add);
                partialPlan = builder.build();
            }
        }
        return partialPlan;
    }

    /** Returns the picture after a plan. A master that gave all its slots away has no keys either. */
    private static ClusterPicture after(ClusterPicture picture, Plan plan) {
        ClusterTopology topology = Projection.after(picture.topology(), plan);
        Map<NodeId, ServerState> facts = new TreeMap<>(picture.facts());
        plan.moves().stream().map(SlotMove::source).forEach(source -> {
            if (topology.node(source).filter(node -> node.slots().isEmpty()).isPresent()) {
                facts.computeIfPresent(source, (id, known) -> known.withoutKeys(id));
            }
        });
        return new ClusterPicture(topology, picture.domains(), facts, picture.figures());
    }
}
