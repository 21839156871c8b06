package org.clusterarium.views.slotmap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.theme.Token;

/**
 * Maps a slot's value to a heat colour: level 0 for nothing, then {@link Token#HEAT_COLOURS} levels with round upper bounds. Steps are linear if slots are similar,
 * and grow if a few slots are far larger than the rest.
 *
 * @param bounds the largest value of each level from 1 on, ascending
 */
record HeatScale(List<Long> bounds) {
    static final HeatScale EMPTY = new HeatScale(List.of());

    /** Above this ratio of the largest value to the median, linear steps would give almost all slots the same colour. */
    private static final int MAX_LINEAR_RATIO = 8;

    private static final long LARGEST = 1L << 50;
    private static final int[] ROUND = {1, 2, 5, 10, 20, 50, 100, 200, 500};
    private static final List<Long> ROUND_COUNTS = rounds(1_000);
    private static final List<Long> ROUND_BYTES = rounds(1_024);

    HeatScale {
        bounds = List.copyOf(bounds);
    }

    static HeatScale of(SlotReadings readings, long[] values) {
        long[] nonZero =
                Arrays.stream(values).filter(value -> value > 0).sorted().toArray();
        if (nonZero.length == 0) {
            return EMPTY;
        }
        List<Long> rounds = readings.measure() == Measure.KEYS ? ROUND_COUNTS : ROUND_BYTES;
        long max = nonZero[nonZero.length - 1];
        long median = nonZero[nonZero.length / 2];
        List<Long> bounds = new ArrayList<>();
        if (max <= MAX_LINEAR_RATIO * median) {
            long step = rounds.get(indexOfCeiling(rounds, (max + Token.HEAT_COLOURS - 1) / Token.HEAT_COLOURS));
            for (int level = 1; level <= Token.HEAT_COLOURS; level++) {
                bounds.add(level * step);
            }
            return new HeatScale(bounds);
        }
        // growing steps: go down the round numbers from the maximum, in strides that reach the median
        int top = indexOfCeiling(rounds, max);
        int stride =
                Math.max(1, (top - indexOfCeiling(rounds, median) + Token.HEAT_COLOURS - 2) / (Token.HEAT_COLOURS - 1));
        for (int level = Token.HEAT_COLOURS - 1; level >= 0; level--) {
            int index = top - level * stride;
            if (index >= 0) {
                bounds.add(rounds.get(index));
            }
        }
        return new HeatScale(bounds);
    }

    private static int indexOfCeiling(List<Long> rounds, long value) {
        int index = 0;
        while (rounds.get(index) < value && index < rounds.size() - 1) {
            index++;
        }
        return index;
    }

    private static List<Long> rounds(long thousand) {
        List<Long> rounds = new ArrayList<>();
        for (long unit = 1; unit < LARGEST; unit *= thousand) {
            for (int round : ROUND) {
                rounds.add(unit * round);
            }
        }
        return List.copyOf(rounds);
    }

    /** The colour level of a value: 0 for nothing, then 1 … {@link Token#HEAT_COLOURS}. */
    int level(long value) {
        if (value <= 0) {
            return 0;
        }
        int level = 1;
        while (level < bounds.size() && value > bounds.get(level - 1)) {
            level++;
        }
        return level;
    }
}
