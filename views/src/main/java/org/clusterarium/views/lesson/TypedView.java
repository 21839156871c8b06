package org.clusterarium.views.lesson;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.clusterarium.model.lesson.ExperimentRun;

/** Commands as a terminal shows them, each with what it printed. */
final class TypedView extends VBox {
    private static final int MAX_LINES = 20;

    TypedView(List<ExperimentRun.Typed> typed) {
        getStyleClass().add("lesson-trial");
        typed.forEach(one -> getChildren().add(line(one.line(), one.output())));
    }

    /** @param output empty while nothing is printed */
    static Label line(String command, String output) {
        Label label = new Label("$ " + command + (output.isEmpty() ? "" : "\n" + shortened(output)));
        label.getStyleClass().addAll("mono", "lesson-command");
        label.setWrapText(true);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    private static String shortened(String output) {
        List<String> lines = output.lines().toList();
        // the last line says how it ended
        return lines.size() <= MAX_LINES
                ? String.join("\n", lines)
                : String.join("\n", lines.subList(0, MAX_LINES - 1)) + "\n…\n" + lines.getLast();
    }
}
