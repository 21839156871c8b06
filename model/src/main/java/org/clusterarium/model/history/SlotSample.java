package org.clusterarium.model.history;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;

/**
 * How many keys each range of slots held in an hour. The ranges are equally long and cover all slots.
 *
 * @param timeMicros beginning of the hour, in microseconds of Unix time
 * @param keys of each range, {@link #RANGES} counts; {@link #UNKNOWN} where a master did not report them
 */
public record SlotSample(long timeMicros, List<Long> keys) {
    public static final int RANGES = 64;
    public static final int SLOTS_PER_RANGE = HashSlot.COUNT / RANGES;
    public static final long UNKNOWN = -1;

    /** @throws IllegalArgumentException unless there is a figure for each range */
    public SlotSample {
        keys = List.copyOf(keys);
        if (keys.size() != RANGES) {
            throw new IllegalArgumentException("A sample has " + RANGES + " ranges, not " + keys.size());
        }
    }

    /** @param keysOfSlot negative if unknown; then the whole range of the slot is unknown */
    public static SlotSample of(long timeMicros, IntToLongFunction keysOfSlot) {
        List<Long> keys = new ArrayList<>();
        for (int range = 0; range < RANGES; range++) {
            LongSummaryStatistics counts = IntStream.rangeClosed(
                            range(range).first(), range(range).last())
                    .mapToLong(keysOfSlot)
                    .summaryStatistics();
            keys.add(counts.getMin() < 0 ? UNKNOWN : counts.getSum());
        }
        return new SlotSample(timeMicros - Math.floorMod(timeMicros, Period.HOUR), keys);
    }

    /** The slots of a range, counted from 0. */
    public static SlotRange range(int number) {
        return new SlotRange(number * SLOTS_PER_RANGE, (number + 1) * SLOTS_PER_RANGE - 1);
    }
}
