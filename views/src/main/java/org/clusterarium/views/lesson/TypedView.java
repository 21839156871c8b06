package org.clusterarium.views.lesson;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.clusterarium.model.lesson.ExperimentRun;

/** Commands as a terminal shows them, each with what it printed. */
final class TypedView extends VBox {

    TypedView(List<ExperimentRun.Typed> typed) {
        getStyleClass().add("lesson-trial");
        getChildren().addAll(lines(typed, List.of()));
    }

    /** @param planned all commands of the experiment; those that are not typed yet are shown without output */
    static List<Label> lines(List<ExperimentRun.Typed> typed, List<String> planned) {
        List<String> commands = TerminalText.commands(Stream.concat(
                        typed.stream().map(ExperimentRun.Typed::line),
                        planned.stream().skip(typed.size()))
                .toList());
        return IntStream.range(0, commands.size())
                .mapToObj(i ->
                        line(commands.get(i), i < typed.size() ? typed.get(i).output() : ""))
                .toList();
    }

    private static Label line(String command, String output) {
        Label label = new Label(command + (output.isEmpty() ? "" : "\n" + TerminalText.output(output)));
        label.getStyleClass().addAll("mono", "lesson-command");
        label.setWrapText(true);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}
