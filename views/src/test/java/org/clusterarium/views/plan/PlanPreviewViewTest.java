package org.clusterarium.views.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.clusterarium.model.preview.KubernetesRisk;
import org.clusterarium.model.preview.OperatorHabit;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.PlanWords;
import org.junit.jupiter.api.Test;

class PlanPreviewViewTest {
    @Test
    void theCommandThatPausesAnOperatorCanBeCopied() {
        String text = new PlanWords(Locale.ENGLISH, NodeId::shortForm)
                .risk(
                        new KubernetesRisk.OperatorUndoes(
                                "valkey-operator",
                                OperatorHabit.EVENS_SLOTS,
                                "kubectl --context prod --namespace shop annotate --overwrite valkeyclusters.valkey.io/orders valkey.io/pause-reconciliation=true"));
        PlanStory story = new PlanStory(
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(new PlanStory.Warning(Risk.Level.MEDIUM, "Caution", text, true)),
                List.of(),
                "",
                true,
                Map.of());
        PlanPreviewView view = FxStage.onFx(() -> new PlanPreviewView(Locale.ENGLISH));
        FxStage.onFx(() -> view.show(story));
        Stage stage = FxStage.show(view, Theme.DARK, 320, 300);
        FxStage.settle(stage, () -> {});
        FxStage.picture(stage, "plan-operator");

        assertThat(FxStage.onFx(() -> ((CopyableText) view.lookup(".copyable")).getText()))
                .isEqualTo(text);
        FxStage.onFx(stage::close);
    }

    private static final int WIDTH = 280;

    @Test
    void theChangeOfANodeIsWrappedIfThereIsLittleRoom() {
        PlanStory.NodeLine line = new PlanStory.NodeLine(
                SampleDeployment.HOST01_6381,
                "redis-cluster-production-eu-central-1a-node-0031:7000",
                false,
                0,
                5_461,
                0,
                "master → replica of redis-cluster-production-eu-central-1b-node-0032:7001",
                Optional.empty(),
                true);
        PlanStory story =
                new PlanStory(List.of(), List.of(line), 0, List.of(), List.of(), List.of(), "", true, Map.of());
        Region nodes = FxStage.onFx(() -> new PlanPreviewView(Locale.ENGLISH).nodes(story));
        Stage stage = FxStage.show(new StackPane(nodes), Theme.DARK, WIDTH, 200);
        FxStage.settle(stage, () -> {});

        Label change = FxStage.onFx(() -> nodes.lookupAll(".label").stream()
                .map(Label.class::cast)
                .filter(label -> label.getText().startsWith("master"))
                .findFirst()
                .orElseThrow());
        Bounds place = FxStage.onFx(() -> change.localToScene(change.getLayoutBounds()));
        assertThat(place.getMaxX()).isLessThanOrEqualTo(WIDTH);
        assertThat(place.getHeight()).as("two lines at least").isGreaterThan(25);
        FxStage.onFx(stage::close);
    }
}
