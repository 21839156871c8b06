package org.clusterarium.views.migration;

import static org.clusterarium.views.migration.PageParts.headline;
import static org.clusterarium.views.migration.PageParts.named;
import static org.clusterarium.views.migration.PageParts.paragraph;
import static org.clusterarium.views.migration.PageParts.row;

import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.migration.MigrationViewModel.Choice;
import org.clusterarium.views.migration.MigrationViewModel.Finished;
import org.clusterarium.views.migration.MigrationViewModel.Finishing;
import org.clusterarium.views.migration.MigrationViewModel.Preview;
import org.clusterarium.views.migration.MigrationViewModel.Running;
import org.clusterarium.views.migration.MigrationViewModel.Step;
import org.clusterarium.views.migration.PendingTask.Work;
import org.clusterarium.views.page.CopyableText;

/** The page of a migration. The migration goes on while the window shows another page. Esc goes one step back. */
public final class MigrationView extends ScrollPane {
    private final MigrationViewModel model;
    private final PageParts parts;
    private final Runnable connectNew;
    private final Runnable leave;
    private final StackPane stepHolder = new StackPane();
    private final Subscription steps;

    /**
     * @param connectNew opens the dialog for a new connection
     * @param leave shows the page from which the user came
     */
    public MigrationView(MigrationViewModel model, Runnable connectNew, Runnable leave, Locale language) {
        this.leave = leave;
        this.model = model;
        this.connectNew = connectNew;
        parts = new PageParts(language);
        setId("migration");
        getStyleClass().add("migration");
        Parts.style(this, MigrationView.class, "Migration.css");
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        stepHolder.getStyleClass().addAll("migration-place", "whole-page");
        setContent(stepHolder);
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                model.back();
                event.consume();
            }
        });
        model.refresh();
        steps = model.step().subscribe(this::show);
    }

    /** Focuses the step itself, and not a button: a key that is held down must not start anything. */
    public void takeFocus() {
        stepHolder.getChildren().forEach(Node::requestFocus);
    }

    /** Ends the updates. */
    public void dispose() {
        steps.unsubscribe();
        parts.release();
    }

    private void show(Step step) {
        parts.release();
        Node activity = activity();
        VBox pane = switch (step) {
            case Choice first -> new ChoicePane(model, parts, activity, connectNew, leave);
            case Preview shown -> new PreviewPane(model, shown, parts, activity);
            case Running(RunningMigrationViewModel migration) -> new RunningPane(model, migration, parts, activity);
            case Finishing asked -> finishing(asked, activity);
            case Finished done -> finished(done);
        };
        pane.getStyleClass().add("migration-step");
        pane.accessibleTextProperty().bind(((Label) pane.getChildren().getFirst()).textProperty());
        stepHolder.getChildren().setAll(pane);
        setVvalue(0);
        takeFocus();
    }

    /** Builds the progress row: what the page waits for, or why that failed. */
    private Node activity() {
        ProgressIndicator spinner = new ProgressIndicator();
        ScreenReaderText.name(spinner, parts.texts.get("work"));
        Label doing = new Label();
        Button cancel = parts.button("cancel", model::back);
        Node waiting = row(spinner, doing, cancel);
        Label problem = named("problem", PageParts.withIcon("", Tone.DANGER));
        VBox activity = Parts.column("migration-lines", waiting, problem);
        Runnable update = () -> {
            Work work = model.awaited().work().get();
            doing.setText(work == Work.NONE ? "" : parts.texts.get("work." + work));
            Parts.showText(
                    problem, model.awaited().problem().get().map(parts::problem).orElse(""));
            Parts.show(cancel, work == Work.LOOK);
            Parts.show(waiting, work != Work.NONE);
            Parts.show(activity, waiting.isVisible() || problem.isVisible());
        };
        parts.keep(
                Changes.follow(update, model.awaited().work(), model.awaited().problem()));
        // take the focus, so that Esc still reaches this page: the button that was pressed is disabled now
        parts.keep(model.awaited().work().subscribe((before, work) -> {
            if (work != Work.NONE) {
                takeFocus();
            }
        }));
        return activity;
    }

    private VBox finishing(Finishing asked, Node activity) {
        CheckBox reopen = PageParts.check("reopen", parts.texts.get("finish.reopen", asked.to()));
        reopen.selectedProperty().bindBidirectional(model.reopens());
        Parts.show(reopen, asked.canReopen());
        Node buttons = row(parts.button("back", model::back), parts.button("finish", model::finish, "danger"));
        parts.keep(model.awaited().work().subscribe(work -> buttons.setDisable(work != Work.NONE)));
        return new VBox(
                headline(parts.texts.get("finish.title")),
                paragraph(parts.texts.get("finish.text", asked.from(), asked.to())),
                reopen,
                buttons,
                activity);
    }

    private VBox finished(Finished done) {
        VBox pane = new VBox(headline(parts.texts.get("finished.title")), paragraph(parts.texts.get("finished.text")));
        VBox notes = Parts.column("migration-lines");
        done.notes().forEach(note -> {
            CopyableText text = new CopyableText(parts.words.of(note));
            ScreenReaderText.name(text, parts.texts.get("notes"));
            notes.getChildren().add(text);
        });
        if (!done.notes().isEmpty()) {
            pane.getChildren().add(parts.panel("notes", notes));
        }
        pane.getChildren().add(row(parts.button("leave", model::back)));
        return pane;
    }

    /** The second step: what the migration will do, and what it can lose. */
    static final class PreviewPane extends VBox {
        private final MigrationViewModel model;
        private final PageParts parts;

        /** @param activity shows what the page waits for */
        PreviewPane(MigrationViewModel model, MigrationViewModel.Preview shown, PageParts parts, Node activity) {
            this.model = model;
            this.parts = parts;
            MigrationPreview preview = shown.outlook().preview();
            List<Node> refusals = noticeRows(shown, Notice.Level.REFUSAL);
            String title =
                    !refusals.isEmpty() ? "preview.refused" : preview.isResumed() ? "preview.resume" : "preview.new";
            VBox lines = named("lines", Parts.column("migration-lines"));
            parts.keep(model.pace()
                    .subscribe(pace -> lines.getChildren()
                            .setAll(parts.words.preview(preview, pace.keysPerSecond()).stream()
                                    .map(PageParts::paragraph)
                                    .toList())));
            getChildren()
                    .add(PageParts.headline(parts.texts.get(
                            title, preview.from().name(), preview.to().name())));
            addPanel("refusals", refusals);
            shown.stoppedBy()
                    .ifPresent(risk -> addPanel(
                            "stoppedBy",
                            List.of(parts.notice(risk), riskCheckBox(risk, parts.texts.get("stoppedBy.accept")))));
            addPanel("preview", List.of(lines));
            addPanel("notes", noticeRows(shown, Notice.Level.NOTE));
            addPanel("risks", noticeRows(shown, Notice.Level.RISK));
            getChildren().addAll(activity, buttons(preview.isResumed()));
        }

        private void addPanel(String title, List<Node> content) {
            if (!content.isEmpty()) {
                getChildren().add(named("panel-" + title, parts.panel(title, content.toArray(Node[]::new))));
            }
        }

        private List<Node> noticeRows(MigrationViewModel.Preview shown, Notice.Level level) {
            return shown.notices().stream()
                    .filter(notice -> notice.kind().level() == level)
                    .map(notice -> MigrationViewModel.isRisk(notice)
                            ? riskCheckBox(notice, parts.words.of(notice))
                            : parts.notice(notice))
                    .toList();
        }

        private Node riskCheckBox(Notice risk, String text) {
            Notice.Kind kind = risk.kind().acceptedAs();
            CheckBox box = PageParts.check("accept-" + kind, text);
            box.setSelected(model.accepted().contains(kind));
            box.selectedProperty().subscribe((before, isTicked) -> {
                if (isTicked) {
                    model.accepted().add(kind);
                } else {
                    model.accepted().remove(kind);
                }
            });
            return box;
        }

        private Node buttons(boolean isResumed) {
            Button start = parts.button("start", model::start, "accent");
            FlowPane row = PageParts.row(parts.button("back", model::back), start);
            if (isResumed) {
                start.setText(parts.texts.get("button.start.again"));
                row.getChildren().add(parts.button("ask-finish", model::askToFinish));
            }
            row.getChildren().add(parts.pace(model.pace()));
            Runnable update = () -> {
                start.setDisable(!model.canStart());
                row.setDisable(!model.awaited().isIdle());
            };
            parts.keep(model.accepted().subscribe(update));
            parts.keep(model.awaited().work().subscribe(any -> update.run()));
            return row;
        }
    }
}
