package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.preview.MoveRates.Estimate;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * What a plan would do to a cluster.
 *
 * @param nodes of the cluster before or after, by id
 * @param movedKeys empty if keys were not counted
 * @param movedBytes empty if bytes were not measured
 * @param millis estimate of the moves on idle servers, with disjoint pairs of nodes running in parallel; show {@link #time()} to users
 * @param isMeasured whether the estimate follows from a move that was seen on these servers
 * @param checks those that apply to the plan, each with whether it had the facts that it needs
 * @param keysSeen whether the risks include the results of inspecting the keys; also true if no keys move
 */
public record PlanPreview(
        List<MovePreview> moves,
        List<NodeChange> nodes,
        OptionalLong movedKeys,
        OptionalLong movedBytes,
        long millis,
        boolean isMeasured,
        List<Risk> risks,
        Map<RiskCheck, Boolean> checks,
        boolean keysSeen) {
    public PlanPreview {
        moves = List.copyOf(moves);
        nodes = List.copyOf(nodes);
        risks = List.copyOf(risks);
        checks = Map.copyOf(checks);
    }

    /** The checks that have examined the plan, or those that lacked facts. */
    public List<RiskCheck> checks(boolean hadFacts) {
        return checks.entrySet().stream()
                .filter(check -> check.getValue() == hadFacts)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** How long the moves take. */
    public Estimate time() {
        return MoveRates.estimate(millis, isMeasured || moves.isEmpty());
    }

    /** Previews a plan in which every key travels at these rates. */
    public static PlanPreview of(Plan plan, ClusterPicture picture, MoveRates rates) {
        return of(plan, picture, rates, SlotSet.EMPTY);
    }

    /**
     * Previews a plan in which the servers may migrate some slots themselves.
     *
     * @param picture the cluster to which the plan would be applied now
     * @param byServers slots that the servers migrate themselves; the overall limit of keys per second does not apply to them
     */
    public static PlanPreview of(Plan plan, ClusterPicture picture, MoveRates rates, SlotSet byServers) {
        ClusterTopology after = Projection.after(picture.topology(), plan);
        List<MovePreview> moves = new ArrayList<>();
        long limitedKeys = 0;
        for (SlotMove move : plan.moves()) {
            OptionalLong keys = sum(picture, Measure.KEYS, move.slots());
            OptionalLong bytes = sum(picture, Measure.BYTES, move.slots());
            long keysToMove = keys.orElse(Math.round(shareOfSource(picture, move)
                    * picture.factsOf(move.source()).keys()));
            limitedKeys += move.slots().minus(byServers).isEmpty() ? 0 : keysToMove;
            long millis =
                    rates.millis(move.slots().size(), keysToMove, bytes.orElseGet(() -> estimatedBytes(picture, move)));
            moves.add(new MovePreview(move, keys, bytes, millis));
        }
        RiskAssessor assessed = RiskAssessor.assess(plan, picture, after);
        return new PlanPreview(
                moves,
                new ChangedNodes(picture, after, plan.moves()).all(),
                sum(picture, Measure.KEYS, plan.movedSlots()),
                sum(picture, Measure.BYTES, plan.movedSlots()),
                Math.max(longest(moves), Math.round(limitedKeys * 1_000 / rates.allKeysPerSecond())),
                rates.isMeasured(),
                assessed.risks(),
                assessed.checks(),
                plan.moves().isEmpty());
    }

    /** Estimates the bytes that a move brings to its target as a share of the source's used memory. Used if the slots were not measured. */
    static long estimatedBytes(ClusterPicture picture, SlotMove move) {
        return Math.round(
                shareOfSource(picture, move) * picture.factsOf(move.source()).usedMemoryBytes());
    }

    /** The share of its keys that the source gives away. Until the keys are counted, its share of moved slots is used. */
    private static double shareOfSource(ClusterPicture picture, SlotMove move) {
        OptionalLong keys = sum(picture, Measure.KEYS, move.slots());
        long all = picture.factsOf(move.source()).keys();
        int owned = picture.topology().slotsOf(move.source()).size();
        double share = keys.isPresent() && all > 0
                ? (double) keys.getAsLong() / all
                : (double) move.slots().size() / Math.max(1, owned);
        return owned == 0 ? 0 : Math.min(1, share);
    }

    /**
     * Returns a copy with what a measurement of the keys has found.
     *
     * @param contents may report big keys, which replace the heavy-slot risks of their slots
     */
    public PlanPreview with(MoveContents contents) {
        List<Risk> found = contents.risks();
        Set<Integer> explained = found.stream()
                .flatMap(risk -> risk instanceof Risk.BigKey big ? Stream.of(big.slot()) : Stream.empty())
                .collect(Collectors.toSet());
        List<Risk> all = new ArrayList<>(found);
        risks.stream()
                .filter(risk -> !(risk instanceof Risk.HeavySlot heavy && explained.contains(heavy.slot())))
                .forEach(all::add);
        all.sort(Comparator.comparing(Risk::level));
        List<Risk.BigKey> big = found.stream()
                .filter(Risk.BigKey.class::isInstance)
                .map(Risk.BigKey.class::cast)
                .toList();
        long bytes = big.stream().mapToLong(Risk.BigKey::bytes).sum();
        long waiting = found.stream()
                .mapToLong(risk -> risk instanceof Risk.WaitsForReplicas waits ? waits.millis() : 0)
                .sum();
        // slot sizes are estimated from sampled keys, and the sample missed these big keys
        boolean sampleMissedBigKeys = movedBytes.isPresent() && movedBytes.getAsLong() < bytes;
        return new PlanPreview(
                moves,
                nodes,
                movedKeys,
                sampleMissedBigKeys ? OptionalLong.of(movedBytes.getAsLong() + bytes) : movedBytes,
                millis + waiting + distanceMillis(contents) + (sampleMissedBigKeys ? longestOfOneNode(big) : 0),
                isMeasured,
                all,
                checksWith(contents),
                true);
    }

    /** Measured rates include the distance already. */
    private long distanceMillis(MoveContents contents) {
        long slots = moves.stream().mapToLong(one -> one.move().slots().size()).sum();
        return isMeasured ? 0 : MoveRates.distanceMillis(contents.roundTripMicros(), slots, movedKeys.orElse(0));
    }

    /** Updates the checks for which a survey lacks the facts. Inspecting the slots also queries the formats of source and target. */
    private Map<RiskCheck, Boolean> checksWith(MoveContents contents) {
        Map<RiskCheck, Boolean> all = new HashMap<>(checks);
        if (!moves.isEmpty()) {
            all.put(RiskCheck.FORMATS, contents.figures().keys().isPresent());
            all.put(RiskCheck.KEY_SIZES, contents.figures().bytes().isPresent());
        }
        if (contents.risks().stream().anyMatch(Risk.KeysStay.class::isInstance)) {
            all.put(RiskCheck.UNDO, true);
        }
        all.replace(RiskCheck.REPLICA_LOGINS, contents.areLoginsKnown());
        return all;
    }

    private static long longestOfOneNode(List<Risk.BigKey> keys) {
        return keys.stream()
                .collect(Collectors.groupingBy(Risk.BigKey::node, Collectors.summingLong(Risk.BigKey::millis)))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
    }

    static OptionalLong sum(ClusterPicture picture, Measure measure, SlotSet slots) {
        return picture.figures()
                .load(measure)
                .map(load -> OptionalLong.of(load.sum(slots)))
                .orElse(OptionalLong.empty());
    }

    /** A node takes part in one move at a time, so the busiest one sets the time; no schedule is faster. */
    private static long longest(List<MovePreview> moves) {
        Map<NodeId, Long> busy = new TreeMap<>();
        for (MovePreview move : moves) {
            busy.merge(move.move().source(), move.millis(), Long::sum);
            busy.merge(move.move().target(), move.millis(), Long::sum);
        }
        return busy.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Computes each node's state before and after a plan. Keys and memory come from the nodes' own reports, adjusted by the slots that move. */
    record ChangedNodes(ClusterPicture picture, ClusterTopology after, List<SlotMove> moves) {
        List<NodeChange> all() {
            Set<NodeId> ids = new TreeSet<>(picture.topology().byId().keySet());
            ids.addAll(after.byId().keySet());
            List<NodeChange> changes = new ArrayList<>();
            for (NodeId id : ids) {
                changes.add(new NodeChange(id, state(picture.topology(), id, List.of()), state(after, id, moves)));
            }
            return changes;
        }

        private Optional<NodeState> state(ClusterTopology topology, NodeId id, List<SlotMove> appliedMoves) {
            return topology.node(id)
                    .filter(ClusterNode::isMember)
                    .map(node -> new NodeState(
                            node.masterId(),
                            node.slots(),
                            node.isMaster()
                                    ? held(id, appliedMoves, Measure.KEYS, ServerState::keys)
                                    : OptionalLong.empty(),
                            node.isMaster()
                                    ? held(id, appliedMoves, Measure.BYTES, ServerState::usedMemoryBytes)
                                    : OptionalLong.empty()));
        }

        private OptionalLong held(
                NodeId node, List<SlotMove> appliedMoves, Measure measure, ToLongFunction<ServerState> now) {
            boolean isNew = picture.topology().node(node).isEmpty();
            if (!isNew && !picture.facts().containsKey(node)) {
                return OptionalLong.empty();
            }
            long held = now.applyAsLong(picture.factsOf(node));
            for (SlotMove move : appliedMoves) {
                if (move.source().equals(node) || move.target().equals(node)) {
                    OptionalLong moved = PlanPreview.sum(picture, measure, move.slots());
                    if (moved.isEmpty()) {
                        return moved;
                    }
                    held += move.target().equals(node) ? moved.getAsLong() : -moved.getAsLong();
                }
            }
            return OptionalLong.of(Math.max(0, held));
        }
    }

    /**
     * One move with what it carries.
     *
     * @param keys empty if they were not counted
     * @param bytes empty if they were not measured
     * @param millis estimate, by what is known
     */
    public record MovePreview(SlotMove move, OptionalLong keys, OptionalLong bytes, long millis) {}

    /**
     * A node before and after a plan.
     *
     * @param before empty for a newcomer
     * @param after empty for one that leaves
     */
    public record NodeChange(NodeId node, Optional<NodeState> before, Optional<NodeState> after) {
        public boolean isChanged() {
            return !before.equals(after);
        }
    }

    /**
     * A node as it is, or will be.
     *
     * @param master its master; empty for a master
     * @param keys of a master; empty if it did not report them, or if the keys that move were not counted
     * @param bytes memory that a master uses; empty in the same cases as {@code keys}
     */
    public record NodeState(Optional<NodeId> master, SlotSet slots, OptionalLong keys, OptionalLong bytes) {}
}
