package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/**
 * The explanation of a rebalance: each master's load before and after, and a reason for each move. It is kept with the plan, because traffic is different a minute
 * later.
 *
 * @param measure by which masters were compared
 * @param masters that took part
 */
public record Balance(Measure measure, List<Load> masters, List<MoveReason> reasons) {
    /**
     * A master's load before and after, in the unit of the measure.
     *
     * @param share its target load according to its weight
     */
    public record Load(NodeId node, long before, long after, long share) {}

    public Balance {
        masters = List.copyOf(masters);
        reasons = List.copyOf(reasons);
    }

    /** Returns a master's load; empty if it took no part. */
    public Optional<Load> load(NodeId node) {
        return masters.stream().filter(load -> load.node().equals(node)).findFirst();
    }

    /** Why this move is made. */
    public Optional<MoveReason> reason(SlotMove move) {
        return reasons.stream()
                .filter(reason ->
                        reason.source().equals(move.source()) && reason.target().equals(move.target()))
                .findFirst();
    }

    /** Converts a load to a percentage of the total load, 0 … 100. */
    public int percent(long load) {
        long total = masters.stream().mapToLong(Load::before).sum();
        return total == 0 ? 0 : (int) Math.round(100.0 * load / total);
    }

    /**
     * Why a rebalance moves slots from one master to another.
     *
     * @param slot the hot slot that caused the move; 0 if there is none
     * @param percent this slot's share of the source's load, 0 … 100
     */
    public record MoveReason(NodeId source, NodeId target, Cause cause, int slot, int percent) {
        /** The cause of a move. */
        public enum Cause {
            /** The source has the weight 0 and gives everything away. */
            DRAINED,
            /** One slot makes up much of the load of the source, and it moves. */
            HOT_SLOT,
            /** One slot makes up most of the load of the source; it cannot be divided, so others make room for it. */
            HOT_SLOT_STAYS,
            /** The source has more than its share. */
            ABOVE_SHARE
        }

        /** A moving slot is named as the cause if it has at least this percentage of its master's load. */
        private static final int HOT_PERCENT = 10;

        /** A staying slot is named as the cause if it has at least this percentage of its master's load. */
        private static final int STAYING_HOT_PERCENT = 50;

        /**
         * The reason for a move of a master that keeps some load.
         *
         * @param owned all slots of the source before
         * @param kept those that it still has after all moves
         */
        static MoveReason of(SlotMove move, SlotLoad load, SlotSet owned, SlotSet kept) {
            long carried = load.sum(owned);
            int moving = heaviest(load, move.slots());
            int staying = heaviest(load, kept);
            if (isHot(load.at(moving), carried, owned, HOT_PERCENT)) {
                return of(move, Cause.HOT_SLOT, moving, percent(load.at(moving), carried));
            }
            if (!kept.isEmpty() && isHot(load.at(staying), carried, owned, STAYING_HOT_PERCENT)) {
                return of(move, Cause.HOT_SLOT_STAYS, staying, percent(load.at(staying), carried));
            }
            return of(move, Cause.ABOVE_SHARE, 0, 0);
        }

        static MoveReason drained(SlotMove move) {
            return of(move, Cause.DRAINED, 0, 0);
        }

        private static MoveReason of(SlotMove move, Cause cause, int slot, int percent) {
            return new MoveReason(move.source(), move.target(), cause, slot, percent);
        }

        /** Whether a slot has the given percentage of the load and at least twice the average slot's load. The latter matters for masters with few slots. */
        private static boolean isHot(long weight, long carried, SlotSet owned, int minPercent) {
            return percent(weight, carried) >= minPercent && weight * owned.size() >= 2 * carried;
        }

        static int heaviest(SlotLoad load, SlotSet slots) {
            return slots.stream().boxed().max(Comparator.comparing(load::at)).orElse(0);
        }

        private static int percent(long part, long whole) {
            return whole == 0 ? 0 : (int) Math.round(100.0 * part / whole);
        }
    }
}
