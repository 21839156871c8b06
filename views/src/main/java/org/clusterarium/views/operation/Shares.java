package org.clusterarium.views.operation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Chooses slots for a user who has named only the two masters, or only a number. The slots come from the end that is nearer to the target's slots, so
 * that ranges stay whole.
 *
 * @param planned moves that count as done
 */
public record Shares(ClusterTopology topology, List<SlotMove> planned) {
    /** Two masters count as balanced if moving no more than 1/20 of the source's slots would make them equal. */
    private static final int TOLERANCE_DIVISOR = 20;

    private static final int DEFAULT_SHARE_DIVISOR = 4;

    /** Picks as many slots as balance both masters. If they are balanced already, or there is no target, it picks a quarter of the source's slots. */
    public SlotSet even(NodeId source, Optional<NodeId> target) {
        SlotSet own = left(source);
        SlotSet others = target.map(this::slotsAfterPlan).orElse(own);
        int toBalance = (own.size() - others.size()) / 2;
        int count = toBalance > own.size() / TOLERANCE_DIVISOR
                ? toBalance
                : Math.ceilDiv(own.size(), DEFAULT_SHARE_DIVISOR);
        return pick(own, own, others, count);
    }

    /** The slots of a planned move after its number was changed: a part of them, or all and their nearest neighbours. */
    SlotSet resized(SlotMove move, int count) {
        return pick(left(move.source()).plus(move.slots()), move.slots(), topology.slotsOf(move.target()), count);
    }

    /** The slots that stay at a master. */
    SlotSet left(NodeId master) {
        return planned.stream().map(SlotMove::slots).reduce(topology.slotsOf(master), SlotSet::minus);
    }

    private SlotSet slotsAfterPlan(NodeId master) {
        return planned.stream()
                .filter(move -> move.target().equals(master))
                .map(SlotMove::slots)
                .reduce(left(master), SlotSet::plus);
    }

    /** Takes {@code count} of the available slots: the preferred ones first, starting at their end that faces the target's slots. */
    private static SlotSet pick(SlotSet available, SlotSet preferred, SlotSet ofTarget, int count) {
        if (preferred.isEmpty()) {
            return preferred;
        }
        boolean isTargetBelow = !ofTarget.isEmpty() && ofTarget.lowest() < preferred.lowest();
        int end = isTargetBelow
                ? preferred.lowest()
                : preferred.ranges().getLast().last();
        Comparator<Integer> order = Comparator.comparing((Integer slot) -> !preferred.contains(slot))
                .thenComparingInt(slot -> Math.abs(slot - end));
        return SlotSet.ofSlots(
                available.stream().boxed().sorted(order).limit(count).toList());
    }
}
