package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.test.server.CliNode.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers replace a dead master within the times that were forecast. {@link ForecastBenchmark} compares the distributions. */
class ForecastTruthBenchmark {
    private static final int DEATHS = 3;
    private static final int TIMEOUT_MILLIS = 1_000;
    /** The test machine has other things to do. */
    private static final double TIMEOUT = 1.5;

    @TempDir
    private Path folder;

    @Test
    void realFailoversTakeAsLongAsWasForecast() {
        Map<Kind, CompletableFuture<List<Long>>> measured = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.REDIS_SERVER, Kind.VALKEY_9)) {
            // skips the test here if the servers are missing
            kind.command();
            measured.put(kind, CompletableFuture.supplyAsync(() -> outages(kind)));
        }
        measured.forEach((kind, outages) -> {
            Forecast forecast = ForecastBenchmark.forecast(kind, 6, TIMEOUT_MILLIS, 100);
            long shortest = forecast.runs().stream()
                    .mapToLong(ForecastRun::longestMicros)
                    .min()
                    .orElseThrow();
            assertThat(outages.join())
                    .as(kind + ", forecast: " + forecast.outage())
                    .hasSize(DEATHS)
                    .allMatch(micros -> micros > 0.8 * shortest)
                    .allMatch(micros -> micros < TIMEOUT * forecast.outage().worst());
        });
    }

    private List<Long> outages(Kind kind) {
        List<Long> outages = new ArrayList<>();
        try (MeasuredFailovers cluster = new MeasuredFailovers(kind, 6, TIMEOUT_MILLIS, folder.resolve(kind.name()))) {
            for (int death = 0; death < DEATHS; death++) {
                outages.add(cluster.next().outageMicros());
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return outages;
    }
}
