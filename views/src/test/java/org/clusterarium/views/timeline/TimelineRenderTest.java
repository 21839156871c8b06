package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.event.ActionEvent;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class TimelineRenderTest {
    @Test
    void lanesAreDrawnLiveAndInReplayInBothThemesAndLanguages() {
        render("timeline-live", SampleDeployment.END, true, Theme.DARK, Locale.ENGLISH, 1);
        render(
                "timeline-replay",
                SampleDeployment.PROMOTION + 100_000,
                false,
                Theme.LIGHT,
                Locale.SIMPLIFIED_CHINESE,
                0.3);
        render("timeline-calm", SampleDeployment.START + 6_000_000, true, Theme.DARK, Locale.ENGLISH, 1);
    }

    private static void render(String name, long at, boolean live, Theme theme, Locale locale, double zoom) {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(at)));
        if (!live) {
            moment.seek(at);
        }
        TimelineViewModel timeline = new TimelineViewModel(moment, new SelectionViewModel());
        TimelineView view = FxStage.onFx(() -> new TimelineView(timeline, new Label(), locale));
        Stage stage = FxStage.show(view, theme, 1190, 230);
        FxStage.onFx(() -> {
            view.setExports(List.of(new MenuItem("Save")));
            ((Button) view.lookup("#timeline-lanes")).fire();
            timeline.window();
            timeline.zoom(zoom, at);
        });
        FxStage.settle(stage, view::renderFrame);
        FxStage.picture(stage, name);
        FxStage.onFx(stage::close);
    }

    @Test
    void aStepThatEndsWhileItsSpeedIsDrawnLeavesTheSimulationPaused() {
        SampleSimulation simulation = SampleSimulation.at(SampleDeployment.END);
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(simulation));
        TimelineViewModel timeline = new TimelineViewModel(moment, new SelectionViewModel());
        TimelineBar bar = FxStage.onFx(() -> new TimelineBar(timeline, new Label(), Locale.ENGLISH));
        Stage stage = FxStage.show(bar, Theme.DARK, 1190, 60);
        FxStage.settle(stage, bar::renderFrame);
        ChoiceBox<?> box = FxStage.onFx(() -> (ChoiceBox<?>) bar.lookup("#timeline-speed"));

        FxStage.onFx(() -> {
            simulation.run(SimulationClock.AS_FAST_AS_POSSIBLE);
            // a real simulation ends its step on another thread, at any time
            box.addEventFilter(ActionEvent.ACTION, event -> simulation.step());
            bar.renderFrame();
            stage.close();
        });

        assertThat(box.getValue()).isEqualTo(SimulationClock.AS_FAST_AS_POSSIBLE);
        assertThat(simulation.speed()).isZero();
        assertThat(moment.speed().get()).isEqualTo(1);
    }
}
