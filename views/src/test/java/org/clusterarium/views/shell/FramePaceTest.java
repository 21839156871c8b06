package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.views.shell.FramePace.Audience;
import org.junit.jupiter.api.Test;

class FramePaceTest {
    private static final long MILLI = 1_000_000;
    private static final long MINUTE = 60_000 * MILLI;

    private final FramePace pace = new FramePace(false);

    /** Milliseconds until the next picture, if the last one was painted then. */
    private long pause(FramePace of, long lastNanos, Audience audience) {
        long now = lastNanos;
        while (!of.isDue(lastNanos, now, audience)) {
            now += MILLI;
        }
        return (now - lastNanos) / MILLI;
    }

    @Test
    void softwareRenderingPaintsLessWithoutInput() {
        assertThat(pause(pace, 0, Audience.SOMEBODY)).isEqualTo(25);
        assertThat(pause(pace, 2 * MINUTE, Audience.SOMEBODY)).isEqualTo(100);
        assertThat(pause(pace, 6 * MINUTE, Audience.SOMEBODY)).isEqualTo(250);
        pace.recordActivity();
        assertThat(pause(pace, 7 * MINUTE, Audience.SOMEBODY)).isEqualTo(25);
    }

    @Test
    void withReducedMotionThePictureChangesOnceASecondUnlessTheUserTouchesIt() {
        assertThat(pause(pace, 0, Audience.WITHOUT_MOTION)).isEqualTo(25);
        assertThat(pause(pace, 2_000 * MILLI, Audience.WITHOUT_MOTION)).isEqualTo(1_000);
    }

    @Test
    void noPulsesAreRequestedWhileFramesAreRare() {
        assertThat(pace.isDue(0, MINUTE, Audience.SOMEBODY)).isTrue();
        assertThat(pace.sleepNanos(MINUTE, MINUTE, Audience.SOMEBODY)).isZero();
        assertThat(pace.sleepNanos(3 * MINUTE, 3 * MINUTE + 30 * MILLI, Audience.SOMEBODY))
                .isEqualTo(70 * MILLI);
        assertThat(pace.isIdle(3 * MINUTE, Audience.SOMEBODY)).isTrue();
        assertThat(pace.isIdle(3 * MINUTE, Audience.CLASS)).isFalse();
        pace.recordActivity();
        assertThat(pace.sleepNanos(3 * MINUTE, 3 * MINUTE, Audience.SOMEBODY)).isZero();
        assertThat(pace.isIdle(3 * MINUTE, Audience.SOMEBODY)).isFalse();
    }

    @Test
    void serversThatStandStillArePaintedOnceASecondAlsoByAGraphicsDevice() {
        assertThat(pause(pace, 0, Audience.OPERATOR)).isEqualTo(25);
        assertThat(pause(pace, 6_000 * MILLI, Audience.OPERATOR)).isEqualTo(1_000);
        FramePace device = new FramePace(true);
        assertThat(pause(device, 0, Audience.OPERATOR)).isZero();
        assertThat(pause(device, 6_000 * MILLI, Audience.OPERATOR)).isEqualTo(1_000);
    }

    @Test
    void aClassWatchesWithoutTouchingAnything() {
        assertThat(pause(pace, 2 * MINUTE, Audience.CLASS)).isEqualTo(25);
    }

    @Test
    void aMinimisedWindowUpdatesRarelyOnceNothingHappens() {
        assertThat(pause(pace, 0, Audience.NOBODY)).isEqualTo(1_000);
        assertThat(pause(pace, 2 * MINUTE, Audience.NOBODY)).isEqualTo(5_000);
        pace.recordActivity();
        assertThat(pause(pace, 3 * MINUTE, Audience.NOBODY)).isEqualTo(1_000);
    }

    @Test
    void aGraphicsDevicePaintsAtTheRateOfTheDisplay() {
        FramePace device = new FramePace(true);

        assertThat(pause(device, 5 * MINUTE, Audience.SOMEBODY)).isZero();
        assertThat(pause(device, 5 * MINUTE, Audience.NOBODY)).isEqualTo(1_000);
    }
}
