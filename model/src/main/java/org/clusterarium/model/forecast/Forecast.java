package org.clusterarium.model.forecast;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Statistics over many simulated runs of the same fault.
 *
 * @param wanted planned number of runs; there are fewer while the forecast is being computed
 * @param writesPerSecond of the real cluster
 * @param writeFactor real writes for each simulated one
 * @param runs in the order of their seeds
 */
public record Forecast(int wanted, int writesPerSecond, double writeFactor, List<ForecastRun> runs) {
    public Forecast {
        runs = List.copyOf(runs);
    }

    public boolean isComplete() {
        return runs.size() >= wanted;
    }

    /** The distribution of the longest write outage of each run, in microseconds. */
    public Spread outage() {
        return Spread.of(outages());
    }

    private LongStream outages() {
        return runs.stream().mapToLong(ForecastRun::longestMicros);
    }

    /** Number of runs that ended with some slots still refusing writes. */
    public int notRecovered() {
        return (int) runs.stream().filter(run -> !run.isRecovered()).count();
    }

    /** How long each interrupted shard took no writes, in microseconds, by the address of its master before the fault. */
    public Map<String, Spread> shards() {
        Map<String, LongStream.Builder> values = new TreeMap<>();
        for (ForecastRun run : runs) {
            run.outages()
                    .forEach(outage -> values.computeIfAbsent(
                                    outage.master().hostAndPort(), unseen -> LongStream.builder())
                            .add(outage.micros()));
        }
        Map<String, Spread> spreads = new TreeMap<>();
        values.forEach((master, micros) -> spreads.put(master, Spread.of(micros.build())));
        return spreads;
    }

    /** Acknowledged writes that are lost on average, at the rate of writes of the real cluster. */
    public double lostWrites() {
        return writeFactor
                * runs.stream()
                        .filter(run -> run.lostWrites().isPresent())
                        .mapToLong(run -> run.lostWrites().getAsLong())
                        .average()
                        .orElse(0);
    }

    /** Microseconds from the fault until the nodes agreed that a master has failed. */
    public Spread agreed() {
        return Spread.of(runs.stream().flatMapToLong(run -> run.agreedMicros().stream()));
    }

    /** Microseconds from the fault until the last replica was promoted. */
    public Spread promoted() {
        return Spread.of(runs.stream().flatMapToLong(run -> run.promotedMicros().stream()));
    }

    /**
     * Returns a histogram of the runs by outage duration.
     *
     * @param bars maximum number of bars
     */
    public Histogram histogram(int bars) {
        return Histogram.of(outages().toArray(), bars);
    }

    /** Returns the seed of the first run whose outage falls into the given bar; -1 if there is none. */
    public long seedIn(Histogram histogram, int bar) {
        return runs.stream()
                .filter(run -> run.longestMicros() / histogram.barWidthMicros() == bar)
                .mapToLong(ForecastRun::seed)
                .findFirst()
                .orElse(-1);
    }
}
