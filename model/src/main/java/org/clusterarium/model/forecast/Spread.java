package org.clusterarium.model.forecast;

import java.util.stream.LongStream;

/**
 * How values lie that were measured several times.
 *
 * @param median half of them are not above it
 * @param most of a hundred, 95 are not above it
 * @param worst the largest
 */
public record Spread(long median, long most, long worst) {
    public static final Spread NONE = new Spread(0, 0, 0);

    private static final double HALF = 0.5;
    private static final double P95 = 0.95;

    /** All 0 for no values. */
    public static Spread of(LongStream values) {
        long[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? NONE : new Spread(at(sorted, HALF), at(sorted, P95), sorted[sorted.length - 1]);
    }

    /** The smallest value that so large a part does not exceed. */
    private static long at(long[] sorted, double part) {
        return sorted[Math.max(0, (int) Math.ceil(part * sorted.length) - 1)];
    }
}
