package org.clusterarium.model.deployment;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.SlotRange;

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
    public static final ProbeReport NONE = new ProbeReport(0, 0, OptionalLong.empty(), List.of());

    public ProbeReport {
        outages = List.copyOf(outages);
        targets = List.copyOf(targets);
    }

    /** Without the servers that the writes went to. */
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
