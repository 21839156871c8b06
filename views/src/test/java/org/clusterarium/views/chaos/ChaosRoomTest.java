package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"7.91 s", "100.00 s", "6616.35 s"})
    void aLineOfTheStoryShowsItsWholeTimeAndIsNoTallerThanItsText(String time) {
        ReportView report = FxStage.onFx(() -> new ReportView(new MomentViewModel(), texts, ""));
        Stage stage = FxStage.show(report, Theme.DARK, 250, 300);
        StorySentence line = new StorySentence(
                0, time, "B2 promoted: 2 votes, 2 needed", StorySentence.Mood.GOOD, StoryKind.PROMOTED, "");
        FxStage.onFx(() -> report.show(new ChaosReport(0, List.of(line), List.of(), "", List.of(), "", true)));
        FxStage.settle(stage, () -> {});
        FxStage.onFx(() -> {
            Text drawn = (Text) report.lookup("#story .story-time .text");
            assertThat(drawn.getText()).isEqualTo(time);
            assertThat(report.lookup("#story").getLayoutBounds().getHeight())
                    .isLessThan(4 * drawn.getLayoutBounds().getHeight());
            stage.close();
        });
    }
}
