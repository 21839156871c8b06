package org.clusterarium.views.lesson;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.views.words.Messages;

/** What an experiment led to, in a few sentences. */
final class OutcomeView extends VBox {
    /** @param texts of the bundle {@code Lesson} */
    OutcomeView(ExperimentRun.Result result, Messages texts) {
        getStyleClass().add("lesson-trial");
        for (String sentence : new ExperimentWords(texts.locale()).outcome(result)) {
            Label label = new Label(sentence);
            label.setWrapText(true);
            label.getStyleClass().add("lesson-text");
            getChildren().add(label);
        }
        getChildren().getFirst().getStyleClass().add("strong");
    }
}
