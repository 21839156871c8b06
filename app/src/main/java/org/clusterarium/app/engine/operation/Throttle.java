package org.clusterarium.app.engine.operation;

import java.util.concurrent.TimeUnit;
import org.clusterarium.model.operation.OperationPace;

/** Keeps all moves of an operation together at a pace: after keys were sent, the sender waits until their time has passed. Not for several threads. */
public final class Throttle {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    /** A batch takes so much of a second at most, so that a slow pace is an even one. */
    private static final int BATCHES_PER_SECOND = 20;
    /** Seconds that keys may wait too long, on a busy machine, and still be made up for. */
    private static final double MAX_LATE = 0.5;

    private OperationPace pace = OperationPace.FULL;
    /** Keys sent whose time has not passed yet, as of {@link #knownNanos}; below 0 those that should have left by now. */
    private double ahead;

    private boolean isAwaited;

    private long knownNanos;

    /** Holds from now on, also for what was sent before. */
    public void pace(OperationPace newPace, long nowNanos) {
        catchUp(nowNanos);
        pace = newPace;
    }

    /** The pace that holds now. */
    public OperationPace pace() {
        return pace;
    }

    /** Nanoseconds until the next batch may leave, 0 for now. */
    public long waitNanos(long nowNanos) {
        catchUp(nowNanos);
        isAwaited = ahead > 0;
        return isAwaited ? (long) (ahead * NANOS_PER_SECOND / pace.keysPerSecond()) : 0;
    }

    /** Counts keys that have just left. */
    public void sent(int keys, long nowNanos) {
        catchUp(nowNanos);
        ahead += keys;
    }

    /** Most keys of one batch, at least 1. */
    public int maxKeys() {
        return pace.isLimited()
                ? (int) Math.clamp(pace.keysPerSecond() / BATCHES_PER_SECOND, 1, Integer.MAX_VALUE)
                : Integer.MAX_VALUE;
    }

    private void catchUp(long nowNanos) {
        double passed = pace.keysPerSecond() * ((nowNanos - knownNanos) / NANOS_PER_SECOND);
        // time in which no keys wait is not saved up
        double least = isAwaited ? -pace.keysPerSecond() * MAX_LATE : Math.min(0, ahead);
        ahead = pace.isLimited() ? Math.max(least, ahead - passed) : 0;
        knownNanos = nowNanos;
    }
}
