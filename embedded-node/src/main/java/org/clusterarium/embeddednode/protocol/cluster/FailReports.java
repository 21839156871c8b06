package org.clusterarium.embeddednode.protocol.cluster;

import java.util.Arrays;
import org.clusterarium.embeddednode.core.NodeNumbers;

/**
 * The failure reports about one node: who reported it, and when last ({@code clusterNodeFailReport}), by {@link NodeNumbers#reporter} number.
 * A report takes only two bytes, because after a mass failure each node keeps a report from every master about every dead node.
 */
final class FailReports {
    private static final char NONE = 0;
    /** Extra array capacity. Little is needed: reporters arrive in random order, so a high number appears early. */
    private static final int SPARE = 16;
    /** Half the range of a two-byte timestamp. Valid reports are at most this many {@linkplain #unitMillis time units} old. */
    private static final int MAX_AGE_UNITS = 1 << 15;

    /** Report times by reporter number: 1 plus the time units since {@link #base}, or {@link #NONE}. */
    private char[] times = new char[0];

    /** The origin of the timestamps in Unix milliseconds, a multiple of the time unit. */
    private long base;
    /** The time unit of the timestamps; 1 unless the node timeout is above 16 seconds. */
    private long unitMillis;

    private int count;
    /** A lower bound of all report times. While it has not expired, no report has. */
    private long oldest;

    /**
     * Adds or refreshes a report; returns true if it is new. Nodes in handshake have no number and are ignored.
     *
     * @param validMillis how long a report stays valid
     */
    boolean add(int reporter, long nowMillis, long validMillis) {
        if (reporter < 0) {
            return false;
        }
        if (reporter >= times.length) {
            times = Arrays.copyOf(times, reporter + SPARE);
        }
        long unit = 1 + validMillis / MAX_AGE_UNITS;
        if (count == 0) {
            oldest = nowMillis;
            base = nowMillis - nowMillis % unit;
            unitMillis = unit;
        } else if (unit != unitMillis || nowMillis - base >= 2 * MAX_AGE_UNITS * unit - unit) {
            moveBase(nowMillis - nowMillis % unit - MAX_AGE_UNITS * unit, unit);
        }
        boolean isNew = times[reporter] == NONE;
        times[reporter] = time(nowMillis);
        count += isNew ? 1 : 0;
        return isNew;
    }

    private char time(long millis) {
        return (char) (1 + Math.max(0, millis - base) / unitMillis);
    }

    private long millis(int reporter) {
        return base + (times[reporter] - 1) * unitMillis;
    }

    /** Re-encodes the timestamps for a new base and time unit. Drops the expired reports before that base. */
    private void moveBase(long newBase, long newUnit) {
        count(newBase);
        long[] kept = new long[times.length];
        Arrays.setAll(kept, this::millis);
        base = newBase;
        unitMillis = newUnit;
        for (int reporter = 0; reporter < times.length; reporter++) {
            times[reporter] = times[reporter] == NONE ? NONE : time(kept[reporter]);
        }
    }

    /** Removes a reporter's report; returns true if there was one. */
    boolean remove(int reporter) {
        boolean reported = count > 0 && reporter >= 0 && reporter < times.length && times[reporter] != NONE;
        if (reported) {
            times[reporter] = NONE;
            count--;
        }
        return reported;
    }

    /** Whether a reporter has a report that is not older than the given time. */
    boolean has(int reporter, long notBeforeMillis) {
        return reporter >= 0
                && reporter < times.length
                && times[reporter] != NONE
                && millis(reporter) >= notBeforeMillis;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Reports not older than the given time. Older ones are forgotten. */
    int count(long notBeforeMillis) {
        if (count > 0 && oldest < notBeforeMillis) {
            oldest = Long.MAX_VALUE;
            for (int reporter = 0; reporter < times.length; reporter++) {
                if (times[reporter] != NONE && millis(reporter) < notBeforeMillis) {
                    remove(reporter);
                } else if (times[reporter] != NONE) {
                    oldest = Math.min(oldest, millis(reporter));
                }
            }
        }
        return count;
    }
}
