package org.clusterarium.views.lesson;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Shortcuts;

/** The experiment page: buttons, an editor for the experiment's steps, and its result. */
public final class ExperimentView extends VBox {
    private final KeyCombination suggestKey = KeyCombination.valueOf(Shortcuts.choose("Ctrl+Space", "Shortcut+I"));
    private final ExperimentViewModel viewModel;
    private final Messages texts;
    private final TextArea area = new TextArea();
    private final Label problem = new Label();
    private final Button begin;
    private final Button stop;
    private final VBox outcome = new VBox();
    private final ScrollPane happened;
    private final Subscription updates;

    /**
     * @param texts of the bundle {@code Lesson}
     * @param open chooses a file and opens it; empty where files are not available
     * @param save chooses a file and saves to it; empty where files are not available
     * @param saveLesson likewise, for the lesson that repeats what was done to the lab
     */
    public ExperimentView(
            ExperimentViewModel viewModel,
            Messages texts,
            Optional<Runnable> open,
            Optional<Runnable> save,
            Optional<Runnable> saveLesson) {
        this.viewModel = viewModel;
        this.texts = texts;
        getStyleClass().add("experiment");
        getStylesheets()
                .add(Objects.requireNonNull(ExperimentView.class.getResource("Lesson.css"))
                        .toExternalForm());
        area.setId("experiment-text");
        ScreenReaderText.name(area, texts.get("experiment.name"));
        area.getStyleClass().add("mono");
        area.setPromptText(texts.get("experiment.prompt"));
        area.textProperty().bindBidirectional(viewModel.text());
        area.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (suggestKey.match(event)) {
                suggest(writtenLine());
                event.consume();
            }
        });
        VBox.setVgrow(area, Priority.ALWAYS);
        problem.setId("experiment-problem");
        problem.getStyleClass().add("lesson-problem");
        problem.setWrapText(true);
        problem.setMinHeight(USE_PREF_SIZE);
        begin = button("experiment.begin", viewModel::begin);
        begin.getStyleClass().add("accent");
        stop = button("experiment.stop", viewModel::stop);
        FlowPane buttons = new FlowPane(begin, stop, button("experiment.add", () -> suggest("")));

        open.ifPresent(run -> buttons.getChildren().add(button("experiment.open", run)));
        save.ifPresent(run -> buttons.getChildren().add(button("experiment.save", run)));
        Button lesson = button("experiment.saveLesson", () -> saveLesson.ifPresent(Runnable::run));
        buttons.getChildren().add(lesson);
        buttons.getStyleClass().add("experiment-buttons");
        happened = new ScrollPane(outcome);
        happened.getStyleClass().add("bare-scroll");
        happened.setFitToWidth(true);
        VBox.setVgrow(happened, Priority.ALWAYS);
        getChildren().setAll(buttons, area, problem, happened);
        updates = Subscription.combine(
                viewModel.canBeLesson().subscribe(can -> Parts.show(lesson, can && saveLesson.isPresent())),
                viewModel.text().subscribe(value -> show()),
                viewModel.problem().subscribe(value -> show()),
                viewModel.line().subscribe(value -> show()));
    }

    public void dispose() {
        updates.unsubscribe();
        area.textProperty().unbindBidirectional(viewModel.text());
    }

    private Button button(String key, Runnable action) {
        Button button = new Button(texts.get(key));
        button.setId(key.replace('.', '-'));
        button.setMinWidth(USE_PREF_SIZE);
        Hint.explain(button, texts.get(key + ".help"));
        button.setOnAction(event -> action.run());
        return button;
    }

    private void show() {
        String what = viewModel
                .problem()
                .get()
                .map(new ExperimentWords(texts.locale())::problem)
                .orElse("");
        problem.setText(what);
        problem.setVisible(!what.isEmpty());
        problem.setManaged(!what.isEmpty());
        boolean isRunning = viewModel.isRunning();
        begin.setDisable(!viewModel.canBegin());
        stop.setDisable(!isRunning);
        area.setEditable(!isRunning);
        if (isRunning) {
            select(viewModel.line().get());
        }
        outcome.getChildren().clear();
        if (!viewModel.typed().isEmpty()) {
            outcome.getChildren().add(new TypedView(viewModel.typed()));
        }
        viewModel.result().ifPresent(result -> outcome.getChildren().add(new OutcomeView(result, texts)));
        happened.setVisible(!outcome.getChildren().isEmpty());
        happened.setManaged(happened.isVisible());
    }

    /** Marks the line that is carried out. */
    private void select(int line) {
        List<String> lines = area.getText().lines().toList();
        int from = lines.stream()
                .limit(line - 1L)
                .mapToInt(one -> one.length() + 1)
                .sum();
        area.selectRange(from, from + lines.get(line - 1).length());
    }

    /** What stands between the beginning of the line and the caret. */
    private String writtenLine() {
        String before = area.getText(0, area.getCaretPosition());
        return before.substring(before.lastIndexOf('\n') + 1);
    }

    private void suggest(String written) {
        ContextMenu menu = new ContextMenu();
        for (String line : viewModel.suggestions(written)) {
            MenuItem item = new MenuItem(line);
            item.setMnemonicParsing(false);
            item.setOnAction(event -> insert(written, line));
            menu.getItems().add(item);
        }
        Bounds place = area.localToScreen(area.getBoundsInLocal());
        menu.show(area, place.getMinX() + place.getWidth() / 4, place.getMinY());
    }

    private void insert(String written, String line) {
        if (written.isEmpty()) {
            String text = area.getText();
            area.appendText((text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line + "\n");
        } else {
            area.replaceText(area.getCaretPosition() - written.length(), area.getCaretPosition(), line);
        }
        area.requestFocus();
    }
}
