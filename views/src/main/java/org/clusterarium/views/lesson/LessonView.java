package org.clusterarium.views.lesson;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.SteadyScroll;
import org.clusterarium.views.lesson.Lesson.Choice;
import org.clusterarium.views.lesson.Lesson.Page;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The page of a lesson beside the lab that it is about: text, questions with the answers of the class, and the experiment. */
public final class LessonView extends VBox {
    private final LessonViewModel viewModel;
    private final Messages texts;
    private final Label title = new Label();
    private final Label problem = new Label();
    private final Label lab = new Label();
    private final Label waited = new Label();
    private final ScrollPane scroll = new ScrollPane();
    private final HBox head;
    private final HBox foot;
    private final Button again;
    private final Button back;
    private final Button next;
    private final Subscription updates;
    private boolean wasAsking;

    /** @param texts of the bundle {@code Lesson} */
    public LessonView(LessonViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("lesson");
        getStyleClass().addAll("panel", "lesson");
        getStylesheets()
                .add(Objects.requireNonNull(LessonView.class.getResource("Lesson.css"))
                        .toExternalForm());
        title.getStyleClass().add("panel-title");
        title.setWrapText(true);
        title.setMinHeight(USE_PREF_SIZE);
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        Button close = new Button("", new FontIcon("mdi2c-close"));
        close.setId("lesson-close");
        close.getStyleClass().addAll("flat", "icon-button");
        close.setAccessibleText(texts.get("close"));
        Hint.explain(close, texts.get("close"));
        close.setOnAction(event -> viewModel.close());
        lab.getStyleClass().addAll("muted", "small");
        lab.setWrapText(true);
        lab.setMinHeight(USE_PREF_SIZE);
        waited.setId("lesson-waited");
        waited.getStyleClass().add("lesson-text");
        waited.setMinWidth(USE_PREF_SIZE);
        // bound instead of rebuilding the page, or a click on Skip could get lost
        waited.textProperty().bind(viewModel.waited().map(seconds -> texts.get("waited", seconds)));
        problem.setId("lesson-problem");
        problem.getStyleClass().add("lesson-problem");
        problem.setWrapText(true);
        problem.setMinHeight(USE_PREF_SIZE);
        scroll.getStyleClass().add("bare-scroll");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        SteadyScroll.of(scroll);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        back = button("back", () -> viewModel.turnPage(-1));
        next = button("next", viewModel::leavePage);
        back.setGraphic(new FontIcon("mdi2c-chevron-left"));
        next.setGraphic(new FontIcon("mdi2c-chevron-right"));
        List.of(back, next).forEach(turn -> turn.setContentDisplay(ContentDisplay.TEXT_ONLY));
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        again = button("again", viewModel::startAgain);
        again.setGraphic(new FontIcon("mdi2r-restart"));
        again.setContentDisplay(ContentDisplay.TEXT_ONLY);
        foot = new HBox(again, gap, back, next);
        foot.getStyleClass().add("lesson-foot");
        head = new HBox(title, close);
        getChildren().setAll(head, lab, problem, scroll, foot);
        viewModel.setScroll(direction -> (direction < 0 || !showsStart()) && SteadyScroll.page(scroll, direction));
        updates = viewModel.revision().subscribe(number -> show());
    }

    /** In a presentation the page has all the room, and the buttons that turn it stand beside its title. */
    public void setPresented(boolean presented) {
        Parts.show(lab, !presented);
        Parts.show(foot, !presented);
        Parts.show(head.getChildren().get(1), !presented);
        head.getChildren().removeAll(again, back, next);
        foot.getChildren().removeAll(again, back, next);
        (presented ? head : foot)
                .getChildren()
                .add(presented ? head.getChildren().size() : 0, again);
        (presented ? head : foot).getChildren().addAll(back, next);
        for (Button turn : List.of(again, back, next)) {
            turn.setContentDisplay(presented ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TEXT_ONLY);
        }
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void show() {
        problem.setText(viewModel.warning(texts));
        Parts.show(problem, !problem.getText().isEmpty());
        Optional<Lesson> given = viewModel.lesson().get();
        if (given.isEmpty()) {
            return;
        }
        Page page = viewModel.current();
        int number = viewModel.page().get() + 1;
        int all = given.get().pages().size();
        String place = texts.get("title", given.get().title(), number, all);
        // scroll to the top on a new page, and when the right answer appears, so that the class sees it
        boolean isAnswered = wasAsking && !viewModel.isAsking();
        wasAsking = viewModel.isAsking();
        if (!place.equals(title.getText()) || isAnswered) {
            scroll.setVvalue(0);
        }
        title.setText(place);
        // with a name, the page takes the focus itself. On its first button, the space bar would close the lesson
        setAccessibleText(place);
        lab.setText(viewModel
                .lab()
                .get()
                .flatMap(Deployment::lab)
                .map(new ExperimentWords(texts.locale())::lab)
                .orElse(""));
        back.setDisable(number == 1 || viewModel.isRunning());
        next.setDisable(number == all || viewModel.isRunning());
        boolean hasUnstartedExperiment = page.blocks().stream()
                .anyMatch(block -> block instanceof Lesson.ExperimentBlock trial
                        && viewModel.run(trial.experiment()).isEmpty());
        next.getStyleClass().remove("accent");
        if (!hasUnstartedExperiment) {
            next.getStyleClass().add("accent");
        }
        Label heading = new Label(page.title());
        heading.getStyleClass().add("lesson-heading");
        heading.setWrapText(true);
        VBox blocks = new VBox(heading);
        blocks.getStyleClass().add("lesson-blocks");
        shown(page).forEach(block -> blocks.getChildren().add(view(block)));
        if (number == all) {
            LessonCatalog.after(given.get()).ifPresent(following -> {
                Button go = button("following", () -> viewModel.open(following));
                go.setText(texts.get("following", following.title()));
                go.setWrapText(true);
                go.setMinWidth(0);
                blocks.getChildren().add(go);
            });
        }
        scroll.setContent(blocks);
    }

    /** The blocks to show. On a page with a question, those after the experiment could reveal the answer, so they appear when it is over. */
    private List<Lesson.Block> shown(Page page) {
        List<Lesson.Block> blocks = page.blocks();
        boolean asks = blocks.stream().anyMatch(Lesson.Question.class::isInstance);
        for (int i = 0; asks && i < blocks.size(); i++) {
            if (blocks.get(i) instanceof Lesson.ExperimentBlock trial
                    && viewModel
                            .run(trial.experiment())
                            .filter(viewModel::isOver)
                            .isEmpty()) {
                return blocks.subList(0, i + 1);
            }
        }
        return blocks;
    }

    private Node view(Lesson.Block block) {
        return switch (block) {
            case Lesson.Prose prose ->
                new ProseView(prose.with(viewModel.lab()::prose).markdown());
            case Lesson.Question question -> question(question);
            case Lesson.ExperimentBlock trial -> trial(trial.experiment());
            case Lesson.ChallengeBlock goal ->
                viewModel
                        .attempt()
                        .<Node>map(attempt -> new ChallengeView(viewModel, attempt, texts))
                        .orElseGet(Region::new);
        };
    }

    private VBox question(Lesson.Question question) {
        VBox box = new VBox();
        box.getStyleClass().add("lesson-question");
        List<Choice> choices = question.choices();
        for (int i = 0; i < choices.size(); i++) {
            box.getChildren().add(answer(choices.get(i), i));
        }
        if (viewModel.current().experiment().isEmpty() && !viewModel.votes().isRevealed(choices)) {
            box.getChildren().add(button("reveal", () -> viewModel.reveal(choices)));
        }
        return box;
    }

    private HBox answer(Choice choice, int index) {
        Button vote = new Button(choice.text());
        vote.setId("lesson-answer-" + index);
        vote.getStyleClass().add("lesson-answer");
        vote.setMnemonicParsing(false);
        vote.setWrapText(true);
        vote.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(vote, Priority.ALWAYS);
        Hint.explain(vote, texts.get("vote.help"));
        vote.setOnAction(event -> viewModel.vote(choice, 1));
        if (viewModel.isRevealed() || viewModel.votes().isRevealed(List.of(choice))) {
            Pill.setTone(vote, choice.isRight() ? Tone.OK : Tone.MUTED);
            vote.setGraphic(new FontIcon(choice.isRight() ? "mdi2c-check-bold" : "mdi2c-close"));
        }
        HBox row = new HBox(vote, count(choice, index));
        row.getStyleClass().add("lesson-row");
        return row;
    }

    /** A field for the number of votes, so that a teacher can count the hands of sixty pupils and type the total. */
    private TextField count(Choice choice, int index) {
        int votes = viewModel.votes().of(choice);
        TextField count = new TextField(votes == 0 ? "" : Integer.toString(votes));
        count.setId("lesson-count-" + index);
        count.getStyleClass().add("lesson-count");
        count.setPromptText("0");
        count.setMinWidth(USE_PREF_SIZE);
        count.setTextFormatter(
                new TextFormatter<>(change -> change.getControlNewText().matches("[0-9]{0,3}") ? change : null));
        count.setAccessibleText(texts.get("vote.count"));
        Hint.explain(count, texts.get("vote.count"));
        count.textProperty()
                .subscribe((before, typed) ->
                        viewModel.votes().set(choice, typed.isEmpty() ? 0 : Integer.parseInt(typed)));
        count.setOnAction(event -> {
            requestFocus();
            show();
        });
        return count;
    }

    private VBox trial(Experiment experiment) {
        VBox box = new VBox();
        box.getStyleClass().add("lesson-trial");
        Optional<ExperimentRun> run = viewModel.run(experiment);
        // put Start or Skip above the commands, so that a long list does not push it out of sight
        if (run.isEmpty()) {
            box.getChildren().add(start(experiment));
        } else if (!viewModel.isOver(run.get())) {
            box.getChildren().add(waiting(experiment, run.get()));
        }
        List<ExperimentRun.Typed> typed = run.map(ExperimentRun::typed).orElse(List.of());
        box.getChildren().addAll(TypedView.lines(typed, viewModel.commands(experiment)));
        run.map(begun -> new ExperimentWords(texts.locale()).faults(experiment, begun))
                .filter(done -> !done.isEmpty())
                .ifPresent(done -> box.getChildren().add(line(done)));
        if (run.filter(viewModel::isOver).isPresent() && experiment.disturbs()) {
            viewModel.result(experiment).ifPresent(result -> box.getChildren().add(new OutcomeView(result, texts)));
        }
        return box;
    }

    private HBox start(Experiment experiment) {
        Button begin = button("begin", () -> {
            // take the focus before this button disappears: on the next button, the space bar would not pause
            requestFocus();
            viewModel.begin(experiment);
        });
        begin.getStyleClass().add("accent");
        begin.setDisable(!viewModel.isReady());
        return Parts.row("lesson-row", begin, line(viewModel.lab().isStarting() ? texts.get("starting") : ""));
    }

    /** Whether <i>Start</i> is in sight. Page Down then presses it, though commands may follow below. */
    private boolean showsStart() {
        return scroll.lookup("#lesson-begin") instanceof Node begin
                && begin.localToScene(begin.getLayoutBounds()).getMaxY()
                        <= scroll.localToScene(scroll.getLayoutBounds()).getMaxY();
    }

    /** Shows what a running experiment waits for, with a Skip button in case that never happens. */
    private HBox waiting(Experiment experiment, ExperimentRun run) {
        Label label = line(new ExperimentWords(texts.locale()).waiting(run));
        label.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(label, Priority.ALWAYS);
        HBox row = new HBox(label, waited, button("skip", () -> viewModel.skip(experiment)));
        row.getStyleClass().add("lesson-row");
        return row;
    }

    private static Label line(String text) {
        Label label = new Label(text);
        label.setWrapText(true);
        label.getStyleClass().add("lesson-text");
        return label;
    }

    private Button button(String id, Runnable action) {
        Button button = new Button(texts.get(id));
        button.setId("lesson-" + id);
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }
}
