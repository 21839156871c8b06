package org.clusterarium.views.operation;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.UnfinishedOperation;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.Pill.Tone;

/** An operation that an earlier session left unfinished: what the cluster shows of it, and the decision about it. */
final class UnfinishedBar extends VBox {
    private final StripContext context;
    private final OperationsViewModel model;
    private final DateTimeFormatter clock;
    private final Subscription subscription;
    private Optional<Obstacle> shownObstacle = Optional.empty();

    UnfinishedBar(StripContext context) {
        this.context = context;
        model = context.model();
        setId("left-operations");
        getStyleClass().add("operation-part");
        clock = DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM)
                .withLocale(context.messages().locale())
                .withZone(ZoneId.systemDefault());
        subscription = Changes.follow(
                this::build,
                model.unfinished().pending(),
                model.unfinished().problem(),
                model.unfinished().busy());
    }

    void dispose() {
        subscription.unsubscribe();
    }

    private void build() {
        getChildren().clear();
        List<UnfinishedOperation> pending = model.unfinished().pending().get();
        if (pending.isEmpty()) {
            return;
        }
        OperationWords words = context.words();
        UnfinishedOperation operation = pending.getFirst();
        String more = pending.size() > 1 ? " · " + words.get("left.more", pending.size() - 1) : "";
        HBox note = RunningView.note(
                Tone.WARN, "mdi2a-alert", title(words, operation) + more, recoveryText(words, operation.recovery()));
        boolean busy = model.unfinished().busy().get();
        Button resume = context.button("left.resume", "mdi2p-play", () -> model.resume(operation), "accent");
        Button back = context.button("left.back", "mdi2u-undo-variant", () -> model.rollBack(operation));
        Button leave = context.buttonWithHelp(
                "left.leave", "", () -> model.unfinished().leave(operation));
        leave.setDisable(busy);
        shownObstacle = model.obstacleToChange();
        Optional<String> obstacle = busy ? Optional.of(words.get("left.busy")) : shownObstacle.map(words::obstacle);
        HBox resumeHolder = StripContext.holder(resume);
        HBox backHolder = StripContext.holder(back);
        StripContext.allow(
                resumeHolder,
                resume,
                obstacle.or(() -> obstacleToResume(words, operation)),
                words.get("left.resume.help"));
        StripContext.allow(backHolder, back, obstacle, words.get("left.back.help"));
        List<Node> buttons = new ArrayList<>(List.of(resumeHolder, backHolder, leave));
        if (shownObstacle.equals(Optional.of(Obstacle.OBSERVE))) {
            buttons.add(context.button("staged.operate", "", context.operate()));
        }
        RunningView.addButtons(note, buttons.toArray(Node[]::new));
        getChildren().add(note);
        model.unfinished()
                .problem()
                .get()
                .ifPresent(problem -> getChildren()
                        .add(RunningView.note(Tone.DANGER, "mdi2a-alert-octagon", "", words.problem(problem))));
    }

    /** Rebuilds the bar if the connection's mode has changed. Called once per frame. */
    void update() {
        if (!getChildren().isEmpty() && !model.obstacleToChange().equals(shownObstacle)) {
            build();
        }
    }

    private String title(OperationWords words, UnfinishedOperation operation) {
        OperationState state = operation.state();
        return words.get(
                "left.title",
                words.kind(state.operation().plan()),
                clock.format(Instant.ofEpochMilli(operation.startedMillis())),
                state.steps(StepStatus.DONE).size(),
                state.operation().steps().size());
    }

    private static String recoveryText(OperationWords words, Recovery recovery) {
        if (recovery.isComplete()) {
            return words.get("left.complete");
        }
        boolean hasBegunStep =
                recovery.steps().stream().anyMatch(step -> step.verdict() == Recovery.StepAdvice.Verdict.TO_COMPLETE);
        return recovery.left().isEmpty()
                ? words.get(hasBegunStep ? "left.begun" : "left.clean")
                : words.get("left.shows", words.reasons(recovery.left()));
    }

    private static Optional<String> obstacleToResume(OperationWords words, UnfinishedOperation operation) {
        List<Reason> reasons = operation.recovery().steps().stream()
                .flatMap(step -> step.reason().stream())
                .distinct()
                .limit(3)
                .toList();
        return reasons.isEmpty() ? Optional.empty() : Optional.of(words.get("left.blocked", words.reasons(reasons)));
    }
}
