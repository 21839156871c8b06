package org.clusterarium.model.operation;

/**
 * The rate limits of an operation.
 *
 * @param keysPerSecond maximum keys moved per second, by all moves together; 0 for no limit
 * @param slotsPerSecond maximum slots moved per second, so that people can watch; 0 for no limit. Journals do not store it
 */
public record OperationPace(long keysPerSecond, int slotsPerSecond) {
    public static final OperationPace FULL = new OperationPace(0);

    /** The pace of labs: a third of the slots of one of three masters moves in ten seconds. */
    public static final OperationPace CLASSROOM = new OperationPace(0, 180);

    /** How often per second the slot map changes while the slot rate is limited. */
    private static final int STEPS_PER_SECOND = 5;

    /** Minimum number of batches per second, so that a slow pace is also an even one. */
    private static final int BATCHES_PER_SECOND = 20;

    /** Creates a pace that limits keys, but not slots. */
    public OperationPace(long keysPerSecond) {
        this(keysPerSecond, 0);
    }

    /** @throws IllegalArgumentException below 0 */
    public OperationPace {
        if (slotsPerSecond < 0) {
            throw new IllegalArgumentException("A pace is 0 (no limit) or more slots per second: " + slotsPerSecond);
        }
        if (keysPerSecond < 0) {
            throw new IllegalArgumentException("A pace is 0 (no limit) or more keys per second: " + keysPerSecond);
        }
    }

    /** The most keys of one batch, at least 1. */
    public int keysPerBatch() {
        return isLimited() ? Math.clamp(keysPerSecond / BATCHES_PER_SECOND, 1, Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }

    /** How many slots should move together, at least 1 and at most as many as it could. */
    public int slotsPerStep(int possible) {
        return slotsPerSecond == 0 ? possible : Math.clamp(slotsPerSecond / STEPS_PER_SECOND, 1, possible);
    }

    /** The minimum time in milliseconds for moving this many slots. */
    public long millisFor(int slots) {
        return slotsPerSecond == 0 ? 0 : slots * 1_000L / slotsPerSecond;
    }

    /** Whether keys are limited. */
    public boolean isLimited() {
        return keysPerSecond > 0;
    }
}
