package org.clusterarium.views.shell;

/**
 * Chooses the window's frame rate. With a GPU, the display sets it. Software rendering takes up to 14 ms per frame, so it paints 30 frames a second. That drops to
 * 10 after a minute without input or changes, and to 4 after five minutes. All times are nanoseconds of one clock.
 */
final class FramePace {
    private static final long SECOND = 1_000_000_000;
    /** The frame interval of a minimised window. Its time still advances, although its frames are invisible. */
    private static final long MINIMISED_INTERVAL = SECOND;
    /** The frame interval of a minimised window that has been idle for a while. Its title still reports new failures. */
    static final long MINIMISED_IDLE_INTERVAL = 5 * SECOND;

    private static final long LONG_IDLE_INTERVAL = SECOND / 4;
    private static final long IDLE_INTERVAL = SECOND / 10;
    private static final long ACTIVE_INTERVAL = SECOND / 40;
    /** This long after the last input, its result is usually on the screen, and a static page can slow down. */
    private static final long STILL_AFTER = 5 * SECOND;

    private static final long IDLE_AFTER = 60 * SECOND;
    private static final long LONG_IDLE_AFTER = 5 * IDLE_AFTER;

    /** The viewing situation, which determines the frame rate. */
    enum Audience {
        NOBODY,
        SOMEBODY,
        /** A user who has asked for reduced motion: automatic updates happen in steps, once a second. */
        WITHOUT_MOTION,
        /** A user who watches real servers live, on a page where nothing moves. The values change once a second. */
        OPERATOR,
        /** A class that watches a presentation. There is no input, but the frame rate must stay high. */
        CLASS
    }

    private final boolean hasGpu;
    private boolean hasNewActivity = true;
    private long lastActivityNanos;

    FramePace(boolean hasGpu) {
        this.hasGpu = hasGpu;
    }

    /** Records user input or another change in the window. */
    void recordActivity() {
        hasNewActivity = true;
    }

    /** Whether the next frame is due. */
    boolean isDue(long lastNanos, long nowNanos, Audience audience) {
        if (hasNewActivity) {
            hasNewActivity = false;
            lastActivityNanos = nowNanos;
        }
        return nowNanos - lastNanos >= frameIntervalNanos(nowNanos, audience);
    }

    /** Whether the window has had no input or change for a minute, and is not presenting to a class. */
    boolean isIdle(long nowNanos, Audience audience) {
        return !hasNewActivity && audience != Audience.CLASS && nowNanos - lastActivityNanos > IDLE_AFTER;
    }

    /** How long the render loop can sleep until a frame is due; 0 if the next display pulse may paint one. */
    long sleepNanos(long lastNanos, long nowNanos, Audience audience) {
        long pause = hasNewActivity ? 0 : frameIntervalNanos(nowNanos, audience);
        return pause < IDLE_INTERVAL ? 0 : Math.max(1, lastNanos + pause - nowNanos);
    }

    private long frameIntervalNanos(long nowNanos, Audience audience) {
        long idleNanos = nowNanos - lastActivityNanos;
        if (audience == Audience.NOBODY) {
            return idleNanos > IDLE_AFTER ? MINIMISED_IDLE_INTERVAL : MINIMISED_INTERVAL;
        }
        if (audience == Audience.WITHOUT_MOTION && idleNanos > SECOND
                || audience == Audience.OPERATOR && idleNanos > STILL_AFTER) {
            return SECOND;
        }
        if (hasGpu) {
            return 0;
        }
        if (audience == Audience.CLASS || idleNanos <= IDLE_AFTER) {
            return ACTIVE_INTERVAL;
        }
        return idleNanos > LONG_IDLE_AFTER ? LONG_IDLE_INTERVAL : IDLE_INTERVAL;
    }
}
