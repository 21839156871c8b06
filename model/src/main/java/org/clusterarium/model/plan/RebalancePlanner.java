package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.clusterarium.model.plan.Balance.MoveReason;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotSet;

/**
 * Shares slots, keys, memory or traffic among masters by weight. Like {@code redis-cli --cluster rebalance} it does nothing while every master is within the
 * threshold, and then brings each to its share. Unlike redis-cli, it never moves more slots than needed, rounds in favour of the fewest moves and keeps ranges
 * together.
 */
public final class RebalancePlanner {
    /** A plan must remove at least this fraction of the masters' surplus over their shares. */
    private static final double MIN_RELIEF = 0.1;

    private RebalancePlanner() {}

    /**
     * Plans a rebalance. The plan has no steps if everything is in balance.
     *
     * @throws RefusedException if slots are open, the measure was not taken, a weight names no usable master, or all weights are 0. Also if one slot has so much of the load
     *     that moving others would hardly help
     */
    public static Plan plan(ClusterPicture picture, RebalanceRequest request) {
        picture.requireCluster();
        picture.requireNoOpenSlots();
        Proposal proposal = propose(picture, request);
        PlanBuilder plan = PlanBuilder.of(PlanKind.REBALANCE, picture).moves(proposal.moves());
        requireGain(proposal);
        return proposal.moves().isEmpty() ? plan.build() : plan.build().withBalance(proposal.balance());
    }

    /** The moves alone. */
    static List<SlotMove> moves(ClusterPicture picture, RebalanceRequest request) {
        return propose(picture, request).moves();
    }

    private record Proposal(List<SlotMove> moves, Balance balance, SlotLoad load) {}

    /** Refuses a plan that would move slots but hardly reduce the imbalance, because of one hot slot. */
    private static void requireGain(Proposal proposal) {
        boolean isDrained =
                proposal.balance().reasons().stream().anyMatch(reason -> reason.cause() == MoveReason.Cause.DRAINED);
        long before = surplus(proposal, Balance.Load::before);
        long relief = before - surplus(proposal, Balance.Load::after);
        if (!proposal.moves().isEmpty() && !isDrained && relief < before * MIN_RELIEF) {
            int slot = MoveReason.heaviest(proposal.load(), SlotSet.ALL);
            int percent = proposal.balance().percent(proposal.load().at(slot));
            throw new RefusedException(PlanObstacle.ONE_HOT_SLOT, Integer.toString(slot), percent);
        }
    }

    private static long surplus(Proposal proposal, ToLongFunction<Balance.Load> load) {
        return proposal.balance().masters().stream()
                .mapToLong(master -> Math.max(0, load.applyAsLong(master) - master.share()))
                .sum();
    }

    private static Proposal propose(ClusterPicture picture, RebalanceRequest request) {
        request.weights().keySet().forEach(picture::usableMaster);
        List<ClusterNode> masters = picture.usableMasters().stream()
                .filter(master -> !master.slots().isEmpty() || request.useEmptyMasters())
                .toList();
        List<SlotSet> slots = masters.stream().map(ClusterNode::slots).toList();
        SlotLoad load = load(picture, request.measure(), slots);
        double[] weights = masters.stream()
                .mapToDouble(node -> request.weightOf(node.id()))
                .toArray();
        boolean[] draining = new boolean[weights.length];
        long[] have = new long[weights.length];
        long total = 0;
        double weight = 0;
        for (int i = 0; i < weights.length; i++) {
            draining[i] = weights[i] == 0;
            have[i] = load.sum(slots.get(i));
            total += have[i];
            weight += weights[i];
        }
        if (weight == 0) {
            throw new RefusedException(PlanObstacle.NO_WEIGHT);
        }
        long[] shares = FairShares.of(total, weights, have);
        List<NodeId> ids = masters.stream().map(ClusterNode::id).toList();
        long tolerance = (long) (total / weight * request.thresholdPercent() / 100);
        List<SlotMove> moves = isBalanced(slots, have, shares, draining, request.thresholdPercent())
                ? List.of()
                : new Balancer(ids, slots, load, shares, draining).moves(tolerance);
        Measure measure = load == SlotLoad.UNIFORM ? Measure.SLOTS : request.measure();
        return new Proposal(moves, explain(measure, load, masters, shares, moves, request), load);
    }

    private static Balance explain(
            Measure measure,
            SlotLoad load,
            List<ClusterNode> masters,
            long[] shares,
            List<SlotMove> moves,
            RebalanceRequest request) {
        List<Balance.Load> loads = new ArrayList<>();
        List<MoveReason> reasons = new ArrayList<>();
        for (int i = 0; i < shares.length; i++) {
            NodeId id = masters.get(i).id();
            SlotSet owned = masters.get(i).slots();
            SlotSet kept = owned;
            SlotSet gained = SlotSet.EMPTY;
            for (SlotMove move : moves) {
                kept = move.source().equals(id) ? kept.minus(move.slots()) : kept;
                gained = move.target().equals(id) ? gained.plus(move.slots()) : gained;
            }
            loads.add(new Balance.Load(id, load.sum(owned), load.sum(kept.plus(gained)), shares[i]));
            for (SlotMove move : moves) {
                if (move.source().equals(id)) {
                    reasons.add(
                            request.weightOf(id) == 0
                                    ? MoveReason.drained(move)
                                    : MoveReason.of(move, load, owned, kept));
                }
            }
        }
        return new Balance(measure, loads, reasons);
    }

    private static SlotLoad load(ClusterPicture picture, Measure measure, List<SlotSet> slots) {
        SlotLoad load = picture.figures()
                .load(measure)
                .orElseThrow(() -> measure == Measure.TRAFFIC
                        ? new RefusedException(PlanObstacle.TRAFFIC_NOT_TOLD)
                        : new RefusedException(PlanObstacle.NOT_MEASURED, measure));
        boolean isEmpty = slots.stream().allMatch(own -> load.sum(own) == 0);
        return isEmpty ? SlotLoad.UNIFORM : load;
    }

    /** Applies redis-cli's rule. A master is out of balance if it has slots but no share, a share but no load, or misses its share by more than the threshold. */
    private static boolean isBalanced(
            List<SlotSet> slots, long[] have, long[] shares, boolean[] draining, double thresholdPercent) {
        for (int i = 0; i < have.length; i++) {
            boolean mustMove = draining[i] && !slots.get(i).isEmpty();
            boolean lacksAll = !draining[i] && have[i] == 0 && shares[i] > 0;
            double off = Math.abs(have[i] - shares[i]);
            boolean isOff = off > 1 && off > shares[i] * thresholdPercent / 100;
            if (mustMove || lacksAll || isOff) {
                return false;
            }
        }
        return true;
    }

    /**
     * How load is to be shared, with the options of {@code redis-cli --cluster rebalance}.
     *
     * @param weights by master, 1 where absent; 0 drains the master
     * @param thresholdPercent nothing moves while no master is further from its share than this; at least 0
     * @param useEmptyMasters whether masters without slots take part
     */
    public record RebalanceRequest(
            Measure measure, Map<NodeId, Double> weights, double thresholdPercent, boolean useEmptyMasters) {
        /** redis-cli's {@code CLUSTER_MANAGER_REBALANCE_THRESHOLD}. */
        public static final double DEFAULT_THRESHOLD_PERCENT = 2;

        /** @throws RefusedException for a negative or non-finite weight or threshold */
        public RebalanceRequest {
            weights = Collections.unmodifiableMap(new TreeMap<>(weights));
            weights.forEach((node, weight) -> {
                if (!Double.isFinite(weight) || weight < 0) {
                    throw new RefusedException(PlanObstacle.BAD_WEIGHT, weight, node);
                }
            });
            if (!Double.isFinite(thresholdPercent) || thresholdPercent < 0) {
                throw new RefusedException(PlanObstacle.BAD_THRESHOLD, thresholdPercent);
            }
        }

        /** Creates a request that balances by slot count, with equal weights and including empty masters. */
        public static RebalanceRequest bySlots() {
            return new RebalanceRequest(Measure.SLOTS, Map.of(), DEFAULT_THRESHOLD_PERCENT, true);
        }

        double weightOf(NodeId node) {
            return weights.getOrDefault(node, 1.0);
        }
    }
}
