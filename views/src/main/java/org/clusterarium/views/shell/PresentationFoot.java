package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.timeline.TimelineBar;
import org.clusterarium.views.timeline.TimelineViewModel;

/** The footer of presentation mode, below the picture: the current sentence in large type, and the timeline bar. */
final class PresentationFoot extends VBox {
    private final MomentView sentence;
    private final TimelineBar timeline;

    PresentationFoot(TimelineViewModel time, UnaryOperator<MomentSentence> lesson, Node moment, Locale language) {
        getStyleClass().add("presented");
        sentence = new MomentView(time.moment(), lesson, language);
        timeline = new TimelineBar(time, moment, language);
        getChildren().setAll(sentence, timeline);
        // hide them between two lessons, or they would still show the lab that has ended
        ObservableValue<Boolean> isWatching = time.moment().deployment().map(Optional::isPresent);
        sentence.visibleProperty().bind(isWatching);
        timeline.visibleProperty().bind(isWatching);
        // the start page needs their room
        sentence.managedProperty().bind(isWatching);
        timeline.managedProperty().bind(isWatching);
    }

    void hideControls() {
        timeline.hideControls();
    }

    void renderFrame() {
        sentence.refresh();
        timeline.renderFrame();
    }
}
