package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * What the probe workload saw: numbered writes over all slots.
 *
 * @param acknowledged writes the deployment said OK to
 * @param refused writes that failed or timed out
 * @param lost acknowledged writes found missing after healing; empty until it was checked
 * @param outages one per range of slots that failed and recovered together, in the order in which they began
 * @param targets where the writes of the last second went, in order of address; files do not keep them
 */
public record ProbeReport(
        long acknowledged,
        long refused,
        OptionalLong lost,
        List<Outage> outages,
        @RecordCodec.Unsaved List<Target> targets) {
    /** The last writes to the masters of one host lie within this time. */
    private static final long TOGETHER_MICROS = 500_000;

    public static final ProbeReport NONE = new ProbeReport(0, 0, OptionalLong.empty(), List.of());

    public ProbeReport {
        outages = List.copyOf(outages);
        targets = List.copyOf(targets);
    }

    /** Creates a report that does not name the servers that the writes went to. */
    public ProbeReport(long acknowledged, long refused, OptionalLong lost, List<Outage> outages) {
        this(acknowledged, refused, lost, outages, List.of());
    }

    /**
     * Longest time in which some slot took no writes, in microseconds; 0 if all always did.
     *
     * @param sinceMicros outages that were over by then do not count
     * @param nowMicros end of those that last
     */
    public long longestOutage(long sinceMicros, long nowMicros) {
        return outages.stream()
                .filter(outage -> outage.toMicros().orElse(Long.MAX_VALUE) > sinceMicros)
                .mapToLong(outage -> outage.toMicros().orElse(nowMicros) - outage.fromMicros())
                .max()
                .orElse(0);
    }

    /** Like {@link #longestOutage}, but the longest time in which no slot took writes. */
    public long longestOutageOfAllSlots(long sinceMicros, long nowMicros) {
        List<Interruption> recent = interruptions().stream()
                .filter(one -> one.toMicros().orElse(Long.MAX_VALUE) > sinceMicros)
                .toList();
        long longest = 0;
        // such a time begins with the last of its interruptions, and ends with the first
        for (Interruption last : recent) {
            List<Interruption> running = recent.stream()
                    .filter(one -> one.fromMicros() <= last.fromMicros()
                            && last.fromMicros() < one.toMicros().orElse(nowMicros))
                    .toList();
            if (SlotSet.union(running.stream().map(Interruption::slots)).equals(SlotSet.ALL)) {
                long end = running.stream()
                        .mapToLong(one -> one.toMicros().orElse(nowMicros))
                        .min()
                        .orElseThrow();
                longest = Math.max(longest, end - last.fromMicros());
            }
        }
        return longest;
    }

    /** The outages as a client felt them: ranges that failed and recovered together are one. In the order in which they began. */
    public List<Interruption> interruptions() {
        Map<List<Object>, List<Outage>> byPeriod = new LinkedHashMap<>();
        for (Outage outage : outages) {
            byPeriod.computeIfAbsent(List.of(outage.fromMicros(), outage.toMicros()), any -> new ArrayList<>())
                    .add(outage);
        }
        return byPeriod.values().stream()
                .map(ranges -> new Interruption(
                        SlotSet.ofRanges(ranges.stream().map(Outage::slots).toList()),
                        ranges.get(0).fromMicros(),
                        ranges.get(0).toMicros()))
                .toList();
    }

    /** The slots that have taken no write from this moment on, in microseconds of the deployment's clock. */
    public SlotSet refusedSince(long micros) {
        return SlotSet.union(outages.stream()
                .filter(outage -> outage.toMicros().isEmpty() && outage.fromMicros() <= micros)
                .map(outage -> SlotSet.of(outage.slots())));
    }

    /**
     * All slots that took no write in one period. While slots move, they can be thousands of ranges.
     *
     * @param fromMicros the last acknowledged write before it
     * @param toMicros the first acknowledged write after it; empty while it lasts
     */
    public record Interruption(SlotSet slots, long fromMicros, OptionalLong toMicros) {
        /** Returns the length in microseconds, up to {@code nowMicros} if the outage lasts. Never negative. */
        public long micros(long nowMicros) {
            return Math.max(0, toMicros.orElse(nowMicros) - fromMicros);
        }
    }

    /** Like {@link #interruptions}, but those that last and began together are one, as when a host with two masters dies. It counts from the latest start. */
    public List<Interruption> joinedInterruptions() {
        List<Interruption> all = new ArrayList<>(interruptions());
        List<Interruption> running = all.stream()
                .filter(one -> one.toMicros().isEmpty())
                .sorted(Comparator.comparingLong(Interruption::fromMicros))
                .toList();
        List<Interruption> together = running.stream()
                .filter(one -> one.fromMicros() - running.getFirst().fromMicros() <= TOGETHER_MICROS)
                .toList();
        if (together.size() > 1) {
            all.removeAll(together);
            all.add(new Interruption(
                    SlotSet.union(together.stream().map(Interruption::slots)),
                    together.getLast().fromMicros(),
                    OptionalLong.empty()));
        }
        return all;
    }

    /** The time since which no slot takes a write, if the slots failed one group after the other. Empty otherwise. */
    public Optional<Interruption> combinedOutage() {
        List<Interruption> running =
                interruptions().stream().filter(one -> one.toMicros().isEmpty()).toList();
        SlotSet slots = SlotSet.union(running.stream().map(Interruption::slots));
        return running.stream()
                .filter(any -> running.size() > 1 && slots.equals(SlotSet.ALL))
                .map(Interruption::fromMicros)
                .max(Long::compare)
                .map(since -> new Interruption(slots, since, OptionalLong.empty()));
    }

    /** Whether some slots take no write now. */
    public boolean isDown() {
        return outages.stream().anyMatch(outage -> outage.toMicros().isEmpty());
    }

    /**
     * Slots that took no write for a while.
     *
     * @param fromMicros the last acknowledged write before it
     * @param toMicros the first acknowledged write after it; empty while it lasts
     */
    public record Outage(SlotRange slots, long fromMicros, OptionalLong toMicros) {}

    /**
     * A server that the probe writes to.
     *
     * @param address {@code host:port}
     * @param acknowledges false if the writes fail there
     */
    public record Target(String address, boolean acknowledges) {}
}
