package org.clusterarium.views.slotmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleGauge;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Token;
import org.junit.jupiter.api.Test;

class HeatViewModelTest {
    private static final long NOW = SampleDeployment.START + 6_000_000;

    private final SampleGauge gauge = new SampleGauge().holding(Measure.KEYS, NOW, slot -> 60 + slot % 10);
    private final SampleDeployment deployment = new SampleDeployment(NOW).measured(gauge);
    private final MomentViewModel moment = new MomentViewModel();
    private final HeatViewModel heat = new HeatViewModel(moment);

    HeatViewModelTest() {
        moment.deployment().set(Optional.of(deployment));
        pulse();
    }

    private void pulse() {
        moment.pulse(16_000);
        heat.pulse();
    }

    @Test
    void serversAreAskedOnlyWhileTheMapShowsWhatSlotsHold() {
        assertThat(gauge.looks()).isEmpty();

        heat.measure().set(Measure.KEYS);
        pulse();
        pulse();
        assertThat(gauge.looks()).as("not with every frame").containsExactly(Measure.KEYS);
        assertThat(heat.heat().get()).isPresent();

        heat.paused().set(true);
        deployment.setNow(NOW + 10 * HeatViewModel.REFRESH_MICROS);
        pulse();
        assertThat(gauge.looks()).hasSize(1);
        assertThat(heat.heat().get()).as("figures stay").isPresent();

        heat.measure().set(Measure.SLOTS);
        pulse();
        assertThat(gauge.looks()).hasSize(1);
        assertThat(heat.heat().get()).isEmpty();
    }

    @Test
    void theLargestSlotsAreNamed() {
        gauge.holding(Measure.BYTES, NOW, slot -> slot == 1_855 ? 23_305_856 : slot < 100 ? slot : 0);
        heat.measure().set(Measure.BYTES);
        pulse();
        assertThat(heat.heat().get().orElseThrow().largest(3)).containsExactly(1_855, 99, 98);
        assertThat(heat.heat().get().orElseThrow().largest(200))
                .as("none that is empty")
                .hasSize(100);
    }

    @Test
    void thePastHasNoFiguresAndSaysSo() {
        heat.measure().set(Measure.KEYS);
        pulse();

        moment.seek(SampleDeployment.START);
        heat.pulse();
        assertThat(heat.heat().get()).isEmpty();
        assertThat(heat.obstacle()).contains(HeatViewModel.Obstacle.LIVE_ONLY);

        moment.goLive();
        heat.pulse();
        assertThat(heat.heat().get()).isPresent();
        assertThat(heat.obstacle()).isEmpty();
    }

    @Test
    void aMasterWithFarMoreThanItsShareIsNamedOnceAllSlotsAreMeasured() {
        assertThat(shown(slot -> slot < 5_461 ? 500 : 50).skew())
                .hasValueSatisfying(share -> assertThat(share.master()).isEqualTo(SampleDeployment.HOST01_6381));
        assertThat(shown(slot -> slot < 5_461 ? 70 : 50).skew()).isEmpty();
        assertThat(shown(slot -> slot < 5_461 ? 500 : -1).skew()).isEmpty();
        assertThat(shown(slot -> 0).skew()).isEmpty();
    }

    @Test
    void boundsAreRoundAndEverySlotHasALevel() {
        HeatScale alike = shown(slot -> 35 + slot % 61).scale();
        assertThat(alike.bounds()).containsExactly(20L, 40L, 60L, 80L, 100L, 120L);
        assertThat(alike.level(0)).isZero();
        assertThat(alike.level(20)).isEqualTo(1);
        assertThat(alike.level(21)).isEqualTo(2);

        HeatScale unlike = shown(slot -> slot == 7 ? 90_000 : 61).scale();
        assertThat(unlike.bounds())
                .hasSize(Token.HEAT_COLOURS)
                .endsWith(100_000L)
                .isSorted();
        assertThat(unlike.level(90_000)).isEqualTo(Token.HEAT_COLOURS);
        assertThat(unlike.level(61)).isLessThanOrEqualTo(2);
        assertThat(shown(slot -> 1).scale().level(1)).isEqualTo(1);
        assertThat(shown(slot -> 0).scale()).isEqualTo(HeatScale.EMPTY);
        assertThat(shown(slot -> slot).scale().level(HashSlot.COUNT - 1)).isPositive();
    }

    private SlotHeat shown(IntToLongFunction amounts) {
        gauge.holding(Measure.KEYS, NOW, amounts);
        heat.measure().set(Measure.SLOTS);
        heat.measure().set(Measure.KEYS);
        pulse();
        return heat.heat().get().orElseThrow();
    }
}
