package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In virtual time, on a display with a pulse every 16 milliseconds. */
class FrameDriverTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long PULSE = 16 * MILLI;

    private final Display display = new Display();
    private final List<Long> pictures = new ArrayList<>();
    private final FrameDriver driver = new FrameDriver(
            new FramePace(false),
            () -> FramePace.Audience.SOMEBODY,
            display,
            elapsed -> pictures.add(display.getAsLong()));

    private final class Display implements FrameDriver.Clock {
        private record Alarm(long atNanos, Runnable task) {}

        private final PriorityQueue<Alarm> alarms =
                new PriorityQueue<>((one, other) -> Long.compare(one.atNanos(), other.atNanos()));
        private long now = SECOND;
        private long pulses;
        private boolean isOn;

        @Override
        public long getAsLong() {
            return now;
        }

        @Override
        public void pulse(boolean on) {
            isOn = on;
        }

        @Override
        public void after(long nanos, Runnable task) {
            alarms.add(new Alarm(now + nanos, task));
        }

        void run(long nanos) {
            long end = now + nanos;
            while (now < end) {
                now += MILLI;
                while (!alarms.isEmpty() && alarms.element().atNanos() <= now) {
                    alarms.remove().task().run();
                }
                if (isOn && now % PULSE == 0) {
                    pulses++;
                    driver.pulse();
                }
            }
        }
    }

    @BeforeEach
    void openTheWindow() {
        driver.start();
        display.run(61 * SECOND);
        display.run(PULSE);
        pictures.clear();
        display.pulses = 0;
    }

    @Test
    void pulsesEndWhilePicturesAreRare() {
        display.run(10 * SECOND);

        assertThat(driver.isIdle()).isTrue();
        assertThat(pictures).hasSizeBetween(95, 100);
        assertThat(display.pulses).isZero();
    }

    @Test
    void aTouchIsAnsweredByTheNextPulse() {
        display.run(10 * SECOND);
        pictures.clear();
        long touched = display.getAsLong();
        driver.wake();
        display.run(SECOND);

        assertThat(pictures.getFirst() - touched).isLessThanOrEqualTo(2 * PULSE);
        assertThat(pictures).hasSizeGreaterThan(25);
        assertThat(driver.isIdle()).isFalse();
    }

    @Test
    void aClosedWindowPaintsNoMore() {
        driver.stop();
        driver.wake();
        display.run(SECOND);

        assertThat(pictures).isEmpty();
        assertThat(display.isOn).isFalse();
    }
}
