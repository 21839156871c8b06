package org.clusterarium.app.engine.history;

import java.util.concurrent.TimeUnit;

/** The resolutions of stored metrics: by minute for a week, and by hour for a year. */
enum Tier {
    /** One number for each metric. */
    MINUTE(TimeUnit.MINUTES, 1_440, 7 * 1_440, 60),
    /** Average and maximum of each metric. */
    HOUR(TimeUnit.HOURS, 240, 366 * 24, 24);

    private final TimeUnit unit;
    private final int blockLength;
    private final int retention;
    private final int maxParts;

    Tier(TimeUnit unit, int blockLength, int retention, int maxParts) {
        this.unit = unit;
        this.blockLength = blockLength;
        this.retention = retention;
        this.maxParts = maxParts;
    }

    /** The number of the minute or hour since 1970. */
    long number(long micros) {
        return Math.floorDiv(micros, unit.toMicros(1));
    }

    /** Returns the start of the minute or hour with this number, in Unix microseconds. */
    long micros(long number) {
        return unit.toMicros(number);
    }

    /** Returns the number of minutes or hours in a merged block. Blocks begin at multiples of it. */
    int blockLength() {
        return blockLength;
    }

    /** Returns the retention, as a number of minutes or hours. */
    int retention() {
        return retention;
    }

    /** Returns the number of small blocks at which they are merged. Rewriting a large block costs more than reading some small ones. */
    int maxParts() {
        return maxParts;
    }
}
