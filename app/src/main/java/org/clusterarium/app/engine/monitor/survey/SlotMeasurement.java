package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.GrowthRate;

/**
 * Measures the slots of one master: by CLUSTER SLOT-STATS where the server has it, otherwise by counting keys slot by slot and by asking
 * for the memory of a few keys of each slot. Blocks.
 */
final class SlotMeasurement {
    /** Maximum number of slots per node whose keys are sampled. The other slots are estimated from their average. */
    private static final int SAMPLED_SLOTS = 512;

    private static final int SAMPLED_KEYS_PER_SLOT = 3;
    /** Up to this average number of keys per slot, all keys are measured, because one big key can outweigh all others together. */
    private static final long FEW_KEYS_PER_SLOT = 4;
    /** A slot whose estimate exceeds the median by this factor is measured key by key. Otherwise one sampled big key would count for all its keys. */
    private static final int OUTLIER_FACTOR = 10;

    /** Maximum number of keys sampled per slot; observe mode permits no more. */
    private static final long MAX_SAMPLED_KEYS = 1_000;

    private final NodeQueries questions;
    private final NodeAddress node;
    private final SlotSet slots;

    SlotMeasurement(NodeQueries questions, NodeAddress node, SlotSet slots) {
        this.questions = questions;
        this.node = node;
        this.slots = slots;
    }

    /**
     * The measured values by slot.
     *
     * @param keys key counts; empty if they were not requested, or the node did not report them
     * @param bytes memory, empty in the same cases; an estimate unless the server has slot statistics
     * @param traffic bytes per second, empty in the same cases; only servers with slot statistics report it
     */
    record Figures(
            Optional<Map<Integer, Long>> keys,
            Optional<Map<Integer, Long>> bytes,
            Optional<Map<Integer, Long>> traffic) {
        static final Figures NONE = new Figures(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Measures the slots.
     *
     * @param sample measures the traffic
     * @throws RefusedException if traffic is requested, and the server's slot statistics far exceed its real traffic
     */
    Figures take(Set<Measure> measures, TrafficSample sample) {
        boolean holds = measures.contains(Measure.KEYS) || measures.contains(Measure.BYTES);
        Figures held = holds ? take(measures, stats()) : Figures.NONE;
        return measures.contains(Measure.TRAFFIC) ? new Figures(held.keys(), held.bytes(), traffic(sample)) : held;
    }

    private Optional<Map<Integer, Long>> traffic(TrafficSample sample) {
        WireTraffic before = wire();
        Optional<Map<Integer, Long>> rates = sample.take(() -> stats().flatMap(this::trafficSums));
        long perSecond = rates.orElse(Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        before.overstatement(wire(), perSecond * TimeUnit.NANOSECONDS.toSeconds(TrafficSample.NANOS))
                .ifPresent(factor -> {
                    throw new RefusedException(PlanObstacle.TRAFFIC_OVERSTATED, node.hostAndPort(), factor);
                });
        return rates;
    }

    private WireTraffic wire() {
        return WireTraffic.of(questions.ask(node, List.of(WireTraffic.QUESTION)).stream()
                .findFirst()
                .orElseGet(NodeReply.Nil::new));
    }

    /** Returns the result of CLUSTER SLOT-STATS; empty if the server does not know or denies the command. */
    Optional<SlotStats> stats() {
        return questions.ask(node, List.of(SlotStats.question(slots))).stream()
                .findFirst()
                .flatMap(SlotStats::of);
    }

    /** Returns the cumulative network bytes of each slot. */
    Optional<Map<Integer, Long>> trafficSums(SlotStats stats) {
        return perSlot(stats::traffic);
    }

    /**
     * Measures the keys and memory of the slots. Traffic is left out, because it needs two samples.
     *
     * @param stats the result of {@link #stats()}
     */
    Figures take(Set<Measure> measures, Optional<SlotStats> stats) {
        Optional<Map<Integer, Long>> keys =
                stats.flatMap(known -> perSlot(known::keys)).or(() -> count(slots));
        Optional<Map<Integer, Long>> bytes = measures.contains(Measure.BYTES)
                ? stats.flatMap(known -> perSlot(known::bytes)).or(() -> keys.flatMap(this::estimate))
                : Optional.empty();
        return new Figures(keys, bytes, Optional.empty());
    }

    /** Counts the node's keys in each slot, regardless of which node owns the slot. Returns empty unless the node reports all counts. */
    Optional<Map<Integer, Long>> count(SlotSet wanted) {
        Map<Integer, Long> counts = new TreeMap<>();
        for (int database : databases()) {
            List<Integer> order = wanted.stream().boxed().toList();
            List<NodeReply> replies = questions.ask(
                    node,
                    database,
                    order.stream()
                            .map(slot -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", slot))
                            .toList());
            for (int i = 0; i < order.size(); i++) {
                if (i >= replies.size() || !(replies.get(i) instanceof NodeReply.Int count)) {
                    return Optional.empty();
                }
                counts.merge(order.get(i), count.value(), Long::sum);
            }
        }
        return Optional.of(counts);
    }

    /** Returns the databases that have keys, or database 0. The server counts the keys of a slot only in the selected database. */
    private Set<Integer> databases() {
        Set<Integer> filled = questions.ask(node, List.of(NodeCommand.of("INFO", "keyspace"))).stream()
                .flatMap(reply -> reply.text().stream())
                .flatMap(text -> InfoReply.parse(text).keysByDatabase().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return filled.isEmpty() ? Set.of(0) : filled;
    }

    private Optional<Map<Integer, Long>> perSlot(IntFunction<OptionalLong> figure) {
        Map<Integer, Long> figures = new TreeMap<>();
        slots.stream().forEach(slot -> figure.apply(slot).ifPresent(value -> figures.put(slot, value)));
        return figures.size() == slots.size() ? Optional.of(figures) : Optional.empty();
    }

    private Optional<Map<Integer, Long>> estimate(Map<Integer, Long> keys) {
        List<Integer> filled = slots.stream()
                .filter(slot -> keys.getOrDefault(slot, 0L) > 0)
                .boxed()
                .toList();
        long all = keys.values().stream().mapToLong(Long::longValue).sum();
        boolean isFew = all <= FEW_KEYS_PER_SLOT * slots.size();
        Map<Integer, Double> perKey = isFew
                ? bytesPerKey(filled, slot -> Math.min(MAX_SAMPLED_KEYS, keys.getOrDefault(slot, 0L)))
                : bytesPerKey(spread(filled), slot -> SAMPLED_KEYS_PER_SLOT);
        if (perKey.isEmpty() && !filled.isEmpty()) {
            return Optional.empty();
        }
        if (!isFew) {
            perKey.putAll(bytesPerKey(outliers(keys, perKey), slot -> keys.getOrDefault(slot, 0L)));
        }
        double average = perKey.values().stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(0);
        Map<Integer, Long> bytes = new TreeMap<>();
        keys.forEach((slot, count) -> bytes.put(slot, Math.round(count * perKey.getOrDefault(slot, average))));
        return Optional.of(bytes);
    }

    private static List<Integer> outliers(Map<Integer, Long> keys, Map<Integer, Double> perKey) {
        Map<Integer, Double> bytes = new TreeMap<>();
        perKey.forEach((slot, each) -> bytes.put(slot, each * keys.getOrDefault(slot, 0L)));
        double usual = bytes.values().stream()
                .sorted()
                .skip(bytes.size() / 2)
                .findFirst()
                .orElse(0.0);
        return bytes.keySet().stream()
                .filter(slot -> bytes.getOrDefault(slot, 0.0) > OUTLIER_FACTOR * usual)
                .filter(slot -> keys.getOrDefault(slot, 0L) <= MAX_SAMPLED_KEYS)
                .toList();
    }

    private static List<Integer> spread(List<Integer> filled) {
        if (filled.size() <= SAMPLED_SLOTS) {
            return filled;
        }
        List<Integer> chosen = new ArrayList<>();
        for (int i = 0; i < SAMPLED_SLOTS; i++) {
            chosen.add(filled.get((int) ((long) i * filled.size() / SAMPLED_SLOTS)));
        }
        return chosen;
    }

    private Map<Integer, Double> bytesPerKey(List<Integer> chosen, IntToLongFunction maxKeys) {
        List<NodeReply> lists = questions.ask(
                node,
                chosen.stream()
                        .map(slot -> NodeCommand.of("CLUSTER", "GETKEYSINSLOT", slot, maxKeys.applyAsLong(slot)))
                        .toList());
        List<Integer> slotOf = new ArrayList<>();
        List<NodeCommand> sizes = new ArrayList<>();
        for (int i = 0; i < lists.size(); i++) {
            for (byte[] key : lists.get(i).texts()) {
                slotOf.add(chosen.get(i));
                sizes.add(NodeCommand.ofKey("MEMORY USAGE", key));
            }
        }
        List<NodeReply> replies = questions.ask(node, sizes);
        Map<Integer, List<Long>> samples = new TreeMap<>();
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i) instanceof NodeReply.Int bytes) {
                samples.computeIfAbsent(slotOf.get(i), slot -> new ArrayList<>())
                        .add(bytes.value());
            }
        }
        Map<Integer, Double> perKey = new TreeMap<>();
        samples.forEach((slot, values) -> perKey.put(
                slot, values.stream().mapToLong(Long::longValue).average().orElse(0)));
        return perKey;
    }

    /** Reads cumulative counters twice and computes the rate from the difference. Blocks in between. */
    static final class TrafficSample {
        /** Time between the two readings: long enough for many requests, short enough to wait for. */
        static final long NANOS = TimeUnit.SECONDS.toNanos(3);

        private final LongSupplier nowNanos;
        private final LongConsumer sleep;

        /**
         * @param nowNanos a clock that never goes back
         * @param sleep waits for so many nanoseconds, or less
         */
        TrafficSample(LongSupplier nowNanos, LongConsumer sleep) {
            this.nowNanos = nowNanos;
            this.sleep = sleep;
        }

        static TrafficSample in(Time time) {
            return new TrafficSample(time::nanoTime, nanos -> time.pause(Duration.ofNanos(nanos)));
        }

        /**
         * Returns the bytes per second of each slot.
         *
         * @param readSums reads the cumulative bytes of all slots
         * @return empty if a reading failed, or a counter was reset meanwhile
         */
        Optional<Map<Integer, Long>> take(Supplier<Optional<Map<Integer, Long>>> readSums) {
            Optional<Map<Integer, Long>> before = readSums.get();
            if (before.isEmpty()) {
                return Optional.empty();
            }
            long began = nowNanos.getAsLong();
            for (long left = NANOS; left > 0; left = NANOS - (nowNanos.getAsLong() - began)) {
                sleep.accept(left);
            }
            Map<Integer, Long> after = readSums.get().orElse(Map.of());
            long micros = TimeUnit.NANOSECONDS.toMicros(nowNanos.getAsLong() - began);
            Map<Integer, Long> rates = new TreeMap<>();
            before.get()
                    .forEach((slot, sum) -> GrowthRate.perSecond(sum, after.getOrDefault(slot, -1L), micros)
                            .ifPresent(rate -> rates.put(slot, rate)));
            return rates.size() == before.get().size() ? Optional.of(rates) : Optional.empty();
        }
    }
}
