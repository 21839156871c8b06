package org.clusterarium.views.shell;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Calls for a picture when {@link FramePace} says that it is due: at one of the display's pulses, or by an alarm while pictures are rare, because sixty
 * pulses a second cost more than those. All times are nanoseconds of one clock; one thread at a time.
 */
final class FrameDriver {
    /** Pictures that follow each other at once, so that a new window is complete sooner. */
    private static final int FIRST = 4;

    private final FramePace pace;
    private final Supplier<FramePace.Audience> audience;
    private final Clock clock;
    private final LongConsumer picture;
    private long lastNanos;
    private int painted;
    private boolean isAsleep;
    private boolean isStopped;
    /** The number of the latest alarm; earlier ones mean nothing any more. */
    private int alarm;

    /** What tells the time, and calls {@link #pulse}. */
    interface Clock extends LongSupplier {
        /** Pulses of the display begin or end. */
        void pulse(boolean isOn);

        /** Runs a task once, after a while. */
        void after(long nanos, Runnable task);
    }

    /** @param picture paints one; is told how long after the last one it is, 0 for the first */
    FrameDriver(FramePace pace, Supplier<FramePace.Audience> audience, Clock clock, LongConsumer picture) {
        this.pace = pace;
        this.audience = audience;
        this.clock = clock;
        this.picture = picture;
    }

    /** The user touched the window, or something happened in it: the next pulse paints it. */
    void wake() {
        pace.stir();
        if (isAsleep && !isStopped) {
            isAsleep = false;
            clock.pulse(true);
        }
    }

    void start() {
        clock.pulse(true);
    }

    void stop() {
        isStopped = true;
        clock.pulse(false);
    }

    /** Whether the user has not touched the window for a while, and nothing has happened in it. */
    boolean isCalm() {
        return pace.isCalm(clock.getAsLong(), audience.get());
    }

    /** Paints if it is time. */
    void pulse() {
        long now = clock.getAsLong();
        boolean isDue = pace.isDue(lastNanos, now, audience.get());
        if (isDue || painted < FIRST) {
            painted++;
            long elapsed = lastNanos == 0 ? 0 : now - lastNanos;
            lastNanos = now;
            picture.accept(elapsed);
        }
        long rest = pace.rest(lastNanos, clock.getAsLong(), audience.get());
        if (rest > 0 && !isStopped) {
            sleep(rest);
        }
    }

    private void sleep(long nanos) {
        if (!isAsleep) {
            isAsleep = true;
            clock.pulse(false);
        }
        int own = ++alarm;
        clock.after(nanos, () -> {
            if (own == alarm && isAsleep && !isStopped) {
                pulse();
            }
        });
    }
}
