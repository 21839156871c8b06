package org.clusterarium.test.server;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/**
 * Waiting on conditions: the only way in which tests wait. Seconds are what a quiet machine may need; a busy one is given more, unless
 * {@code -Dpatience=1} says that somebody waits for the failure.
 */
public final class Await {
    private static final int FOR_A_BUSY_MACHINE = Integer.getInteger("patience", 3);

    private Await() {}

    public static void until(String what, int seconds, BooleanSupplier condition) {
        until(what, seconds, condition, () -> "");
    }

    /** For what happens soon and is over soon: looks all the time. */
    public static void quickly(String what, int seconds, BooleanSupplier condition) {
        Awaitility.await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(timeout(seconds))
                .until(condition::getAsBoolean);
    }

    /** Waits; when it takes too long, the failure carries the evidence. */
    public static void until(String what, int seconds, BooleanSupplier condition, Supplier<String> evidence) {
        try {
            Awaitility.await(what)
                    .pollInterval(Duration.ofMillis(50))
                    .atMost(timeout(seconds))
                    .until(condition::getAsBoolean);
        } catch (org.awaitility.core.ConditionTimeoutException e) {
            throw new AssertionError(
                    "not within " + timeout(seconds).toSeconds() + " s: " + what + "\n" + evidence.get(), e);
        }
    }

    private static Duration timeout(int seconds) {
        return Duration.ofSeconds((long) FOR_A_BUSY_MACHINE * seconds);
    }
}
