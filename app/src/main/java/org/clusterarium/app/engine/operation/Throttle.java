package org.clusterarium.app.engine.operation;

import java.util.concurrent.TimeUnit;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.SlotSet;

/** Limits the combined key and slot rates of all moves of an operation. After each batch, the sender waits in proportion to its size. Not thread-safe. */
public final class Throttle {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Maximum delay, in seconds, that is made up for afterwards, as on a busy machine. */
    private static final double MAX_LATE_SECONDS = 0.5;

    private OperationPace pace = OperationPace.FULL;
    /** Keys sent ahead of schedule as of {@link #updatedNanos}; negative if behind schedule. */
    private double keysAhead;

    private boolean isSenderWaiting;
    private long freeKeys;

    private long updatedNanos;
    private long lastPartNanos;
    private int lastPartSlots;

    /** Changes the pace. It also applies to the remaining wait for keys already sent. */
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
        isSenderWaiting = keysAhead > 0 && freeKeys <= 0;
        return isSenderWaiting ? (long) (keysAhead * NANOS_PER_SECOND / pace.keysPerSecond()) : 0;
    }

    /** Lets so many more keys leave without a wait. */
    public void exempt(int keys) {
        freeKeys = keys;
    }

    /** Counts keys that have just left. */
    public void sent(int keys, long nowNanos) {
        catchUp(nowNanos);
        keysAhead += keys;
        freeKeys -= keys;
    }

    /** Nanoseconds until more slots may begin to move; not positive if they may now. */
    public long slotWaitNanos(long nowNanos) {
        return lastPartSlots == 0
                ? 0
                : TimeUnit.MILLISECONDS.toNanos(pace.millisFor(lastPartSlots)) - (nowNanos - lastPartNanos);
    }

    /** Returns the first of these slots, as many as may begin to move together, and counts them. */
    public SlotSet takeSlots(SlotSet left, long nowNanos) {
        int slots = pace.slotsPerStep(left.size());
        // each part has a fixed cost, so a busy machine keeps the pace only with larger parts
        double lateSeconds = Math.clamp(-slotWaitNanos(nowNanos) / NANOS_PER_SECOND, 0, MAX_LATE_SECONDS);
        long overdue = Math.round(lateSeconds * pace.slotsPerSecond());
        lastPartNanos = nowNanos;
        lastPartSlots = pace.slotsPerSecond() == 0 ? 0 : slots;
        return SlotSet.ofSlots(left.stream().limit(slots + overdue).boxed().toList());
    }

    /** Maximum number of keys in one batch, at least 1. */
    public int maxKeys() {
        return pace.keysPerBatch();
    }

    private void catchUp(long nowNanos) {
        double keysAllowed = pace.keysPerSecond() * ((nowNanos - updatedNanos) / NANOS_PER_SECOND);
        // fall further behind schedule only while a sender waits: idle time must not allow a burst later
        double minKeysAhead = isSenderWaiting ? -pace.keysPerSecond() * MAX_LATE_SECONDS : Math.min(0, keysAhead);
        keysAhead = pace.isLimited() ? Math.max(minKeysAhead, keysAhead - keysAllowed) : 0;
        updatedNanos = nowNanos;
    }
}
