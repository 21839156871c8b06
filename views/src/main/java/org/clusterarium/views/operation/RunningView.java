package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.operation.FailoverBlock;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Suspensions;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.ConfigObstacle;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.FindingWords;
import org.kordamp.ikonli.javafx.FontIcon;

/** The operation under way, or the one that ended: progress, what it waits for or why it failed, its lines, and its buttons. */
final class RunningView extends VBox {
    private static final int MAX_LINES = 120;
    /** The most slot ranges listed for stray keys. */
    private static final int MAX_SLOTS = 3;

    private final StripContext context;
    private final RunningOperationViewModel model;
    private final BooleanProperty folded;
    private final Pill phase = new Pill("", Tone.INFO);
    private final Label title = Parts.paragraph("", "operation-title");
    private final ProgressBar bar = new ProgressBar();
    private final Label figures = Parts.paragraph("", "operation-summary");
    private final PaceControl pace;
    private final HBox buttons = Parts.row("operation-buttons");
    private final VBox notes = Parts.column("operation-notes");
    private final VBox lines = Parts.column("operation-lines");
    private final DetailsScroll scroll = new DetailsScroll(lines);
    private final Subscription subscription;
    private boolean isBrief;
    /** Identifies the buttons that are shown, so that they are rebuilt only after a change. */
    private String shownButtons = "";

    private String shownLines = "";
    private int shownDone;

    RunningView(StripContext context, BooleanProperty folded) {
        this.context = context;
        this.folded = folded;
        model = context.model().running();
        setId("running-operation");
        getStyleClass().add("operation-part");
        phase.setId("operation-phase");
        figures.setId("operation-figures");
        bar.getStyleClass().add("operation-bar");
        pace = new PaceControl(context.words());
        pace.setOnChange(model::setPace);
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.setMinHeight(USE_PREF_SIZE);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        subscription = Subscription.combine(
                Changes.follow(this::arrange, folded),
                model.shown().subscribe(operation -> operation.ifPresent(this::show)),
                model.shown().map(any -> List.of(hasEndedWell(), isHeldUp())).subscribe(end -> arrange()),
                model.isHandOverUnsafe().subscribe(unsafe -> model.shown().get().ifPresent(this::show)),
                model.areKeysUncounted()
                        .subscribe(uncounted -> model.shown().get().ifPresent(this::show)),
                model.strayKeys().subscribe(left -> {
                    model.shown().get().ifPresent(this::show);
                    arrange();
                }));
    }

    /** Sets whether only title and buttons are shown, to leave room for the next plan. */
    void setBrief(boolean brief) {
        if (isBrief != brief) {
            isBrief = brief;
            arrange();
        }
    }

    private boolean hasEndedWell() {
        return model.shown()
                .get()
                .filter(known -> known.phase() == OperationPhase.DONE && !known.isInDoubt() && !hasKeysLeft())
                .isPresent();
    }

    /** Whether a finished repair has left keys where no client reads them. */
    private boolean hasKeysLeft() {
        return !model.strayKeys().get().isEmpty();
    }

    /** Whether it has failed or waits. The reason then matters more than the figures. */
    private boolean isHeldUp() {
        return model.shown()
                .get()
                .filter(known -> known.hasFailed()
                        || !known.isOver() && known.progress().awaited().isPresent())
                .isPresent();
    }

    private void arrange() {
        getChildren().setAll(StripContext.row(title, Parts.gap(), phase, context.fold(folded)));
        if (!isBrief && folded.get() && isHeldUp()) {
            getChildren().addAll(notes, StripContext.filler());
        } else if (!isBrief && !(folded.get() && hasEndedWell())) {
            getChildren().addAll(bar, figures, notes, folded.get() ? StripContext.filler() : scroll, pace);
        } else if (!isBrief) {
            // the only copy of the replaced data is there
            model.shown().get().stream()
                    .flatMap(known -> known.progress().state().result().confirmed().stream())
                    .filter(check -> check.what() == CheckResult.CHECKED_SAVED_FIRST)
                    .forEach(saved -> getChildren()
                            .add(note(
                                    Tone.INFO,
                                    "mdi2c-content-save",
                                    "",
                                    context.words()
                                            .get(
                                                    "running.checked",
                                                    context.words().reason(saved)))));
        }
        getChildren().add(buttons);
    }

    void dispose() {
        subscription.unsubscribe();
    }

    private void show(OperationSummary operation) {
        Plan plan = operation.progress().state().operation().plan();
        OperationWords words = context.words(plan);
        OperationPhase now = operation.phase();
        boolean isUncounted = model.areKeysUncounted().getValue();
        boolean isInDoubt = operation.isInDoubt() || isUncounted;
        Tone tone = isInDoubt || hasKeysLeft() ? Tone.WARN : tone(now);
        String remaining = isUncounted ? "uncounted" : "unsaved";
        String doubt = switch (operation.progress().state().result().verdict()) {
            case VERIFIED, NOT_SAVED -> remaining;
            case NOT_VERIFIED, UNFINISHED -> "unverified";
            case CHECK_FAILED -> "checkFailed";
        };
        String usual = hasKeysLeft() ? "keysLeft" : now.name().toLowerCase(Locale.ROOT);
        phase.setText(words.get("phase." + (isInDoubt ? doubt : usual)));
        phase.setTone(tone);
        title.setText(words.kind(plan));
        bar.setProgress(operation.fraction());
        bar.setAccessibleText(title.getText());
        Pill.setTone(bar, tone);
        figures.setText(figures(words, operation));
        Parts.show(pace, model.hasPace());
        pace.show(operation.progress().pace());
        showButtons(operation);
        showNotes(words, operation);
        showLines(operation);
    }

    private static Tone tone(OperationPhase phase) {
        return switch (phase) {
            case DONE -> Tone.OK;
            case FAILED, FAILING -> Tone.DANGER;
            case PAUSED, PAUSING, INTERRUPTED, CANCELLING -> Tone.WARN;
            case CANCELLED -> Tone.MUTED;
            case READY, RUNNING -> Tone.INFO;
        };
    }

    private String figures(OperationWords words, OperationSummary operation) {
        OperationProgress progress = operation.progress();
        List<String> parts = new ArrayList<>();
        int steps = progress.state().operation().steps().size();
        parts.add(
                progress.allSlots() > 0
                        ? words.get(
                                "running.slots", words.count(progress.doneSlots()), words.count(progress.allSlots()))
                        : words.get(
                                "running.steps",
                                progress.state().steps(StepStatus.DONE).size(),
                                steps));
        if (operation.isOver()) {
            parts.add(words.get("running.took", words.duration(progress.elapsedMillis())));
        } else if (progress.remainingMillis().isPresent()
                && !operation.needsLostMaster(context.moment().snapshot().get())) {
            parts.add(words.get(
                    "running.left", words.timeLeft(progress.remainingMillis().getAsLong())));
        }

        if (progress.movedKeys() > 0) {
            parts.add(
                    1,
                    words.get(
                            progress.estimated() ? "running.keys.estimated" : "running.keys",
                            words.count(progress.movedKeys()),
                            progress.movedKeys()));
            parts.add(2, words.get("running.rate", words.count(Math.round(progress.keysPerSecond()))));
        }
        return String.join(" · ", parts);
    }

    private void showButtons(OperationSummary operation) {
        String contentKey = operation.phase()
                + operation.progress().state().operation().id()
                + hasMetForeignKeys(operation)
                + needsNewPlan(operation);
        if (contentKey.equals(shownButtons)) {
            return;
        }
        shownButtons = contentKey;
        Button pause = context.button("running.pause", "mdi2p-pause", model::pause);
        Button resume = context.button("running.resume", "mdi2p-play", model::resume, "accent");
        Button retry = context.button("running.retry", "", model::resume);
        Button cancel = context.buttonWithHelp("running.cancel", "mdi2s-stop", model::cancel);
        Button back = context.buttonWithHelp("running.back", "mdi2u-undo-variant", model::stageUndo);
        Button undo = context.buttonWithHelp("running.undo", "mdi2u-undo-variant", model::stageUndo);
        Button close = context.button("running.close", "", model::dismiss);
        Button end = context.buttonWithHelp("running.end", "", model::end);
        boolean failsAgain = hasMetForeignKeys(operation)
                || needsNewPlan(operation)
                || !operation.progress().state().result().losses().isEmpty();
        boolean canUndo = operation.canBeUndone();
        Button advised = failsAgain ? end : retry;
        if (hasFailedWith(operation, Drift.RESTARTED_SINCE) && !hasFailedWith(operation, MoveObstacle.SLOTS_FAILED)) {
            advised = canUndo ? back : end;
        }
        advised.getStyleClass().add("accent");
        pause.setDisable(operation.phase() == OperationPhase.PAUSING);
        cancel.setDisable(operation.phase() == OperationPhase.CANCELLING);
        buttons.getChildren()
                .setAll(
                        switch (operation.phase()) {
                            case READY, RUNNING, PAUSING -> List.of(pause, cancel);
                            case PAUSED -> List.of(resume, cancel);
                            case CANCELLING, FAILING -> List.of(cancel);
                            case FAILED -> canUndo ? List.of(retry, back, end) : List.of(retry, end);
                            case INTERRUPTED -> List.of(resume, canUndo ? back : cancel);
                            case DONE, CANCELLED -> canUndo ? List.of(undo, close) : List.of(close);
                        });
    }

    private static boolean needsNewPlan(OperationSummary operation) {
        return operation.progress().state().isOutdated()
                || operation.progress().problem().stream()
                        .flatMap(Reason::all)
                        .anyMatch(why -> why.what() == Drift.SLOTS_TAKEN);
    }

    /** What helps where another try cannot. */
    private static String wayOut(OperationWords words, OperationSummary operation) {
        if (needsNewPlan(operation)) {
            return words.get("running.failed.roleChanged");
        }
        if (hasFailedWith(operation, MoveObstacle.FOREIGN_KEY)) {
            return words.get("running.failed.twoValues");
        }
        return hasFailedWith(operation, StepObstacle.KEYS_IN_THE_WAY) ? words.get("running.failed.keysInTheWay") : "";
    }

    private static boolean hasMetForeignKeys(OperationSummary operation) {
        return hasFailedWith(operation, StepObstacle.KEYS_IN_THE_WAY)
                || hasFailedWith(operation, MoveObstacle.FOREIGN_KEY);
    }

    private static boolean hasFailedWith(OperationSummary operation, ReasonCode obstacle) {
        return operation.lines().stream()
                .flatMap(line -> line.reason().stream())
                .flatMap(Reason::all)
                .anyMatch(reason -> reason.what() == obstacle);
    }

    private void showNotes(OperationWords words, OperationSummary operation) {
        Optional<PlanStep.HandOver> host = operation.handOver();
        String reason = operation.lines().stream()
                .flatMap(line -> line.reason().stream())
                .findFirst()
                .map(words::failure)
                .orElse("");
        boolean interrupted = operation.phase() == OperationPhase.INTERRUPTED;
        boolean hasEnded = operation.isOver() || operation.phase() == OperationPhase.FAILED;
        String awaited = hasEnded
                ? ""
                : operation.progress().awaited().map(words::reason).orElse("");
        String problem = operation.progress().problem().map(words::failure).orElse("");
        List<Finding> keysLeft = model.strayKeys().get();
        Optional<NodeAddress> sentinel = operation.sentinelToRestart();
        OperationState state = operation.progress().state();
        boolean isDone = state.phase() == OperationPhase.DONE;
        boolean awaitsReplica = operation
                .progress()
                .awaited()
                .filter(why -> why.what() == StepObstacle.HEIR_MISSING || why.what() == StepObstacle.HEIR_NOT_READY)
                .isPresent();
        List<String> unrestored = hasEnded ? unrestoredSettings(words, state) : List.of();
        Optional<String> halfMoved = Suspensions.notice(state).map(words::reason);
        String contentKey = host + "" + unrestored + halfMoved
                + model.isHandOverUnsafe().getValue() + awaitsReplica + sentinel + reason
                + interrupted + awaited + problem + keysLeft
                + model.areKeysUncounted().getValue() + isDone
                + (isDone ? state.operation().id() : "");
        if (contentKey.equals(notes.getUserData())) {
            return;
        }
        notes.setUserData(contentKey);
        List<Node> shown = notes.getChildren();
        shown.clear();
        if (!reason.isEmpty()) {
            String next = awaitsReplica ? words.get("running.failed.awaitsReplica") : wayOut(words, operation);
            shown.add(note(Tone.DANGER, "mdi2a-alert-octagon", words.get("running.failed", reason), next));
        } else if (interrupted) {
            shown.add(note(Tone.WARN, "mdi2a-alert", "", words.get("running.interrupted.help")));
        }
        if (isDone) {
            shown.addAll(verification(words, state));
        }
        unrestored.forEach(setting -> shown.add(warning(setting)));
        halfMoved.map(RunningView::warning).ifPresent(shown::add);
        if (!problem.isEmpty()) {
            shown.add(note(Tone.DANGER, "mdi2a-alert-octagon", "", words.get("running.problem", problem)));
        }
        if (!keysLeft.isEmpty()) {
            shown.add(keysLeftNote(words, keysLeft));
        }
        if (!awaited.isEmpty()) {
            shown.add(waitingNote(words, awaited, operation.progress()));
        }
        host.ifPresent(free -> shown.add(handOver(words, free)));
        sentinel.ifPresent(free -> shown.add(handOver(
                words.get("running.handOver.sentinel", words.name(free)),
                words.get("running.handOver.sentinel.help"))));
    }

    private List<HBox> verification(OperationWords words, OperationState state) {
        List<HBox> all = new ArrayList<>();
        // one reason of each kind, because a silent server must not hide missing keys
        state.result().unverifiedReasons().stream()
                .collect(Collectors.toMap(Reason::what, doubt -> doubt, (first, later) -> first, LinkedHashMap::new))
                .values()
                .forEach(doubt -> all.add(warning(words.get("running.unverified", words.reason(doubt)))));
        if (model.areKeysUncounted().getValue()) {
            all.add(warning(words.get("running.uncounted")));
        }
        state.result()
                .unsaved()
                .forEach(unsaved -> all.add(warning(words.get("running.unsaved", words.reason(unsaved)))));
        if (state.result().unverifiedReasons().isEmpty()) {
            // use green only if the change was also saved; otherwise a restart brings the old value back
            Tone tone = state.result().unsaved().isEmpty() ? Tone.OK : Tone.MUTED;
            all.add(note(
                    tone,
                    "mdi2c-check-circle",
                    "",
                    words.get("running.checked", words.reasons(state.result().confirmed()))));
        }
        return all;
    }

    /** One sentence for each setting that the operation has changed for a while, and has not restored. */
    private static List<String> unrestoredSettings(OperationWords words, OperationState state) {
        Stream<String> priorities = state.unrestoredPriorities().values().stream()
                .map(step -> words.get(
                        "running.priorityLeft",
                        words.name(step.replica()),
                        step.priority(),
                        Integer.toString(step.before())));
        return Stream.concat(priorities, FailoverBlock.warnings(state).stream().map(words::reason))
                .toList();
    }

    private HBox keysLeftNote(OperationWords words, List<Finding> keysLeft) {
        FindingWords findings = new FindingWords(context.messages().locale(), words::name, MAX_SLOTS);
        String left = String.join("\n", findings.describeGrouped(keysLeft).values());
        return note(Tone.WARN, "mdi2a-alert", left, words.get("running.keysLeft.help"));
    }

    private static HBox warning(String text) {
        return note(Tone.WARN, "mdi2a-alert", "", text);
    }

    private HBox handOver(OperationWords words, PlanStep.HandOver free) {
        String nodes = words.names(free.nodes());
        if (model.isHandOverUnsafe().getValue()) {
            HBox warning =
                    handOver(words.get("running.handOver.unsafe", nodes), words.get("running.handOver.unsafe.help"));
            Pill.setTone(warning, Tone.DANGER);
            return warning;
        }
        return free.nodes().size() == 1
                ? handOver(words.get("running.handOver.one", nodes), words.get("running.handOver.one.help", nodes))
                : handOver(
                        words.get("running.handOver", context.hostName(free.host())),
                        words.get("running.handOver.help", nodes));
    }

    private HBox handOver(String what, String help) {
        HBox note = note(Tone.INFO, "mdi2a-account-wrench", what, help);
        Button done = context.button("running.handOver.done", "mdi2c-check", model::proceed, "accent");
        done.setId("operation-hand-over-done");
        addButtons(note, done);
        return note;
    }

    /** @param isQuestion whether the user can accept what the operation waits for */
    private HBox waitingNote(OperationWords words, String awaited, OperationProgress progress) {
        if (!progress.waitsForPerson()) {
            return note(Tone.INFO, "mdi2t-timer-sand", "", words.get("running.waits", awaited));
        }
        String key =
                progress.awaited().filter(ConfigObstacle::isAboutApplications).isPresent()
                        ? "running.applications"
                        : "running.differs";
        HBox note = note(Tone.WARN, "mdi2a-alert", words.get(key, awaited), words.get(key + ".help"));
        Button accept = context.button(key + ".accept", "mdi2c-check", model::proceed);
        accept.setId("operation-accept-difference");
        addButtons(note, accept);
        return note;
    }

    static HBox note(Tone tone, String icon, String strong, String text) {
        VBox texts = new VBox();
        for (String line : List.of(strong, text)) {
            Label label = Parts.paragraph(line, line.equals(strong) ? "strong" : "operation-note-text");
            if (!line.isEmpty()) {
                texts.getChildren().add(label);
            }
        }
        HBox.setHgrow(texts, Priority.ALWAYS);
        HBox note = Parts.row("operation-note", new FontIcon(icon), texts);
        Pill.setTone(note, tone);
        return note;
    }

    /** Adds buttons below the text of a {@link #note}. */
    static void addButtons(HBox note, Node... buttons) {
        ((VBox) note.getChildren().getLast()).getChildren().add(Parts.flow(buttons));
    }

    private void showLines(OperationSummary operation) {
        String contentKey = operation.progress().state().operation().id()
                + operation.lines().size();
        List<OperationSummary.Line> all = operation
                .lines()
                .subList(0, Math.min(MAX_LINES, operation.lines().size()));
        if (!contentKey.equals(shownLines)) {
            shownLines = contentKey;
            Plan plan = operation.progress().state().operation().plan();
            lines.getChildren().clear();
            all.forEach(line -> lines.getChildren().add(new RunningLine(context, plan, line.what())));
        }
        for (int i = 0; i < all.size(); i++) {
            ((RunningLine) lines.getChildren().get(i)).show(all.get(i), operation);
        }
        int done = (int)
                all.stream().takeWhile(line -> line.status() == StepStatus.DONE).count();
        if (done != shownDone) {
            shownDone = done;
            // include the previous line, for context
            scroll.reveal(lines.getChildren().get(Math.max(0, done - 1)));
        }
    }
}
