package org.clusterarium.model.preview;

import org.clusterarium.model.deployment.DeploymentKind;

/**
 * How fast slots move; the bottleneck counts. Defaults are from redis-server 7.0 on one machine; rates measured during a real move replace them.
 *
 * @param keysPerSecond of one pair of nodes
 * @param bytesPerSecond of one pair of nodes
 * @param millisPerSlot fixed time per slot, even an empty one
 * @param allKeysPerSecond of all pairs together, infinite for no limit
 * @param isMeasured whether a move was seen on these servers; estimates then have a narrower range
 */
public record MoveRates(
        double keysPerSecond,
        double bytesPerSecond,
        double millisPerSlot,
        double allKeysPerSecond,
        boolean isMeasured) {
    public static final MoveRates DEFAULT = new MoveRates(75_000, 100e6, 0.2, Double.POSITIVE_INFINITY, false);

    /** An optimistic guess at the rates of Java nodes in a window with its probe at work. */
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

    /** Other servers and machines are at most this much faster than the usual rates, or slower. */
    private static final int FASTER = 3;

    private static final int SLOWER = 4;

    /** A move differs by this factor from one that was measured on the same servers. */
    private static final double SPREAD_OF_MEASURED = 1.5;

    private static final long MIN_UPPER_MILLIS = 3_000;

    /** Round trips that nothing hides: the checks before the first keys and after the last ones. */
    private static final int FIXED_ROUND_TRIPS = 80;

    /** Each slot needs a MIGRATE of its own, and only so many commands are in flight. */
    private static final int SLOTS_PER_ROUND_TRIP = 15;

    /** The keys of one list move without a pause, and the next list takes two round trips. */
    private static final int KEYS_PER_ROUND_TRIP = 4_000;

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
        if (isMeasured) {
            return new Estimate(Math.round(millis / SPREAD_OF_MEASURED), Math.round(millis * SPREAD_OF_MEASURED));
        }
        long whole = millis + OVERHEAD_MILLIS;
        return new Estimate(whole / FASTER, Math.max(MIN_UPPER_MILLIS, whole * SLOWER));
    }

    /** The milliseconds that the distance from this program to the servers adds to a move. */
    static long distanceMillis(long roundTripMicros, long slots, long keys) {
        return (FIXED_ROUND_TRIPS + slots / SLOTS_PER_ROUND_TRIP + keys / KEYS_PER_ROUND_TRIP)
                * roundTripMicros
                / 1_000;
    }

    /** Milliseconds that one move takes. */
    long millis(long slots, long keys, long bytes) {
        double seconds = Math.max(keys / keysPerSecond, bytes / bytesPerSecond);
        return Math.round(seconds * 1_000 + slots * millisPerSlot);
    }

    /** How long something will take, in milliseconds. */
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
