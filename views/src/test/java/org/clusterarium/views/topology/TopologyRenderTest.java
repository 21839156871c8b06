package org.clusterarium.views.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.SampleShapes;
import org.clusterarium.views.scene.Scenes;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class TopologyRenderTest {
    @Test
    void everyMomentOfTheFailoverIsDrawnInBothThemesAndLanguages() {
        render("topology-healthy", SampleDeployment.START + 6_000_000, Theme.DARK, Locale.ENGLISH, 944, 480);
        render("topology-killed", SampleDeployment.KILL + 2_200_000, Theme.DARK, Locale.ENGLISH, 944, 480);
        render("topology-fail", SampleDeployment.FAIL + 250_000, Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 944, 480);
        render("topology-election", SampleDeployment.ELECTION + 1_200_000, Theme.DARK, Locale.ENGLISH, 944, 480);
        render("topology-small", SampleDeployment.PROMOTION + 250_000, Theme.LIGHT, Locale.ENGLISH, 540, 340);
    }

    @Test
    void slotsThatNoLongerMoveLeaveNoTraceWhileTimeStands() throws IOException {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START + 6_000_000)));
        moment.seek(SampleDeployment.START + 6_000_000);
        TopologyViewModel model = new TopologyViewModel(moment, new SelectionViewModel());
        TopologyView view = FxStage.onFx(() -> new TopologyView(model, Locale.ENGLISH));
        Stage stage = FxStage.show(view, Theme.DARK, 944, 480);
        FxStage.settle(stage, view::renderFrame);
        byte[] before = Files.readAllBytes(FxStage.picture(stage, "topology-still"));
        SlotMove move = new SlotMove(
                SampleDeployment.HOST01_6381, SampleDeployment.HOST02_6381, SlotSet.of(new SlotRange(0, 999)));
        FxStage.onFx(() -> model.setMoves(() -> List.of(move)));
        FxStage.settle(stage, view::renderFrame);
        assertThat(Files.readAllBytes(FxStage.picture(stage, "topology-moving")))
                .isNotEqualTo(before);
        FxStage.onFx(() -> model.setMoves(List::of));
        FxStage.settle(stage, view::renderFrame);
        assertThat(Files.readAllBytes(FxStage.picture(stage, "topology-moved"))).isEqualTo(before);
        FxStage.onFx(stage::close);
    }

    /** Without a graphics device, each of these layers is painted again wherever a message has moved. */
    @Test
    void gossipMovesOverOneCanvasAndNoRoundedBackground() {
        TopologyViewModel model =
                Scenes.at(new SampleDeployment(SampleDeployment.END), SampleDeployment.START + 6_000_000);
        TopologyView view = FxStage.onFx(() -> new TopologyView(model, Locale.ENGLISH));
        Stage stage = FxStage.show(view, Theme.DARK, 944, 480);
        FxStage.settle(stage, view::renderFrame);

        FxStage.onFx(() -> {
            assertThat(view.motion().messages()).isNotEmpty();
            assertThat(((Region) view.lookup(".canvas-view")).getChildrenUnmodifiable())
                    .filteredOn(layer -> layer instanceof Canvas && layer.isVisible())
                    .hasSize(1);
            assertThat(view.getBackground()).isNull();
            stage.close();
        });
    }

    @Test
    void deploymentsOfEverySizeAreDrawn() {
        int[][] shapes = {
            {3, 3, 3}, {6, 3, 1}, {6, 3, 6}, {9, 3, 3}, {12, 6, 4}, {18, 6, 3}, {60, 20, 6}, {200, 100, 20}
        };
        for (int[] shape : shapes) {
            SampleShapes sample = new SampleShapes(shape[0], shape[1], shape[2], shape[0] != 6);
            render(
                    "topology-" + shape[0] + "-on-" + shape[2],
                    Scenes.at(sample, SampleShapes.END),
                    Theme.DARK,
                    Locale.ENGLISH,
                    944,
                    480);
        }
    }

    private static void render(String name, long at, Theme theme, Locale locale, int width, int height) {
        TopologyViewModel model = Scenes.at(new SampleDeployment(SampleDeployment.END), at);
        model.setChecks(List::of, () -> OptionalLong.of(5_000));
        render(name, model, theme, locale, width, height);
    }

    private static void render(
            String name, TopologyViewModel model, Theme theme, Locale locale, int width, int height) {
        TopologyView view = FxStage.onFx(() -> new TopologyView(model, locale));
        view.setLab(new LabControl(model.moment(), Runnable::run, (fault, reason) -> {}));
        Stage stage = FxStage.show(view, theme, width, height);
        FxStage.settle(stage, view::renderFrame);
        FxStage.picture(stage, name);
        FxStage.onFx(stage::close);
    }
}
