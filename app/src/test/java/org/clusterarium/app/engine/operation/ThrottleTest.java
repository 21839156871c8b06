package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThrottleTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void exemptKeysLeaveAtOnce() {
        Throttle slow = new Throttle();
        slow.pace(new OperationPace(1), 0);
        slow.sent(5, 0);
        slow.exempt(2);
        assertThat(slow.waitNanos(0)).isZero();
        slow.sent(2, 0);
        assertThat(slow.waitNanos(0)).isPositive();
    }

    @Test
    void keysLeaveAtThePaceChosenAndAnotherHoldsAtOnce() {
        Throttle throttle = new Throttle();
        throttle.sent(1_000_000, 0);
        assertThat(throttle.waitNanos(0)).as("no limit").isZero();
        assertThat(throttle.maxKeys()).isEqualTo(Integer.MAX_VALUE);

        throttle.pace(new OperationPace(1_000), SECOND);
        assertThat(throttle.waitNanos(SECOND)).isZero();
        assertThat(throttle.maxKeys()).isEqualTo(50);
        throttle.sent(500, SECOND);
        assertThat(throttle.waitNanos(SECOND)).isEqualTo(SECOND / 2);
        assertThat(throttle.waitNanos(SECOND + SECOND / 4)).isEqualTo(SECOND / 4);

        throttle.pace(new OperationPace(100), SECOND + SECOND / 4);
        assertThat(throttle.waitNanos(SECOND + SECOND / 4))
                .as("250 keys are still ahead")
                .isEqualTo(5 * SECOND / 2);
        assertThat(throttle.maxKeys()).isEqualTo(5);
        throttle.pace(OperationPace.FULL, 2 * SECOND);
        assertThat(throttle.waitNanos(2 * SECOND)).isZero();
        throttle.pace(new OperationPace(1), 2 * SECOND);
        assertThat(throttle.maxKeys()).isEqualTo(1);
    }

    @Test
    void timeWithoutKeysIsNotSavedUp() {
        Throttle throttle = new Throttle();
        throttle.pace(new OperationPace(1_000), 0);
        throttle.sent(100, 60 * SECOND);
        assertThat(throttle.waitNanos(60 * SECOND)).isEqualTo(SECOND / 10);
    }

    @Test
    void aLateWakeUpDoesNotLowerThePace() {
        Throttle throttle = new Throttle();
        throttle.pace(new OperationPace(1_000), 0);
        long now = 0;
        int sent = 0;
        while (now < 10 * SECOND) {
            long pause = throttle.waitNanos(now);
            if (pause > 0) {
                now += pause + SECOND / 20;
            } else {
                throttle.sent(throttle.maxKeys(), now);
                sent += throttle.maxKeys();
            }
        }
        assertThat(sent).isBetween(9_900, 10_100);
        assertThat(throttle.waitNanos(now + 60 * SECOND)).isZero();
        throttle.sent(1_000, now + 60 * SECOND);
        assertThat(throttle.waitNanos(now + 60 * SECOND))
                .as("no more than half a second is made up for")
                .isGreaterThanOrEqualTo(SECOND / 2);
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 300, 500})
    void slotsKeepTheirPaceWhenEachPartTakesThisManyMilliseconds(long millis) {
        Throttle throttle = new Throttle();
        throttle.pace(OperationPace.CLASSROOM, 0);
        long now = 0;
        int moved = 0;

        while (now < 10 * SECOND) {
            moved += throttle.takeSlots(SlotSet.ALL, now).size();
            now += millis * SECOND / 1_000;
            now += Math.max(0, throttle.slotWaitNanos(now));
        }

        assertThat(moved).isBetween(1_700, 1_850);
    }
}
