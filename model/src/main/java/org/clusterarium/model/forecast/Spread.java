package org.clusterarium.model.forecast;

import java.util.stream.LongStream;

/**
 * Median, 95th percentile and maximum of repeated measurements.
 *
 * @param median the 50th percentile
 * @param p95 the 95th percentile
 * @param worst the maximum
 */
public record Spread(long median, long p95, long worst) {
    public static final Spread NONE = new Spread(0, 0, 0);

    private static final double HALF = 0.5;
    private static final double P95 = 0.95;

    /** Computes the spread of the values; all zeros if there are none. */
    public static Spread of(LongStream values) {
        long[] sorted = values.sorted().toArray();
        return sorted.length == 0
                ? NONE
                : new Spread(percentile(sorted, HALF), percentile(sorted, P95), sorted[sorted.length - 1]);
    }

    /** Returns the nearest-rank percentile for a fraction from 0 to 1. */
    private static long percentile(long[] sorted, double part) {
        return sorted[Math.max(0, (int) Math.ceil(part * sorted.length) - 1)];
    }
}
