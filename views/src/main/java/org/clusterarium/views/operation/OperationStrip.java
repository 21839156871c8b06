package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.plan.PlanPreviewView;

/** The operations panel: unfinished operations of earlier sessions, the running operation or else the staged plan, and errors. Hidden while it has nothing to show. */
public final class OperationStrip extends VBox {

    /** A shorter survey is not shown: the window would only flicker. */
    private static final long PROGRESS_DELAY_MICROS = 300_000;

    private final StripContext context;
    private final OperationsViewModel model;
    private final BooleanProperty folded = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper filling = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper operating = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper finished = new ReadOnlyBooleanWrapper();
    private final UnfinishedBar unfinished;
    private final RunningView running;
    private final StagedView staged;
    private final HBox queued;
    private final ReadOnlyBooleanWrapper needed = new ReadOnlyBooleanWrapper();
    private long waitedMicros;
    private final Subscription subscription;

    public OperationStrip(StripContext context) {
        this.context = context;
        model = context.model();
        unfinished = new UnfinishedBar(context);
        running = new RunningView(context, folded);
        staged = new StagedView(context, folded);
        VBox.setVgrow(staged, Priority.ALWAYS);
        queued = RunningView.note(
                Tone.INFO, "mdi2i-information-outline", "", context.messages().get("queued"));
        queued.setId("operation-queued");
        queued.getChildren().add(context.icon("queued.discard", "mdi2c-close", model.staged()::clear));
        setId("operation-strip");
        getStyleClass().addAll("panel", "operation-strip");
        Parts.style(this, PlanPreviewView.class, "Plan.css");
        Parts.style(this, OperationStrip.class, "Operation.css");
        setMinWidth(0);
        addEventFilter(MouseEvent.ANY, new DoubleClickGuard());
        setAccessibleRole(AccessibleRole.TOOL_BAR);
        setAccessibleText(context.messages().get("strip.name"));
        StagedPlanViewModel plan = model.staged();
        subscription = Subscription.combine(
                folded.subscribe((before, after) -> arrange()),
                // a new plan shows its details
                plan.staged().map(Optional::isPresent).subscribe(isStaged -> {
                    arrange();
                    folded.set(folded.get() && operating.get());
                }),
                Changes.follow(
                        this::arrange,
                        model.unfinished().pending(),
                        model.running().shown(),
                        plan.staged(),
                        plan.surveying(),
                        plan.replacement(),
                        plan.problem()));
    }

    /** Whether the panel has anything to show. */
    public ReadOnlyBooleanProperty needed() {
        return needed.getReadOnlyProperty();
    }

    /** Whether the details are collapsed. */
    public BooleanProperty folded() {
        return folded;
    }

    /** Folds an operation, unless a plan is staged. */
    public void makeRoom() {
        if (operating.get()) {
            folded.set(true);
        }
    }

    /** Removes an operation that is over. */
    public void dismissFinished() {
        model.running().dismiss();
    }

    /** Whether it shows a plan with its details, which needs the whole column. */
    public ReadOnlyBooleanProperty filling() {
        return filling.getReadOnlyProperty();
    }

    /** Whether it shows an operation, under way or ended, and no plan. */
    public ReadOnlyBooleanProperty operating() {
        return operating.getReadOnlyProperty();
    }

    /** Whether it shows nothing but an operation that is over. */
    public ReadOnlyBooleanProperty finished() {
        return finished.getReadOnlyProperty();
    }

    /** Called once per frame. */
    public void pulse(long elapsedWallMicros) {
        boolean wasShort = waitedMicros < PROGRESS_DELAY_MICROS;
        waitedMicros = model.staged().surveying().get() ? waitedMicros + elapsedWallMicros : 0;
        if (wasShort && waitedMicros >= PROGRESS_DELAY_MICROS) {
            arrange();
        }
        model.running().pulse(elapsedWallMicros);
        staged.update();
        unfinished.update();
    }

    public void dispose() {
        subscription.unsubscribe();
        unfinished.dispose();
        running.dispose();
        staged.dispose();
    }

    private void arrange() {
        List<Node> parts = new ArrayList<>();
        model.staged().replacement().get().ifPresent(asked -> parts.add(question(asked)));
        if (!model.unfinished().pending().get().isEmpty()) {
            parts.add(unfinished);
        }
        boolean hasPlan = model.staged().staged().get().isPresent()
                || model.staged().surveying().get() && waitedMicros >= PROGRESS_DELAY_MICROS;
        boolean showsPlan = hasPlan && !model.running().isUnderWay();
        // an operation that is over leaves its room to the next plan
        boolean isRunning = model.running()
                .shown()
                .get()
                .filter(shown -> !showsPlan || !shown.isOver())
                .isPresent();
        if (isRunning) {
            parts.add(running);
        }
        running.setBrief(showsPlan);
        VBox.setVgrow(running, showsPlan ? Priority.NEVER : Priority.ALWAYS);
        if (showsPlan) {
            parts.add(staged);
        } else if (model.staged().staged().get().isPresent()) {
            parts.add(queued);
        }
        model.staged().problem().get().ifPresent(problem -> parts.add(problem(problem)));
        if (!parts.equals(getChildren())) {
            getChildren().setAll(parts);
        }
        needed.set(!parts.isEmpty());
        finished.set(parts.equals(List.of(running))
                && model.running()
                        .shown()
                        .get()
                        .filter(OperationSummary::isOver)
                        .isPresent());
        operating.set(isRunning && !showsPlan);
        filling.set(showsPlan && !folded.get());
    }

    private Node question(Replacement asked) {
        OperationWords words = context.words();
        HBox note = RunningView.note(
                Tone.WARN,
                "mdi2a-alert",
                "",
                words.get("replace.question", words.kind(asked.staged()), words.kind(asked.offered())));
        note.setId("operation-replacement");
        RunningView.addButtons(
                note,
                context.button("replace.replace", "", () -> model.staged().answerReplacement(true), "accent"),
                context.button("replace.keep", "", () -> model.staged().answerReplacement(false)));
        return note;
    }

    private Node problem(StagingProblem problem) {
        String words = context.describe(problem);
        HBox note = RunningView.note(Tone.DANGER, "mdi2a-alert", "", words);
        note.setId("operation-problem");
        // offer Copy, because the text may contain a command that another person must run
        RunningView.addButtons(
                note,
                context.icon("problem.copy", "mdi2c-content-copy", () -> Clip.copy(words)),
                context.icon("problem.dismiss", "mdi2c-close", model.staged()::dismissProblem));
        return note;
    }
}
