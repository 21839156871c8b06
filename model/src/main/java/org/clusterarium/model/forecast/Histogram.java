package org.clusterarium.model.forecast;

import java.util.Arrays;

/** Counts simulated runs by outage duration, in bars of equal width that start at 0. */
public final class Histogram {
    private static final long[] ROUND = {1, 2, 5};
    private static final long SMALLEST_MICROS = 1_000;

    private final long barWidthMicros;
    private final int[] bars;

    private Histogram(long barWidthMicros, int[] bars) {
        this.barWidthMicros = barWidthMicros;
        this.bars = bars;
    }

    /** @param maxBars maximum number of bars */
    static Histogram of(long[] micros, int maxBars) {
        long longest = Arrays.stream(micros).max().orElse(0);
        long barWidth = roundAbove(longest / maxBars + 1);
        int[] bars = new int[(int) (longest / barWidth) + 1];
        for (long value : micros) {
            bars[(int) (value / barWidth)]++;
        }
        return new Histogram(barWidth, bars);
    }

    /** Rounds up to 1, 2, 5, 10, 20, 50 … milliseconds. Argument and result are in microseconds. */
    static long roundAbove(long micros) {
        for (long power = SMALLEST_MICROS; ; power *= 10) {
            for (long digit : ROUND) {
                if (digit * power >= micros) {
                    return digit * power;
                }
            }
        }
    }

    /** Width of a bar. */
    public long barWidthMicros() {
        return barWidthMicros;
    }

    /** Runs in each bar. */
    public int[] bars() {
        return bars.clone();
    }

    @Override
    public String toString() {
        return barWidthMicros + " µs: " + Arrays.toString(bars);
    }
}
