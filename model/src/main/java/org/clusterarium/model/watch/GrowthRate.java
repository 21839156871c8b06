package org.clusterarium.model.watch;

import java.util.OptionalLong;

/** Computes the rate of a cumulative server counter. The total since the server's start says nothing about the current load. */
public final class GrowthRate {
    private static final double MICROS_PER_SECOND = 1_000_000;

    private GrowthRate() {}

    /**
     * The growth per second between two samples.
     *
     * @param micros the time between the samples
     * @return empty if no time has passed, or if the counter was reset
     */
    public static OptionalLong perSecond(long before, long after, long micros) {
        return micros > 0 && after >= before
                ? OptionalLong.of(Math.round((after - before) * MICROS_PER_SECOND / micros))
                : OptionalLong.empty();
    }
}
