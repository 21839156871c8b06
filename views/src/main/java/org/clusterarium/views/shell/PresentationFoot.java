package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.function.BooleanSupplier;
import javafx.scene.layout.VBox;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.timeline.ThinTimeline;
import org.clusterarium.views.timeline.TimelineViewModel;

/** What a class reads below the picture and the lesson: the sentence in large letters, and a thin timeline. */
final class PresentationFoot extends VBox {
    private final MomentView sentence;
    private final ThinTimeline timeline;

    PresentationFoot(TimelineViewModel time, BooleanSupplier isAsking, Locale language) {
        getStyleClass().add("presented");
        sentence = new MomentView(time.moment(), isAsking, language);
        timeline = new ThinTimeline(time, language);
        getChildren().setAll(sentence, timeline);
    }

    static PresentationFoot of(WindowViewModel window, Locale language) {
        return new PresentationFoot(window.timeline(), window.lesson()::isAsking, language);
    }

    void hideControls() {
        timeline.hideControls();
    }

    void renderFrame() {
        sentence.refresh();
        timeline.renderFrame();
    }
}
