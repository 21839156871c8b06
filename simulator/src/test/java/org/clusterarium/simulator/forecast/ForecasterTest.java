package org.clusterarium.simulator.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

class ForecasterTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions SIX = new LabOptions(3, 3, 1, 7000, 2_000);
    private static final Scenario TWIN = Scenario.of(
            Twin.of(
                    VirtualLab.form(new VirtualLab.Options("six", SIX, 1)).latest(),
                    Map.of("cluster-node-timeout", "2000")),
            1);

    @Test
    void aHostThatDiesCostsAboutTheTimeoutAndTheElection() {
        AtomicInteger news = new AtomicInteger();
        try (Forecaster forecaster = new Forecaster(
                TWIN, new InjectedFault(List.of("host02"), List.of()), 12, told -> news.incrementAndGet())) {
            Forecast forecast = forecaster.await();
            assertThat(news).hasValue(12);
            assertThat(forecast.isComplete()).isTrue();
            assertThat(forecast.notRecovered()).isZero();
            assertThat(forecast.outage().median()).isBetween(2 * SECOND, 5 * SECOND);
            assertThat(forecast.agreed().median()).isBetween(SECOND, 3 * SECOND);
            assertThat(forecast.promoted().median())
                    .isGreaterThan(forecast.agreed().median());
            assertThat(forecast.histogram(10).bars()).hasSizeBetween(1, 11);
            // the same question has the same answer
            ForecastRun first = forecast.runs().getFirst();
            assertThat(Trial.play(TWIN.withWrites(150).withSeed(1), new InjectedFault(List.of("host02"), List.of())))
                    .isEqualTo(first);
        }
    }

    @Test
    void aRunCanBeWatched() {
        InjectedFault blow = new InjectedFault(List.of("host02"), List.of());
        ForecastRun run = Trial.play(TWIN.withWrites(150).withSeed(5), blow);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("run 5", Forecaster.scenarioOf(TWIN, blow, 5)));
        lab.runFor(12 * SECOND);
        long blowMicros = at(lab, TraceEvent.FaultInjected.class);
        assertThat(at(lab, TraceEvent.Promoted.class) - blowMicros)
                .isEqualTo(run.promotedMicros().orElseThrow());
    }

    private static long at(VirtualLab lab, Class<? extends TraceEvent> kind) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(kind::isInstance)
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void withoutAMajorityNothingRecovers() {
        InjectedFault two = new InjectedFault(List.of("host01", "host02"), List.of());
        ForecastRun run = Trial.play(TWIN.withSeed(1), two);
        assertThat(run.isRecovered()).isFalse();
        assertThat(run.promotedMicros()).isEmpty();
        assertThat(run.longestMicros()).isGreaterThan(10 * SECOND);
    }

    @Test
    void aMasterThatIsCutOffIsReplacedToo() {
        ForecastRun run = Trial.play(TWIN.withSeed(2), new InjectedFault(List.of(), List.of("host03")));
        assertThat(run.isRecovered()).isTrue();
        assertThat(run.longestMicros()).isBetween(SECOND / 2, 4 * SECOND);
        assertThat(run.lostWrites().orElseThrow())
                .as("what it acknowledged alone")
                .isPositive();
    }

    @Test
    void anUnknownTargetIsNamed() {
        assertThatThrownBy(() -> new InjectedFault(List.of(), List.of())).hasMessageContaining("Say which");
        try (Forecaster forecaster =
                new Forecaster(TWIN, new InjectedFault(List.of("host09"), List.of()), 2, told -> {})) {
            assertThatThrownBy(forecaster::await)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("host09")
                    .hasMessageContaining("host01");
        }
    }
}
