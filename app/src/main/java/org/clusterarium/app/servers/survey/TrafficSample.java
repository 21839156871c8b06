package org.clusterarium.app.servers.survey;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.clusterarium.model.watch.GrowthRate;

/** Looks twice at what servers have summed up since their start, and tells what was added in between. Blocks meanwhile. */
final class TrafficSample {
    /** Long enough for many requests, short enough to wait for. */
    static final long NANOS = TimeUnit.SECONDS.toNanos(3);

    static final TrafficSample LIVE = new TrafficSample(System::nanoTime, LockSupport::parkNanos);

    private final LongSupplier nowNanos;
    private final LongConsumer sleep;

    /**
     * @param nowNanos a clock that never goes back
     * @param sleep waits for so many nanoseconds, or less
     */
    TrafficSample(LongSupplier nowNanos, LongConsumer sleep) {
        this.nowNanos = nowNanos;
        this.sleep = sleep;
    }

    /**
     * Bytes per second by slot.
     *
     * @param look tells the sums by slot, of all slots
     * @return empty if a look told nothing, or a sum was counted anew meanwhile
     */
    Optional<Map<Integer, Long>> take(Supplier<Optional<Map<Integer, Long>>> look) {
        Optional<Map<Integer, Long>> before = look.get();
        if (before.isEmpty()) {
            return Optional.empty();
        }
        long began = nowNanos.getAsLong();
        for (long left = NANOS; left > 0; left = NANOS - (nowNanos.getAsLong() - began)) {
            sleep.accept(left);
        }
        Map<Integer, Long> after = look.get().orElse(Map.of());
        long micros = TimeUnit.NANOSECONDS.toMicros(nowNanos.getAsLong() - began);
        Map<Integer, Long> rates = new TreeMap<>();
        before.get()
                .forEach((slot, sum) -> GrowthRate.perSecond(sum, after.getOrDefault(slot, -1L), micros)
                        .ifPresent(rate -> rates.put(slot, rate)));
        return rates.size() == before.get().size() ? Optional.of(rates) : Optional.empty();
    }
}
