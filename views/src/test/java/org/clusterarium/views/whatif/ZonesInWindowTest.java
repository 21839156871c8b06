package org.clusterarium.views.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.observe.HostGrouping;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.chaos.ChaosView;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class ZonesInWindowTest {
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.START);
    private final MomentViewModel moment = new MomentViewModel();

    private void showZones(String first, String second, String third) {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(HostGrouping.apply(
                sample.timeline().snapshotAt(SampleDeployment.START),
                new FailureDomains(Map.of(), Map.of("host01", first, "host02", second, "host03", third))));
        sample.setTimeline(timeline);
        moment.deployment().set(Optional.of(sample));
    }

    @Test
    void whatIfLetsAZoneFail() {
        showZones("zone-a", "zone-b", "zone-c");
        Messages texts = Messages.of(WhatIfView.class, "WhatIf", Locale.ENGLISH);
        WhatIfViewModel model = new WhatIfViewModel(moment, texts, Runnable::run);
        ForecastViewModel durations = new ForecastViewModel(
                moment,
                new SimpleObjectProperty<>(Optional.empty()),
                model::lost,
                Optional::empty,
                model.timeoutMillis(),
                Messages.of(WhatIfView.class, "Forecast", Locale.ENGLISH),
                Runnable::run);
        model.showsHostDamage().set(true);
        WhatIfView view = FxStage.onFx(() -> new WhatIfView(model, durations, texts));
        Stage stage = FxStage.show(view, Theme.DARK, 310, 720);
        FxStage.settle(stage, () -> view.pulse(16_667));

        FxStage.onFx(() -> ((ToggleButton) view.lookup("#whatif-zone-zone-b")).fire());

        FxStage.settle(stage, () -> view.pulse(16_667));
        FxStage.picture(stage, "whatif-zones");
        assertThat(model.lost()).containsExactly("host02");
        assertThat(view.lookup("#whatif-zones").isVisible()).isTrue();
        FxStage.onFx(stage::close);
    }

    @Test
    void aZoneWithMostMastersMustNotFail() {
        showZones("a", "a", "b");
        WhatIfViewModel model =
                new WhatIfViewModel(moment, Messages.of(WhatIfView.class, "WhatIf", Locale.ENGLISH), Runnable::run);

        assertThat(model.zones().get()).map(ZoneChoice::name).containsExactly("a", "b");
        assertThat(model.survivesAnyZone()).isFalse();
    }

    @Test
    void theChaosPanelKillsAllHostsOfAZone() {
        showZones("zone-a", "zone-b", "zone-a");
        Locale chinese = Locale.SIMPLIFIED_CHINESE;
        ChaosViewModel model = new ChaosViewModel(moment, new LabControl(moment, Runnable::run, (_, _) -> {}), chinese);
        ChaosView view = FxStage.onFx(() -> new ChaosView(model, Messages.of(ChaosView.class, "Chaos", chinese)));
        Stage stage = FxStage.show(view, Theme.LIGHT, 310, 200);
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, "chaos-zones");

        FxStage.onFx(() -> ((Button) view.lookup("#chaos-zone-a")).fire());

        assertThat(sample.injected()).containsExactly(new Fault.KillHost("host01"), new Fault.KillHost("host03"));
        FxStage.onFx(stage::close);
    }
}
