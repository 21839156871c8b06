package org.clusterarium.simulator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.workload.ProbeOptions;
import org.clusterarium.simulator.workload.ProbeWorkload;
import org.junit.jupiter.api.Test;

/** How many acknowledged writes a cut will cost is said before, and counted afterwards on real sockets. */
class SplitBrainForecastTest {
    private static final LabOptions SHAPE = new LabOptions(3, 3, 1, 0, 1_500);
    private static final int WRITES_PER_SECOND = ProbeOptions.DEFAULT.writesPerSecond();

    private static double foretold() {
        Scenario scenario = Scenario.of(SHAPE, 1).withWrites(WRITES_PER_SECOND);
        try (Forecaster forecaster =
                new Forecaster(scenario, new InjectedFault(List.of(), List.of("host01")), 12, news -> {})) {
            Forecast forecast = forecaster.await();
            assertThat(forecast.notRecovered()).isZero();
            return forecast.lostWrites();
        }
    }

    private static boolean isPromoted(EmbeddedLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream().anyMatch(TraceEvent.Promoted.class::isInstance);
    }

    /** What a client counts who writes to all slots while one host of three is cut off until the others have replaced it. */
    private static long counted() throws Exception {
        try (EmbeddedLab lab = EmbeddedLab.start(SHAPE);
                ProbeWorkload client = ProbeWorkload.start(lab.seeds(), ProbeOptions.DEFAULT, lab::nowMicros)) {
            awaitThat(() -> client.report().acknowledged() > WRITES_PER_SECOND);
            lab.inject(new Fault.Partition(List.of("host01")))
                    .toCompletableFuture()
                    .join();
            awaitThat(() -> isPromoted(lab));
            long acknowledged = client.report().acknowledged();
            awaitThat(() -> client.report().acknowledged() > acknowledged + WRITES_PER_SECOND);
            lab.inject(new Fault.HealPartition()).toCompletableFuture().join();
            ProbeReport[] checked = new ProbeReport[1];
            awaitThat(() -> {
                try {
                    checked[0] = client.verify().toCompletableFuture().get(20, TimeUnit.SECONDS);
                    return client.report().outages().stream()
                            .allMatch(outage -> outage.toMicros().isPresent());
                } catch (Exception notYet) {
                    return false;
                }
            });
            return checked[0].lost().orElseThrow();
        }
    }

    private static void awaitThat(java.util.function.BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    @Test
    void theCostOfACutIsKnownBefore() throws Exception {
        double foretold = foretold();
        assertThat(foretold).isGreaterThan(100);
        assertThat((double) counted()).isBetween(foretold / 2, foretold * 2);
    }
}
