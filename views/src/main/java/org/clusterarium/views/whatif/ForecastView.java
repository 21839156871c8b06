package org.clusterarium.views.whatif;

import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.NumberSpinner;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.SteadyScroll;
import org.clusterarium.views.metrics.BarsChart;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.whatif.ForecastViewModel.Answer;
import org.clusterarium.views.whatif.ForecastViewModel.Progress;
import org.clusterarium.views.whatif.ForecastViewModel.TimeoutKind;
import org.clusterarium.views.words.Messages;

/** The view of the outage duration forecast: its inputs, the simulation's progress, the result as a sentence and a histogram, and earlier results to compare. */
final class ForecastView extends VBox {
    private static final int MIN_TIMEOUT = 50;
    private static final int MAX_TIMEOUT = 600_000;
    private static final int TIMEOUT_STEP = 500;

    private final ForecastViewModel viewModel;
    private final Messages texts;
    private final Palette palette = new Palette();
    private final BarsChart bars;
    private final ProgressBar progress = new ProgressBar();
    private final Label progressText = new Label();
    private final HBox progressRow = new HBox();
    private final VBox answer = Parts.column("forecast-answer");
    private final VBox answers = new VBox();
    private final Label problem = Parts.paragraph("", "obstacle");
    private final Label outdated = Parts.paragraph("", "forecast-outdated");
    private final List<Subscription> subscriptions = new ArrayList<>();

    ForecastView(ForecastViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        bars = new BarsChart(palette, NumberFormat.getIntegerInstance(texts.locale()));
        bars.setId("forecast-bars");
        bars.setAccessibleText(texts.get("bars"));
        Hint.explain(bars, texts.get("bars.help"));
        setId("forecast");
        getStyleClass().add("forecast");
        Label title = Parts.label(texts.get("title").toUpperCase(texts.locale()), "section-title");
        problem.setId("forecast-problem");
        answers.getStyleClass().add("forecast-answers");
        outdated.setText(texts.get("outdated"));
        subscriptions.add(viewModel.isOutdated().subscribe(is -> Parts.show(outdated, is)));
        fillProgress();
        getChildren().setAll(palette, title, problem, buttons(), timeoutRow(), cut(), progressRow, answer, answers);
        subscriptions.add(viewModel.isOffered().subscribe(offered -> Parts.show(this, offered)));
        subscriptions.add(viewModel.progress().subscribe(this::showProgress));
        subscriptions.add(viewModel.problem().subscribe(text -> Parts.showText(problem, text)));
        subscriptions.add(viewModel.shown().subscribe(this::showAnswer));
        // scroll only when a new answer begins: on a projector it is off screen, but the user may scroll away while
        // runs come in
        subscriptions.add(viewModel
                .shown()
                .map(shown -> shown.map(Answer::title))
                .subscribe((before, after) -> {
                    if (after.isPresent()) {
                        SteadyScroll.toTop(progressRow.isVisible() ? progressRow : answer);
                    }
                }));
        subscriptions.add(viewModel.answers().subscribe(this::showAnswers));
        subscriptions.add(viewModel.progress().subscribe(this::revealComparison));
    }

    /** Scrolls to the list when a comparison has ended. Only then is the newest answer not the one in full. */
    private void revealComparison(Optional<Progress> before, Optional<Progress> now) {
        List<Answer> all = viewModel.answers().get();
        boolean hasEnded = now.isEmpty()
                && before.filter(last -> last.questionsLeft() == 0).isPresent();
        if (hasEnded && all.size() > 1 && !viewModel.shown().get().equals(Optional.of(all.getLast()))) {
            SteadyScroll.toTop(answers);
        }
    }

    /** Scrolls to the answer, if there is one. */
    void revealAnswer() {
        if (answer.isVisible()) {
            SteadyScroll.toTop(answer);
        }
    }

    void dispose() {
        subscriptions.forEach(Subscription::unsubscribe);
    }

    private HBox timeoutRow() {
        NumberSpinner timeout = new NumberSpinner(
                MIN_TIMEOUT, MAX_TIMEOUT, viewModel.timeoutMillis().get(), TIMEOUT_STEP);
        timeout.setId("forecast-timeout");
        timeout.getStyleClass().add("forecast-timeout");
        subscriptions.add(timeout.bindTo(viewModel.timeoutMillis()));
        Label label = new Label();
        label.setLabelFor(timeout);
        Hint.explain(timeout, texts.get("timeout.help"));
        HBox row = Parts.row("whatif-head", label, timeout);
        subscriptions.add(viewModel.timeoutKind().subscribe(kind -> {
            Parts.show(row, kind != TimeoutKind.NONE);
            label.setText(texts.get("timeout." + kind.name()));
        }));
        return row;
    }

    private CheckBox cut() {
        CheckBox cut = Parts.check("forecast-cut", texts.get("cut"), viewModel.cut());
        Hint.explain(cut, texts.get("cut.help"));
        return cut;
    }

    private FlowPane buttons() {
        Button ask = button("ask", viewModel::ask);
        ask.getStyleClass().add("accent");
        FlowPane row = new FlowPane(ask, button("watch", viewModel::watch), button("compare", viewModel::compare));
        row.getStyleClass().add("forecast-buttons");
        return row;
    }

    private Button button(String name, Runnable action) {
        Button button = Parts.button("forecast-" + name, texts.get(name), action, "compact");
        Hint.explain(button, texts.get(name + ".help"));
        return button;
    }

    private void fillProgress() {
        progress.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(progress, Priority.ALWAYS);
        progressText.getStyleClass().addAll("muted", "small");
        progressText.setMinWidth(USE_PREF_SIZE);
        progressRow.getStyleClass().add("whatif-head");
        progressRow.getChildren().setAll(progress, progressText, button("cancel", viewModel::cancel));
    }

    private void showProgress(Optional<Progress> now) {
        Parts.show(progressRow, now.isPresent());
        now.ifPresent(how -> {
            progress.setProgress((double) how.done() / how.wanted());
            progressText.setText(texts.get(
                    how.questionsLeft() > 0 ? "progress.more" : "progress",
                    how.done(),
                    how.wanted(),
                    how.questionsLeft()));
        });
    }

    private void showAnswer(Optional<Answer> shown) {
        answer.getChildren().clear();
        Parts.show(answer, shown.isPresent());
        shown.ifPresent(known -> {
            Label question = Parts.paragraph(known.title(), "muted", "small");
            Label sentence = Parts.paragraph(viewModel.sentence(known), "whatif-verdict");
            sentence.setId("forecast-sentence");
            // if no run recovers, the bars would only show how long the simulation ran
            Parts.show(
                    bars,
                    known.forecast().notRecovered() < known.forecast().runs().size());
            bars.show(known.histogram());
            bars.setOnBar(bar -> viewModel.watch(known, bar));
            answer.getChildren().addAll(question, outdated, sentence, bars);
            viewModel.details(known).forEach(line -> answer.getChildren().add(Parts.paragraph(line, "small")));
            Label assumptions = Parts.paragraph(viewModel.assumptions(known), "muted", "small");
            answer.getChildren().add(assumptions);
        });
    }

    private void showAnswers(List<Answer> all) {
        answers.getChildren().clear();
        // one answer is shown in full above
        Parts.show(answers, all.size() > 1);
        for (Answer one : all) {
            Hyperlink title = new Hyperlink(one.title());
            title.setMnemonicParsing(false);
            title.setWrapText(true);
            title.setMinHeight(USE_PREF_SIZE);
            title.setOnAction(event -> viewModel.show(one));
            Label brief = Parts.fixedLabel(one.brief());
            // the column is too narrow for both side by side
            answers.getChildren().add(new VBox(title, brief));
        }
    }
}
