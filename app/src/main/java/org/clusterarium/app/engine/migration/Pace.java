package org.clusterarium.app.engine.migration;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.operation.Throttle;
import org.clusterarium.model.operation.OperationPace;

/** The limit of keys per second for copying and comparing. Any thread may use it. */
final class Pace {
    private final Throttle throttle = new Throttle();

    /** @param keysPerSecond 0 for no limit */
    synchronized void limit(long keysPerSecond) {
        throttle.pace(new OperationPace(keysPerSecond), System.nanoTime());
    }

    synchronized long limit() {
        return throttle.pace().keysPerSecond();
    }

    /** How many keys may be handled now; 0 if the caller must wait. */
    synchronized int allowed() {
        return throttle.waitNanos(System.nanoTime()) > 0 ? 0 : throttle.maxKeys();
    }

    synchronized void used(int keys) {
        throttle.sent(keys, System.nanoTime());
    }

    /** Returns the time of a monotonic clock in milliseconds. */
    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    static void sleep(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Waits until the condition holds, or the timeout has passed. */
    static boolean await(long timeoutMillis, BooleanSupplier condition) {
        for (long deadline = millis() + timeoutMillis; !condition.getAsBoolean(); sleep(1)) {
            if (millis() >= deadline) {
                return false;
            }
        }
        return true;
    }
}
