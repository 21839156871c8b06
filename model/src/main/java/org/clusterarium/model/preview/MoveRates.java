package org.clusterarium.model.preview;

import org.clusterarium.model.deployment.DeploymentKind;

/**
 * How fast slots move; the bottleneck counts. Defaults are from redis-server 7.0 on one machine; rates measured during a real move replace them.
 *
 * @param keysPerSecond of one pair of nodes
 * @param bytesPerSecond of one pair of nodes
 * @param millisPerSlot fixed time per slot, even an empty one
 * @param allKeysPerSecond of all pairs together, infinite for no limit
 * @param isMeasured whether a move was seen on these servers; until then estimates are a range
 */
public record MoveRates(
        double keysPerSecond,
        double bytesPerSecond,
        double millisPerSlot,
        double allKeysPerSecond,
        boolean isMeasured) {
    public static final MoveRates DEFAULT = new MoveRates(60_000, 100e6, 0.2, Double.POSITIVE_INFINITY, false);

    /** An optimistic guess at the rates of Java nodes in a window with its probe at work: their slots are not relayed, so each takes a MIGRATE of its own. */
    private static final MoveRates LAB = new MoveRates(60_000, 100e6, 1, Double.POSITIVE_INFINITY, false);

    /**
     * MIGRATE throughput for strings, and for collections, which both ends must serialize and rebuild. The slowest that was seen of redis-server 7.0 on two cores:
     * strings 105 to 360, lists 290, sorted sets 100, sets and hashes 27 to 33 MB/s.
     */
    private static final double STRING_BYTES_PER_MILLI = 100_000;

    private static final double COLLECTION_BYTES_PER_MILLI = 27_000;

    private static final int MIN_MEASURED_SLOTS = 100;
    private static final long MIN_MEASURED_MILLIS = 500;
    /** The fixed overhead of every operation: the checks before it, and the wait until all nodes agree after it. */
    private static final long OVERHEAD_MILLIS = 300;

    /** One measurement changes the rates by at most this factor, up or down. */
    private static final double MAX_FACTOR = 50;

    /** Measured slowdown factor of busy servers compared with idle ones. */
    private static final int SLOWER_WHEN_BUSY = 10;

    private static final long MIN_GUESS_MILLIS = 1_000;

    public static MoveRates of(DeploymentKind kind) {
        return kind == DeploymentKind.EMBEDDED_LAB ? LAB : DEFAULT;
    }

    /**
     * Milliseconds for which source and target serve no client while a big key moves, at most.
     *
     * @param bytes as MEMORY USAGE has it
     */
    public static long millisOfKey(long bytes, boolean isString) {
        return Math.round(bytes / (isString ? STRING_BYTES_PER_MILLI : COLLECTION_BYTES_PER_MILLI));
    }

    /**
     * Returns the rates scaled to match a move that was measured on these servers.
     *
     * @param keys how many keys the move carried
     * @param millis how long it took; a move that is too short to measure changes nothing
     */
    public MoveRates after(int slots, long keys, long millis) {
        double expected = slots * millisPerSlot + keys * 1_000 / keysPerSecond;
        if (slots < MIN_MEASURED_SLOTS || millis < MIN_MEASURED_MILLIS || expected <= 0) {
            return this;
        }
        double factor = Math.clamp((millis - OVERHEAD_MILLIS) / expected, 1.0 / MAX_FACTOR, MAX_FACTOR);
        return new MoveRates(
                keysPerSecond / factor, bytesPerSecond / factor, millisPerSlot * factor, allKeysPerSecond, true);
    }

    /** Returns the rates with the user's limit of keys per second for all moves together. */
    public MoveRates limitedTo(long maxKeysPerSecond) {
        return new MoveRates(keysPerSecond, bytesPerSecond, millisPerSlot, maxKeysPerSecond, isMeasured);
    }

    /**
     * How long a plan takes.
     *
     * @param millis estimate for idle servers
     * @param isMeasured as {@link #isMeasured()}
     */
    static Estimate estimate(long millis, boolean isMeasured) {
        long least = Math.max(MIN_GUESS_MILLIS, millis);
        return isMeasured ? new Estimate(millis, millis) : new Estimate(least, least * SLOWER_WHEN_BUSY);
    }

    /** Milliseconds that one move takes. */
    long millis(long slots, long keys, long bytes) {
        double seconds = Math.max(keys / keysPerSecond, bytes / bytesPerSecond);
        return Math.round(seconds * 1_000 + slots * millisPerSlot);
    }

    /** How long something will take, in milliseconds; a range where nothing like it was measured here yet. */
    public record Estimate(long minMillis, long maxMillis) {
        public boolean isRange() {
            return minMillis < maxMillis;
        }

        /** Returns a copy whose bounds are at least {@code millis}. */
        public Estimate atLeast(long millis) {
            return new Estimate(Math.max(minMillis, millis), Math.max(maxMillis, millis));
        }
    }
}
