package org.clusterarium.views.slotmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleGauge;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class SlotMapRenderTest {
    @Test
    void healthyDownAndMarkedSlotsAreDrawnInBothThemesAndLanguages() {
        long healthy = SampleDeployment.START + 6_000_000;
        render(
                "slots-key",
                healthy,
                Theme.DARK,
                Locale.ENGLISH,
                map -> map.key().set("user:1000"));
        render("slots-down", SampleDeployment.FAIL, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, map -> {});
        render(
                "slots-chosen",
                healthy,
                Theme.DARK,
                Locale.ENGLISH,
                map -> map.selection().node().set(Optional.of(SampleDeployment.HOST03_6381)));
    }

    @Test
    void onlySlotsThatAreMissingAreCounted() {
        MomentViewModel moment = new MomentViewModel();
        SlotMapView view = FxStage.onFx(
                () -> new SlotMapView(new SlotMapViewModel(moment, new SelectionViewModel()), Locale.ENGLISH));
        Stage stage = FxStage.show(view, Theme.DARK, 852, 196);
        FxStage.settle(stage, view::renderFrame);
        assertThat(coverage(view)).as("no node is known yet").isFalse();
        FxStage.onFx(() -> moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START))));
        FxStage.settle(stage, view::renderFrame);
        assertThat(coverage(view)).as("all slots are served").isFalse();
        FxStage.onFx(() -> moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.FAIL))));
        FxStage.settle(stage, view::renderFrame);
        assertThat(coverage(view)).as("a master is down").isTrue();
        FxStage.onFx(stage::close);
    }

    /** As in a window of 1280 by 720 pixels. */
    @Test
    void inALowPlaceThePanelKeepsItsLowerEdge() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        SlotMapView view = FxStage.onFx(
                () -> new SlotMapView(new SlotMapViewModel(moment, new SelectionViewModel()), Locale.ENGLISH));
        Stage stage = FxStage.show(view, Theme.DARK, 680, 104);
        FxStage.settle(stage, view::renderFrame);
        double edge =
                FxStage.onFx(() -> view.lookup(".panel").getBoundsInParent().getMaxY());
        assertThat(edge).isLessThanOrEqualTo(104);
        FxStage.onFx(stage::close);
    }

    private static boolean coverage(SlotMapView view) {
        return FxStage.onFx(() -> view.lookupAll(".pill").stream()
                .filter(Labeled.class::isInstance)
                .anyMatch(pill -> pill.isVisible() && ((Labeled) pill).getText().contains("served")));
    }

    @Test
    void theContentsOfSlotsAreDrawnInBothThemesAndLanguages() {
        long now = SampleDeployment.START + 6_000_000;
        SplittableRandom random = new SplittableRandom(7);
        long[] keys = random.longs(HashSlot.COUNT, 40, 90).toArray();
        SampleGauge alike = new SampleGauge().holding(Measure.KEYS, now - 3_000_000, slot -> keys[slot]);
        SampleGauge skewed = new SampleGauge()
                .holding(
                        Measure.BYTES,
                        now - 12_000_000,
                        slot -> slot < 5_461 ? keys[slot] * 40_000 : slot % 97 == 0 ? 0 : keys[slot] * 900);
        SampleGauge begun =
                new SampleGauge().holding(Measure.KEYS, now, slot -> slot % 5_461 < 1_500 ? keys[slot] : -1);
        SampleGauge none = new SampleGauge().missing(Measure.TRAFFIC, SlotReadings.Gap.NOT_OFFERED);
        heat("slots-heat-keys", alike, Theme.DARK, Locale.ENGLISH, Measure.KEYS, 852);
        heat("slots-heat-keys-light", alike, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, Measure.KEYS, 852);
        heat("slots-heat-skew", skewed, Theme.DARK, Locale.SIMPLIFIED_CHINESE, Measure.BYTES, 852);
        heat("slots-heat-skew-light", skewed, Theme.LIGHT, Locale.ENGLISH, Measure.BYTES, 852);
        heat("slots-heat-begun", begun, Theme.DARK, Locale.ENGLISH, Measure.KEYS, 560);
        heat("slots-heat-traffic", none, Theme.LIGHT, Locale.ENGLISH, Measure.TRAFFIC, 852);
    }

    private static void heat(
            String name, SampleGauge gauge, Theme theme, Locale locale, Measure measure, double width) {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START + 6_000_000).measured(gauge)));
        moment.pulse(0);
        SlotMapViewModel map = new SlotMapViewModel(moment, new SelectionViewModel());
        SlotMapView view = FxStage.onFx(() -> new SlotMapView(map, locale));
        Stage stage = FxStage.show(view, theme, width, 236);
        FxStage.onFx(() -> {
            map.heat().measure().set(measure);
            map.selection().slot().set(2_000);
        });
        FxStage.settle(stage, view::renderFrame);
        FxStage.picture(stage, name);
        FxStage.onFx(stage::close);
    }

    private static void render(String name, long at, Theme theme, Locale locale, Consumer<SlotMapViewModel> act) {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(at)));
        moment.seek(at);
        SlotMapViewModel map = new SlotMapViewModel(moment, new SelectionViewModel());
        SlotMapView view = FxStage.onFx(() -> new SlotMapView(map, locale));
        Stage stage = FxStage.show(view, theme, 852, 196);
        FxStage.onFx(() -> {
            act.accept(map);
        });
        FxStage.settle(stage, view::renderFrame);
        FxStage.picture(stage, name);
        FxStage.onFx(stage::close);
    }
}
