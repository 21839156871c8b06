package org.clusterarium.model.forecast;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The result of one simulated run after a fault. Times are microseconds since the fault.
 *
 * @param seed reproduces the run
 * @param outages one for each shard that refused writes for a while
 * @param agreedMicros when the nodes first agreed that a master has failed; empty if they never did
 * @param promotedMicros when the last replica was promoted; empty if none was
 * @param lostWrites acknowledged writes that were lost; empty if unknown, because some slots still had no owner
 * @param isRecovered whether every shard accepted writes again when the run ended
 */
public record ForecastRun(
        long seed,
        List<Outage> outages,
        OptionalLong agreedMicros,
        OptionalLong promotedMicros,
        OptionalLong lostWrites,
        boolean isRecovered) {
    /**
     * A period in which a shard accepted no writes.
     *
     * @param master the shard's master before the fault
     */
    public record Outage(NodeAddress master, long micros) {}

    public ForecastRun {
        outages = List.copyOf(outages);
    }

    /** The duration of the longest outage; 0 if there was none. */
    public long longestMicros() {
        return outages.stream().mapToLong(Outage::micros).max().orElse(0);
    }
}
