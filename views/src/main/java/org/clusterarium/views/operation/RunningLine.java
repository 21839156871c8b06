package org.clusterarium.views.operation;

import java.util.Locale;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.kordamp.ikonli.javafx.FontIcon;

/** One line of a running operation: a pair of nodes with the slots that moved, or another step. */
final class RunningLine extends HBox {
    private final OperationWords words;
    private final FontIcon icon = new FontIcon("mdi2c-circle-outline");
    private final ProgressBar bar = new ProgressBar(0);
    private final Label figures = Parts.fixedLabel("", "operation-figure");
    private final Label status = Parts.fixedLabel("", "small");
    private final Label successors = Parts.paragraph("", "muted");
    private final boolean move;

    RunningLine(StripContext context, Plan plan, PlanStep what) {
        words = context.words(plan);
        getStyleClass().add("operation-line");
        move = what instanceof PlanStep.MoveSlots;
        bar.getStyleClass().add("operation-bar");
        getChildren().add(icon);
        VBox content = new VBox();
        if (what instanceof PlanStep.MoveSlots moved) {
            Label slots = Parts.label(words.slots(moved.move().slots()), "muted");
            content.getChildren()
                    .addAll(
                            context.pair(plan, moved.move()),
                            successors,
                            slots,
                            Parts.row("operation-line", bar, figures));
        } else {
            content.getChildren().add(Parts.paragraph(words.step(what)));
        }
        content.getChildren().add(status);
        HBox.setHgrow(content, Priority.ALWAYS);
        getChildren().add(content);
    }

    void show(OperationSummary.Line line, OperationSummary operation) {
        successors.setText(line.successors().entrySet().stream()
                .map(change ->
                        words.get("running.successor", words.name(change.getValue()), words.name(change.getKey())))
                .collect(Collectors.joining("\n")));
        Parts.show(successors, !line.successors().isEmpty());
        boolean isLeftOut = operation.isOver() && line.status() == StepStatus.PENDING;
        status.setText(words.get(
                isLeftOut ? "status.leftOut" : "status." + line.status().name().toLowerCase(Locale.ROOT)));
        icon.setIconLiteral(icon(line.status()));
        Tone tone = operation.isInDoubt() ? Tone.MUTED : tone(line.status());
        Pill.setTone(this, tone);
        Pill.setTone(bar, tone);
        Pill.setTone(status, tone);
        if (move) {
            bar.setProgress((double) line.done() / line.all());
            figures.setText(words.get("running.slots", words.count(line.done()), words.count(line.all())));
        }
    }

    private static String icon(StepStatus status) {
        return switch (status) {
            case PENDING -> "mdi2c-circle-outline";
            case BEGUN -> "mdi2p-play-circle-outline";
            case DONE -> "mdi2c-check-circle";
            case FAILED -> "mdi2a-alert-octagon";
            case INTERRUPTED -> "mdi2a-alert";
        };
    }

    private static Tone tone(StepStatus status) {
        return switch (status) {
            case PENDING -> Tone.MUTED;
            case BEGUN -> Tone.INFO;
            case DONE -> Tone.OK;
            case FAILED -> Tone.DANGER;
            case INTERRUPTED -> Tone.WARN;
        };
    }
}
