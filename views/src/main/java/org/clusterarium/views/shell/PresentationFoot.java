package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.timeline.TimelineBar;
import org.clusterarium.views.timeline.TimelineViewModel;

/** What a class reads below the picture and the lesson: the sentence in large letters, and the bar of the timeline. */
final class PresentationFoot extends VBox {
    private final MomentView sentence;
    private final TimelineBar timeline;

    PresentationFoot(TimelineViewModel time, BooleanSupplier isAsking, Node moment, Locale language) {
        getStyleClass().add("presented");
        sentence = new MomentView(time.moment(), isAsking, language);
        timeline = new TimelineBar(time, moment, language);
        getChildren().setAll(sentence, timeline);
    }

    void hideControls() {
        timeline.hideControls();
    }

    void renderFrame() {
        sentence.refresh();
        timeline.renderFrame();
    }
}
