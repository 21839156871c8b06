package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import javafx.geometry.HPos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.PlanPreview.MovePreview;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.plan.PlanPreviewView;
import org.clusterarium.views.plan.PlanStory;
import org.kordamp.ikonli.javafx.FontIcon;

/** The details of a staged plan: what will be done, the nodes before and after, and what to know. */
final class StagedBody {
    /** More lines than this are only counted. */
    private static final int MOST_LINES = 120;

    private final StripContext context;
    private final OperationWords words;
    private final Region steps;
    private final Region nodes;
    private final Region risks;

    StagedBody(StripContext context, StagedPlan plan) {
        this.context = context;
        words = context.words(plan.plan());
        PlanPreviewView preview = new PlanPreviewView(context.messages().locale());
        PlanStory story = context.teller().tell(plan.plan(), plan.preview());
        steps = steps(plan);
        nodes = preview.nodes(story);
        risks = risks(plan, preview, story);
    }

    /** Beside each other, each scrolled by itself; or below each other, scrolled as one. */
    Region arranged(boolean stacked) {
        if (stacked) {
            VBox all = Parts.column(
                    "operation-stack",
                    title("staged.moves"),
                    steps,
                    title("staged.nodes"),
                    nodes,
                    title("staged.risks"),
                    risks);
            return new DetailsScroll(all);
        }
        return Parts.row(
                "operation-body",
                section("staged.moves", steps, "staged-steps"),
                section("staged.nodes", nodes, "staged-nodes"),
                section("staged.risks", risks, "staged-risks"));
    }

    private Label title(String key) {
        return Parts.label(words.get(key), "section-title");
    }

    private Region section(String title, Region content, String id) {
        DetailsScroll scroll = new DetailsScroll(content);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox box = Parts.column("operation-section", title(title), scroll);
        box.setId(id);
        HBox.setHgrow(box, Priority.ALWAYS);
        return box;
    }

    private static GridPane grid(boolean... growing) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("operation-grid");
        for (boolean grows : growing) {
            ColumnConstraints column = new ColumnConstraints();
            column.setHgrow(grows ? Priority.ALWAYS : Priority.NEVER);
            grid.getColumnConstraints().add(column);
        }
        return grid;
    }

    /** @param key empty for figures that were not taken */
    private Label column(String key) {
        Label label = figure(key.isEmpty() ? "" : words.get(key));
        label.getStyleClass().addAll("muted", "small");
        return label;
    }

    private static Label figure(String text) {
        Label label = Parts.fixedLabel(text, "operation-figure");
        GridPane.setHalignment(label, HPos.RIGHT);
        return label;
    }

    // what will be done

    private Region steps(StagedPlan plan) {
        GridPane grid = grid(false, false, false, true, false, false, false, false);
        List<PlanStep> steps = plan.plan().steps();
        int move = 0;
        int row = 0;
        if (!plan.plan().moves().isEmpty()) {
            grid.addRow(
                    row++,
                    new Label(),
                    new Label(),
                    new Label(),
                    new Label(),
                    column("column.slots"),
                    column(plan.preview().movedKeys().isPresent() ? "column.keys" : ""),
                    column(plan.preview().movedBytes().isPresent() ? "column.bytes" : ""));
        }
        for (PlanStep step : steps.subList(0, Math.min(MOST_LINES, steps.size()))) {
            if (step instanceof PlanStep.MoveSlots) {
                MovePreview moved = plan.preview().moves().get(move++);
                addMove(grid, row++, plan, moved);
                grid.add(slots(moved.move()), 0, row++, 7, 1);
                Optional<String> why = words.why(plan.plan(), moved.move());
                if (why.isPresent()) {
                    grid.add(PlanPreviewView.reason(why.get()), 0, row++, 7, 1);
                }
            } else {
                addStep(grid, row++, plan, step);
            }
        }
        if (steps.size() > MOST_LINES) {
            String more = words.get("staged.more", words.count(steps.size() - MOST_LINES));
            grid.add(Parts.label(more, "muted"), 0, row, 8, 1);
        }
        return grid;
    }

    private void addMove(GridPane grid, int row, StagedPlan plan, MovePreview move) {
        grid.addRow(
                row,
                context.tag(plan.plan(), move.move().source()),
                new FontIcon("mdi2a-arrow-right"),
                context.tag(plan.plan(), move.move().target()),
                new Label(),
                figure(words.count(move.move().slots().size())),
                figure(move.keys().isPresent() ? words.count(move.keys().getAsLong()) : ""),
                figure(move.bytes().isPresent() ? words.bytes(move.bytes().getAsLong()) : ""));
        if (plan.draft().isPresent()) {
            grid.add(remove(() -> context.model().staged().remove(move.move())), 7, row);
        }
    }

    /** Below the nodes, whose names may leave no room beside them. */
    private Label slots(SlotMove move) {
        String listed = words.slots(move.slots());
        String all = words.slots(move.slots(), MOST_LINES);
        Label slots = Parts.paragraph(listed, "operation-slots");
        if (!all.equals(listed)) {
            Tooltip tooltip = new Tooltip(all);
            tooltip.setWrapText(true);
            slots.setTooltip(tooltip);
        }
        slots.setAccessibleText(
                words.get("staged.move.accessible", all, words.name(move.source()), words.name(move.target())));
        return slots;
    }

    private void addStep(GridPane grid, int row, StagedPlan plan, PlanStep step) {
        Label label = Parts.label(words.step(step), isWaiting(step) ? "muted" : "operation-step");
        label.setWrapText(true);
        grid.add(label, 0, row, 7, 1);
        if (step instanceof PlanStep.Replicate replicate && plan.draft().isPresent()) {
            grid.add(remove(() -> context.model().staged().removeReplica(replicate.node())), 7, row);
        }
    }

    private static boolean isWaiting(PlanStep step) {
        return step instanceof PlanStep.AwaitAgreement
                || step instanceof PlanStep.AwaitReplica
                || step instanceof PlanStep.AwaitReturn
                || step instanceof PlanStep.AwaitClients
                || step instanceof PlanStep.VerifyRestart;
    }

    private Button remove(Runnable action) {
        Button button = context.icon("staged.remove", "mdi2c-close", action);
        button.getStyleClass().add("operation-remove");
        return button;
    }

    /** How the cluster has changed since, then the risks. */
    private Region risks(StagedPlan plan, PlanPreviewView preview, PlanStory story) {
        VBox box = Parts.column("plan-list");
        for (PlanStaleness.Difference difference : plan.staleness().differences()) {
            Pill pill = new Pill(words.get("staged.stale"), difference.blocking() ? Tone.DANGER : Tone.WARN);
            Label text = Parts.paragraph(words.reason(difference.reason()));
            HBox.setHgrow(text, Priority.ALWAYS);
            HBox line = Parts.row("plan-line", pill, text);
            box.getChildren().add(line);
        }
        box.getChildren().add(preview.warnings(story));
        return box;
    }
}
