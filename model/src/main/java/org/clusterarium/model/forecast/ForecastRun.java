package org.clusterarium.model.forecast;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeAddress;

/**
 * What became of a cluster in one simulated run after something was taken from it. Times are microseconds since then.
 *
 * @param seed with which the run can be had again
 * @param outages of the shards that took no writes for a while; the others are left out
 * @param agreedMicros when it was agreed first that a master has failed; empty if it never was
 * @param promotedMicros when the last replica took the place of a master; empty if none did
 * @param lostWrites acknowledged writes that were gone afterwards; empty if that could not be found out, because some slots were still without owner
 * @param isRecovered whether every shard took writes again when the run ended
 */
public record ForecastRun(
        long seed,
        List<Outage> outages,
        OptionalLong agreedMicros,
        OptionalLong promotedMicros,
        OptionalLong lostWrites,
        boolean isRecovered) {
    /**
     * A shard without writes.
     *
     * @param master that it had before
     */
    public record Outage(NodeAddress master, long micros) {}

    public ForecastRun {
        outages = List.copyOf(outages);
    }

    /** The longest time in which some shard took no writes; 0 if all always did. */
    public long longestMicros() {
        return outages.stream().mapToLong(Outage::micros).max().orElse(0);
    }
}
