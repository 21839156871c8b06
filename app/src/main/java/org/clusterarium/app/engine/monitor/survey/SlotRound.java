package org.clusterarium.app.engine.monitor.survey;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.monitor.survey.NodeQueries.RequestPace;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.GrowthRate;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.model.watch.SlotReadings.Gap;

/** Measures the slots of all masters once: a few slots of one master, then a few of the next. A master that does not answer is left out of this round. */
final class SlotRound {
    /** The size of a stretch: a group of slots that are measured together. */
    static final int STRETCH = 64;

    private final SlotBoard board;
    private final Time time;
    private final NodeTroubles troubles;
    private final NodeQueries questions;
    private final Set<NodeAddress> withoutStats = new HashSet<>();

    /** A master and its slots. */
    record Owner(NodeAddress reachable, SlotSet slots) {}

    SlotRound(SlotBoard board, ClusterGateway watcher, RequestPace pace, Time time) {
        this.board = board;
        this.time = time;
        troubles = new NodeTroubles(time::nowMicros);
        questions = new NodeQueries(watcher, time, troubles, pace, count -> {});
    }

    /** The masters that can be asked. */
    static List<Owner> owners(ClusterTopology topology, BiFunction<NodeId, NodeAddress, NodeAddress> reachable) {
        return topology.masters().stream()
                .filter(node -> node.isUsable() && !node.slots().isEmpty())
                .map(node ->
                        new Owner(reachable.apply(node.id(), node.address()).withoutBus(), node.slots()))
                .toList();
    }

    /**
     * Measures every slot once. Blocks.
     *
     * @param shouldContinue asked before every stretch
     */
    void walk(List<Owner> owners, BooleanSupplier shouldContinue) {
        for (Owner stretch : inTurns(owners)) {
            if (!shouldContinue.getAsBoolean()) {
                return;
            }
            boolean isSilent = troubles.now().stream()
                    .anyMatch(
                            trouble -> trouble.node().equals(stretch.reachable().withoutBus()));
            if (!isSilent) {
                measure(stretch);
            }
        }
    }

    private static List<Owner> inTurns(List<Owner> owners) {
        List<List<Owner>> stretches = owners.stream().map(SlotRound::stretches).toList();
        int maxTurns = stretches.stream().mapToInt(List::size).max().orElse(0);
        List<Owner> turns = new ArrayList<>();
        for (int turn = 0; turn < maxTurns; turn++) {
            for (List<Owner> one : stretches) {
                if (turn < one.size()) {
                    turns.add(one.get(turn));
                }
            }
        }
        return turns;
    }

    private static List<Owner> stretches(Owner owner) {
        List<Integer> slots = owner.slots().stream().boxed().toList();
        List<Owner> stretches = new ArrayList<>();
        for (int from = 0; from < slots.size(); from += STRETCH) {
            SlotSet some = SlotSet.ofSlots(slots.subList(from, Math.min(slots.size(), from + STRETCH)));
            stretches.add(new Owner(owner.reachable(), some));
        }
        return stretches;
    }

    private void measure(Owner stretch) {
        SlotMeasurement slots = new SlotMeasurement(questions, stretch.reachable(), stretch.slots());
        Optional<SlotStats> stats = withoutStats.contains(stretch.reachable()) ? Optional.empty() : slots.stats();
        if (stats.isEmpty()) {
            withoutStats.add(stretch.reachable());
        }
        Measure measure = board.measure();
        if (measure == Measure.TRAFFIC && stats.isEmpty()) {
            board.miss(isDenied("cluster|slot-stats") ? Gap.DENIED : Gap.NOT_OFFERED);
            return;
        }
        Optional<Map<Integer, Long>> measured = switch (measure) {
            case KEYS -> slots.take(EnumSet.of(measure), stats).keys();
            case BYTES -> slots.take(EnumSet.of(measure), stats).bytes();
            case TRAFFIC -> stats.flatMap(slots::trafficSums);
            case SLOTS -> Optional.empty();
        };
        int any = stretch.slots().ranges().getFirst().first();
        boolean isSampled = measure == Measure.BYTES
                && stats.filter(known -> known.bytes(any).isPresent()).isEmpty();
        measured.ifPresent(values -> board.write(values, time.nowMicros(), isSampled));
        if (measured.isEmpty() && measure == Measure.TRAFFIC) {
            board.miss(Gap.SWITCHED_OFF);
        } else if (measured.isEmpty() && (isDenied("cluster|countkeysinslot") || isDenied("memory|usage"))) {
            board.miss(Gap.DENIED);
        }
    }

    private boolean isDenied(String command) {
        return troubles.denied().contains(command);
    }

    /** The newest value of one measure for every slot, updated as replies arrive. Servers report traffic as a cumulative sum; the board stores its rate. */
    static final class SlotBoard {
        private final Measure measure;
        private final long[] values = new long[HashSlot.COUNT];
        private final long[] takenMicros = new long[HashSlot.COUNT];
        private final long[] sums = new long[HashSlot.COUNT];
        private final long[] sumMicros = new long[HashSlot.COUNT];
        private boolean estimate;
        private Optional<Gap> gap = Optional.empty();
        private SlotReadings measured;
        private boolean hasUnpublishedChanges;

        SlotBoard(Measure measure) {
            this.measure = measure;
            Arrays.fill(values, SlotReadings.UNKNOWN);
            measured = SlotReadings.none(measure);
        }

        Measure measure() {
            return measure;
        }

        /** The latest readings. Returns the same object while nothing was written. */
        synchronized SlotReadings readings() {
            if (hasUnpublishedChanges) {
                measured = new SlotReadings(measure, values, takenMicros, estimate, gap);
                hasUnpublishedChanges = false;
            }
            return measured;
        }

        /**
         * Stores new values.
         *
         * @param sampled whether the values are estimates from samples
         */
        synchronized void write(Map<Integer, Long> figures, long nowMicros, boolean sampled) {
            figures.forEach((slot, figure) -> {
                if (measure == Measure.TRAFFIC) {
                    writeSum(slot, figure, nowMicros);
                } else {
                    values[slot] = figure;
                    takenMicros[slot] = nowMicros;
                }
            });
            estimate |= sampled;
            gap = Optional.empty();
            hasUnpublishedChanges = true;
        }

        private void writeSum(int slot, long sum, long nowMicros) {
            if (sumMicros[slot] > 0) {
                GrowthRate.perSecond(sums[slot], sum, nowMicros - sumMicros[slot])
                        .ifPresent(rate -> {
                            values[slot] = rate;
                            takenMicros[slot] = nowMicros;
                        });
            }
            sums[slot] = sum;
            sumMicros[slot] = nowMicros;
        }

        synchronized void miss(Gap why) {
            hasUnpublishedChanges |= !gap.equals(Optional.of(why));
            gap = Optional.of(why);
        }
    }
}
