package org.clusterarium.views.lesson;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.views.words.Messages;

/** What an experiment led to, in a few sentences. */
final class OutcomeView extends VBox {
    /** @param texts of the bundle {@code Lesson} */
    OutcomeView(ExperimentRun.Result result, Messages texts) {
        this(new ExperimentWords(texts.locale()).outcome(result));
    }

    /** @param sentences the first is a heading */
    OutcomeView(List<String> sentences) {
        getStyleClass().add("lesson-trial");
        for (String sentence : sentences) {
            Label label = new Label(sentence);
            label.setWrapText(true);
            label.getStyleClass().add("lesson-text");
            getChildren().add(label);
        }
        getChildren().getFirst().getStyleClass().add("strong");
    }
}
