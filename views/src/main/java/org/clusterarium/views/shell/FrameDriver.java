package org.clusterarium.views.shell;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The render loop. Paints a frame when {@link FramePace} says one is due: on a display pulse or, at low frame rates, on a timer. Sixty pulses a second would cost
 * more than those few frames. All times are nanoseconds of one clock. Use from one thread at a time.
 */
final class FrameDriver {
    /** The number of initial frames that are painted without a pause, so that a new window is complete sooner. */
    private static final int INITIAL_FRAMES = 4;

    private final FramePace pace;
    private final Supplier<FramePace.Audience> audience;
    private final Clock clock;
    private final LongConsumer paintFrame;
    private long lastFrameNanos;
    private int paintedFrames;
    private boolean isAsleep;
    private boolean isStopped;
    /** The number of the latest timer; earlier timers are ignored when they fire. */
    private int timerGeneration;

    /** The time source, which also calls {@link #pulse}. */
    interface Clock extends LongSupplier {
        /** Starts or stops the display pulses. */
        void pulse(boolean isOn);

        /** Runs a task once, after a while. */
        void after(long nanos, Runnable task);
    }

    /** @param paintFrame paints a frame; receives the time since the previous frame, 0 for the first */
    FrameDriver(FramePace pace, Supplier<FramePace.Audience> audience, Clock clock, LongConsumer paintFrame) {
        this.pace = pace;
        this.audience = audience;
        this.clock = clock;
        this.paintFrame = paintFrame;
    }

    /** Reports user input or another change in the window, so that the next pulse paints a frame. */
    void wake() {
        pace.recordActivity();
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
    boolean isIdle() {
        return pace.isIdle(clock.getAsLong(), audience.get());
    }

    /** Paints if it is time. */
    void pulse() {
        long now = clock.getAsLong();
        boolean isDue = pace.isDue(lastFrameNanos, now, audience.get());
        if (isDue || paintedFrames < INITIAL_FRAMES) {
            paintedFrames++;
            long elapsed = lastFrameNanos == 0 ? 0 : now - lastFrameNanos;
            lastFrameNanos = now;
            paintFrame.accept(elapsed);
        }
        long sleepNanos = pace.sleepNanos(lastFrameNanos, clock.getAsLong(), audience.get());
        if (sleepNanos > 0 && !isStopped) {
            sleep(sleepNanos);
        }
    }

    private void sleep(long nanos) {
        if (!isAsleep) {
            isAsleep = true;
            clock.pulse(false);
        }
        int generation = ++timerGeneration;
        clock.after(nanos, () -> {
            if (generation == timerGeneration && isAsleep && !isStopped) {
                pulse();
            }
        });
    }
}
