package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

/** Nothing of the panel is cut off where there is little room. */
class ChaosRoomTest {
    private final Messages texts = Messages.of(ChaosView.class, "Chaos", Locale.SIMPLIFIED_CHINESE);

    @Test
    void theNewestLineOfALongStoryIsSeen() {
        ReportView report = FxStage.onFx(() -> new ReportView(new MomentViewModel(), texts, ""));
        Stage stage = FxStage.show(report, Theme.DARK, 250, 300);
        for (int lines = 30; lines < 33; lines++) {
            List<StorySentence> story = IntStream.range(0, lines)
                    .mapToObj(i -> new StorySentence(
                            i, i + " s", "line " + i, StorySentence.Mood.GOOD, StoryKind.PROMOTED, ""))
                    .toList();
            FxStage.onFx(() -> report.show(new ChaosReport(0, story, List.of(), "", List.of(), "", true)));
            FxStage.settle(stage, () -> {});
            Node newest = FxStage.onFx(() -> {
                List<Node> shown = ((Parent) report.lookup("#story")).getChildrenUnmodifiable();
                return shown.getLast();
            });
            Bounds place = FxStage.onFx(() -> newest.localToScene(newest.getLayoutBounds()));
            assertThat(place.getMaxY()).as(lines + " lines").isLessThanOrEqualTo(301);
        }
        FxStage.onFx(stage::close);
    }

    @Test
    void aHostNeedsNoMoreRoomThanItsNameAndItsButtons() {
        HostControlCard card = FxStage.onFx(() -> {
            HostControl host = new HostControl(
                    "host01",
                    ProcessState.RUNNING,
                    true,
                    false,
                    List.of(),
                    List.of(),
                    new Fault.Partition(List.of("host01")));
            HostControlCard made = new HostControlCard(
                    host, new LabControl(new MomentViewModel(), Runnable::run, (fault, reason) -> {}), texts);
            made.show(host, Optional.empty());
            return made;
        });
        FxStage.show(new StackPane(card), Theme.DARK, 400, 100);
        FxStage.onFx(() -> assertThat(card.minWidth(-1)).isLessThan(card.prefWidth(-1) - 10));
    }
}
