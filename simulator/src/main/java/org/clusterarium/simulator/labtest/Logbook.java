package org.clusterarium.simulator.labtest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.clusterarium.simulator.survival.Sighting;

/** The clock of a test, and the log of its observations in time order. Safe from any thread. */
final class Logbook {
    private static final long POLL_MILLIS = 50;

    private final long startNanos = System.nanoTime();
    private final List<Sighting> seen = new ArrayList<>();

    /** Milliseconds since the lab began. */
    long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    /**
     * Appends an observation.
     *
     * @param sighting creates it from the current time
     */
    synchronized void add(LongFunction<Sighting> sighting) {
        seen.add(sighting.apply(now()));
    }

    synchronized List<Sighting> since(long millis) {
        int from = seen.size();
        while (from > 0 && seen.get(from - 1).atMillis() >= millis) {
            from--;
        }
        return List.copyOf(seen.subList(from, seen.size()));
    }

    synchronized void forget(List<? extends Sighting> judged) {
        Set<Sighting> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        gone.addAll(judged);
        seen.removeIf(gone::contains);
    }

    /** Returns false if the condition does not hold in time. */
    boolean await(Duration timeout, BooleanSupplier condition) {
        long deadline = now() + timeout.toMillis();
        while (!condition.getAsBoolean()) {
            if (now() >= deadline) {
                return false;
            }
            pause(POLL_MILLIS);
        }
        return true;
    }

    static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabTestException("The test was interrupted.", e);
        }
    }
}
