package org.clusterarium.simulator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.watch.Variant;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Test;

/** The question "if this host dies now" for masters that Sentinels watch. */
class ReplicationForecastTest {
    private static final long SECOND = 1_000_000;
    private static final DeploymentSnapshot SHOWN = VirtualLab.form(
                    new VirtualLab.Options("one", new LabOptions(3, 1, 2, 6_379, 2_000, "redis-7.0", 3), 1))
            .latest();
    private static final Scenario TWIN =
            Scenario.of(new Scenario.ReplicationCopy(ReplicationTwin.of(SHOWN, Map.of())), 1);
    private static final InjectedFault MASTER = new InjectedFault(List.of("host01"), List.of());

    @Test
    void aMasterThatDiesIsReplacedAfterItsTimeout() {
        try (Forecaster forecaster = new Forecaster(TWIN, MASTER, 8, news -> {})) {
            Forecast forecast = forecaster.await();
            assertThat(forecast.notRecovered()).isZero();
            assertThat(forecast.outage().median()).isBetween(2 * SECOND, 6 * SECOND);
            assertThat(forecast.agreed().median()).isBetween(SECOND, 4 * SECOND);
            assertThat(forecast.promoted().median())
                    .isGreaterThan(forecast.agreed().median());
            assertThat(Trial.play(TWIN.withWrites(50).withSeed(1), MASTER))
                    .as("the same question has the same answer")
                    .isEqualTo(forecast.runs().getFirst());
        }
        Scenario quick = TWIN.with(TWIN.stage().changed(Variant.SAME.withTimeout(500)));
        assertThat(Trial.play(quick.withWrites(50), MASTER).longestMicros()).isLessThan(3 * SECOND);
    }

    @Test
    void oneServerCanDieAloneAndTheLastSentinelPromotesNoReplica() {
        String master = "127.0.0.11:6379";
        assertThat(Trial.play(TWIN.withWrites(50), new InjectedFault(List.of(master), List.of()))
                        .longestMicros())
                .isGreaterThan(2 * SECOND);
        ForecastRun two = Trial.play(TWIN.withWrites(50), new InjectedFault(List.of("host01", "host02"), List.of()));
        assertThat(two.isRecovered()).isFalse();
        assertThat(two.promotedMicros()).isEmpty();
    }
}
