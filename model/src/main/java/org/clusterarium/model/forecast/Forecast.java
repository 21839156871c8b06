package org.clusterarium.model.forecast;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * What many simulated runs of the same blow had in common, and how they differed.
 *
 * @param wanted number of runs that there shall be; fewer are there while it is being made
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

    /** How long the shard that was worst off took no writes, in microseconds. */
    public Spread outage() {
        return Spread.of(outages());
    }

    private LongStream outages() {
        return runs.stream().mapToLong(ForecastRun::longestMicros);
    }

    /** Runs after which some slots still took no writes. */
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

    /** When it was agreed that a master has failed. */
    public Spread agreed() {
        return Spread.of(runs.stream().flatMapToLong(run -> run.agreedMicros().stream()));
    }

    /** When the last replica was promoted. */
    public Spread promoted() {
        return Spread.of(runs.stream().flatMapToLong(run -> run.promotedMicros().stream()));
    }

    /**
     * Runs by the length of their outage.
     *
     * @param bars how many there shall be at most
     */
    public Histogram histogram(int bars) {
        return Histogram.of(outages().toArray(), bars);
    }

    /** The first run whose outage lies in a bar of the histogram; -1 if none does. */
    public long seedIn(Histogram histogram, int bar) {
        return runs.stream()
                .filter(run -> run.longestMicros() / histogram.stretchMicros() == bar)
                .mapToLong(ForecastRun::seed)
                .findFirst()
                .orElse(-1);
    }
}
