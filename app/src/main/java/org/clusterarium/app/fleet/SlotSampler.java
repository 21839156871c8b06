package org.clusterarium.app.fleet;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.SlotSample;
import org.slf4j.LoggerFactory;

/** Counts the keys in the slots of one cluster once an hour, for the heat map. Not thread-safe. */
final class SlotSampler {
    /** A user who connects for a short look does not cause a count. */
    static final long FIRST_AFTER_MICROS = 2 * Period.MINUTE;

    private final Supplier<SlotSample> count;
    private final Executor counter;
    private CompletableFuture<Optional<SlotSample>> counted = CompletableFuture.completedFuture(Optional.empty());
    private long dueMicros;

    /** Keeps a sample. */
    interface Sink {
        void put(SlotSample sample) throws IOException;
    }

    /**
     * @param count blocks
     * @param counter runs the counts of all clusters, one after the other
     */
    SlotSampler(Supplier<SlotSample> count, Executor counter) {
        this.count = count;
        this.counter = counter;
    }

    /**
     * Hands a finished count over, and begins the next one if it is due. Never waits for servers.
     *
     * @param mayCount false while there are no slots, or while the servers have other trouble
     * @throws IOException of the sink; the sample then waits for the next call
     */
    void step(long nowMicros, boolean mayCount, Sink sink) throws IOException {
        if (!counted.isDone()) {
            return;
        }
        Optional<SlotSample> sample =
                counted.join().filter(known -> known.keys().stream().anyMatch(keys -> keys != SlotSample.UNKNOWN));
        if (sample.isPresent()) {
            sink.put(sample.get());
            counted = CompletableFuture.completedFuture(Optional.empty());
        }
        if (dueMicros == 0) {
            dueMicros = nowMicros + FIRST_AFTER_MICROS;
        } else if (mayCount && nowMicros >= dueMicros) {
            dueMicros = (nowMicros / Period.HOUR + 1) * Period.HOUR;
            counted = CompletableFuture.supplyAsync(() -> Optional.of(count.get()), counter)
                    .exceptionally(failure -> {
                        LoggerFactory.getLogger(SlotSampler.class).warn("Slots could not be counted", failure);
                        return Optional.empty();
                    });
        }
    }
}
