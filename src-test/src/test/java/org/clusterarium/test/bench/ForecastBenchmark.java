package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.test.bench.MeasuredFailovers.Failover;
import org.clusterarium.test.server.CliNode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a forecast says beside what real servers do: the same death, at three node timeouts, many times. */
class ForecastBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.failovers", 20);
    private static final int NODES = Integer.getInteger("bench.nodes", 6);
    private static final int RUNS = 400;
    private static final int[] TIMEOUTS_MILLIS = {1_000, 2_000, 5_000};

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "VALKEY_9"})
    void simulatedBesideMeasured(CliNode.Kind kind) throws IOException {
        Map<Integer, CompletableFuture<List<Failover>>> measured = new LinkedHashMap<>();
        // they wait most of the time
        for (int timeout : TIMEOUTS_MILLIS) {
            measured.put(timeout, CompletableFuture.supplyAsync(() -> measure(kind, timeout)));
        }
        BenchReport report = new BenchReport("forecast-" + kind.name().toLowerCase(Locale.ROOT) + "-" + NODES);
        report.put("rounds", ROUNDS);
        for (int timeout : TIMEOUTS_MILLIS) {
            List<Failover> real = measured.get(timeout).join();
            Spread agreed = Spread.of(real.stream().mapToLong(Failover::agreedMicros));
            Spread outage = Spread.of(real.stream().mapToLong(Failover::outageMicros));
            Forecast forecast = forecast(kind, NODES, timeout, RUNS);
            put(report, timeout + " ms, agreed", agreed, forecast.agreed());
            put(report, timeout + " ms, writes again", outage, forecast.outage());
            report.put(
                    timeout + " ms, measured",
                    LongStream.of(real.stream()
                                    .mapToLong(Failover::outageMicros)
                                    .sorted()
                                    .toArray())
                            .map(micros -> micros / 1_000)
                            .toArray());
        }
        report.write();
    }

    private static void put(BenchReport report, String what, Spread measured, Spread simulated) {
        report.put(what + ", measured median and 95 %, ms", List.of(measured.median() / 1_000, measured.p95() / 1_000));
        report.put(
                what + ", simulated median and 95 %, ms", List.of(simulated.median() / 1_000, simulated.p95() / 1_000));
        report.put(what + ", simulated / measured median", (double) simulated.median() / measured.median());
        report.put(what + ", simulated / measured 95 %", (double) simulated.p95() / measured.p95());
    }

    private List<Failover> measure(CliNode.Kind kind, int timeoutMillis) {
        List<Failover> failovers = new ArrayList<>();
        try (MeasuredFailovers cluster =
                new MeasuredFailovers(kind, NODES, timeoutMillis, folder.resolve("timeout-" + timeoutMillis))) {
            for (int round = 0; round < ROUNDS; round++) {
                failovers.add(cluster.next());
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return failovers;
    }

    /** The death of a master of a cluster of such servers, with a replica for each master. */
    static Forecast forecast(CliNode.Kind kind, int nodes, int timeoutMillis, int runs) {
        String label = kind == CliNode.Kind.VALKEY_9 ? "valkey-9.1" : "redis-7.0";
        LabOptions shape = new LabOptions(3, nodes / 2, 1, 7_000, timeoutMillis, label);
        InjectedFault blow = new InjectedFault(List.of("127.0.0.12:7000"), List.of());
        try (Forecaster forecaster = new Forecaster(Scenario.of(shape, 1), blow, runs, news -> {})) {
            return forecaster.await();
        }
    }
}
