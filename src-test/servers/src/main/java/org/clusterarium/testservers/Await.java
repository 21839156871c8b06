package org.clusterarium.testservers;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a condition, and fails the test after a timeout. A timeout in seconds is what a quiet machine needs. It is tripled for busy machines;
 * {@code -Dpatience=1} turns that off.
 */
public final class Await {
    private static final int PATIENCE = Integer.getInteger("patience", 3);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(10);
    private static final Duration SLOW_INTERVAL = Duration.ofMillis(50);
    private static final Duration QUICK_INTERVAL = Duration.ofMillis(1);

    private Await() {}

    /** Waits up to a minute. */
    public static void until(String what, BooleanSupplier condition) {
        until(() -> what, condition);
    }

    /** Waits up to a minute. The description is built on failure, so it can include the last state. */
    public static void until(Supplier<String> what, BooleanSupplier condition) {
        until(what, DEFAULT_TIMEOUT, condition);
    }

    /** Waits up to exactly this timeout, also on a busy machine. */
    public static void until(Supplier<String> what, Duration timeout, BooleanSupplier condition) {
        poll(what, timeout, DEFAULT_INTERVAL, condition);
    }

    /** Checks every 50 ms, first after 50 ms. Also fails on an uncaught exception in another thread. */
    public static void until(String what, int seconds, BooleanSupplier condition) {
        until(what, seconds, condition, () -> "");
    }

    /** Waits for a condition as {@link #until(String, int, BooleanSupplier)} does, and adds the evidence to the failure message. */
    public static void until(String what, int seconds, BooleanSupplier condition, Supplier<String> evidence) {
        LockSupport.parkNanos(SLOW_INTERVAL.toNanos());
        pollWatchingThreads(() -> what + "\n" + evidence.get(), seconds, SLOW_INTERVAL, condition);
    }

    /** Checks every millisecond, for a state that lasts only a moment. Also fails on an uncaught exception in another thread. */
    public static void quickly(String what, int seconds, BooleanSupplier condition) {
        pollWatchingThreads(() -> what, seconds, QUICK_INTERVAL, condition);
    }

    private static void pollWatchingThreads(
            Supplier<String> what, int seconds, Duration interval, BooleanSupplier condition) {
        AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();
        Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> uncaught.compareAndSet(null, failure));
        try {
            Duration timeout = Duration.ofSeconds((long) PATIENCE * seconds);
            poll(what, timeout, interval, () -> uncaught.get() != null || condition.getAsBoolean());
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(previous);
        }
        Throwable failure = uncaught.get();
        if (failure != null) {
            throw new AssertionError("another thread failed while waiting until " + what.get(), failure);
        }
    }

    private static void poll(Supplier<String> what, Duration timeout, Duration interval, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new AssertionError("waited " + timeout.toSeconds() + " s until " + what.get());
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }
}
