package org.clusterarium.views.shell;

/**
 * How long the window waits between two pictures. With a graphics device that is up to the display. Without one the processor paints, up to 14 ms for a picture: then every
 * other one of sixty in a second is painted. Once the window was not touched for a minute and nothing has happened, it is ten in a second, and four after
 * five minutes. All times are nanoseconds of one clock.
 */
final class FramePace {
    private static final long SECOND = 1_000_000_000;
    /** Time goes on in a window that is minimised, but its pictures are invisible. */
    private static final long UNSEEN = SECOND;
    /** The pause between two frames of a minimised window in which nothing has happened for a while. Its title tells of what broke meanwhile. */
    static final long UNSEEN_CALM = 5 * SECOND;

    private static final long RESTING = SECOND / 4;
    private static final long CALM = SECOND / 10;
    private static final long LIVELY = SECOND / 40;
    /** What the user has asked for is usually on the screen by then. */
    private static final long STILL_AFTER = 5 * SECOND;

    private static final long CALM_AFTER = 60 * SECOND;
    private static final long RESTING_AFTER = 5 * CALM_AFTER;

    /** Who looks at the window. */
    enum Audience {
        NOBODY,
        SOMEBODY,
        /** A user who has asked for reduced motion: what changes by itself does so in steps, once a second. */
        WITHOUT_MOTION,
        /** A user who looks at servers in the present, on a page where nothing moves. Their figures change once a second. */
        OPERATOR,
        /** They watch without touching anything. */
        CLASS
    }

    private final boolean hasDevice;
    private boolean isStirred = true;
    private long stirredNanos;

    FramePace(boolean hasDevice) {
        this.hasDevice = hasDevice;
    }

    /** The user touched the window, or something happened in it. */
    void stir() {
        isStirred = true;
    }

    /** Whether the next picture is due. */
    boolean isDue(long lastNanos, long nowNanos, Audience audience) {
        if (isStirred) {
            isStirred = false;
            stirredNanos = nowNanos;
        }
        return nowNanos - lastNanos >= pause(nowNanos, audience);
    }

    /** Whether the window was not touched for a while, nothing has happened in it, and no class watches. */
    boolean isCalm(long nowNanos, Audience audience) {
        return !isStirred && audience != Audience.CLASS && nowNanos - stirredNanos > CALM_AFTER;
    }

    /** How long no picture can be due; 0 if the next pulse of the display may paint one. */
    long rest(long lastNanos, long nowNanos, Audience audience) {
        long pause = isStirred ? 0 : pause(nowNanos, audience);
        return pause < CALM ? 0 : Math.max(1, lastNanos + pause - nowNanos);
    }

    private long pause(long nowNanos, Audience audience) {
        long untouched = nowNanos - stirredNanos;
        if (audience == Audience.NOBODY) {
            return untouched > CALM_AFTER ? UNSEEN_CALM : UNSEEN;
        }
        if (audience == Audience.WITHOUT_MOTION && untouched > SECOND
                || audience == Audience.OPERATOR && untouched > STILL_AFTER) {
            return SECOND;
        }
        if (hasDevice) {
            return 0;
        }
        if (audience == Audience.CLASS || untouched <= CALM_AFTER) {
            return LIVELY;
        }
        return untouched > RESTING_AFTER ? RESTING : CALM;
    }
}
