package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.PlanPreview.MovePreview;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.plan.PlanPreviewView;
import org.clusterarium.views.plan.PlanStory;

/** The details of a staged plan: its result, the cautions, the steps, and the notes that hold for every such plan. */
final class StagedBody {
    /** More lines than this are only counted. */
    private static final int MAX_LINES = 120;

    private final StripContext context;
    private final Map<List<NodeId>, SlotCountField> counts;
    private final OperationWords words;
    private final Region steps;
    private final Region nodes;
    private final Region risks;
    private final Node details;
    private final boolean changesNodes;

    /** @param counts the number field of each source and target. It outlives this body, so that a late figure does not erase what the user is typing */
    StagedBody(
            StripContext context, StagedPlan plan, PlanPreviewView preview, Map<List<NodeId>, SlotCountField> counts) {
        this.context = context;
        this.counts = counts;
        counts.keySet()
                .retainAll(plan.plan().moves().stream().map(StagedBody::ends).collect(Collectors.toSet()));
        words = context.words(plan.plan());

        PlanStory story = context.storyBuilder().build(plan.plan(), plan.preview());
        steps = steps(plan);
        nodes = preview.nodes(story);
        risks = risks(plan, preview, story);
        details = preview.details(story);
        changesNodes = !story.nodes().isEmpty();
    }

    List<Node> parts() {
        Region result = section("staged.nodes", nodes, "staged-nodes");
        Parts.show(result, changesNodes);
        return List.of(
                result,
                section("staged.risks", risks, "staged-risks"),
                section("staged.moves", steps, "staged-steps"),
                details);
    }

    private Region section(String title, Region content, String id) {
        VBox box = Parts.column("operation-section", Parts.label(words.get(title), "section-title"), content);
        box.setId(id);
        return box;
    }

    // what will be done

    private Region steps(StagedPlan plan) {
        VBox box = Parts.column("operation-section");
        List<Node> lines = box.getChildren();
        List<PlanStep> steps = plan.plan().steps();
        int move = 0;
        for (PlanStep step : steps.subList(0, Math.min(MAX_LINES, steps.size()))) {
            if (step instanceof PlanStep.MoveSlots) {
                MovePreview moved = plan.preview().moves().get(move++);
                lines.addAll(List.of(move(plan, moved.move()), amounts(plan, moved), slots(moved.move())));
                words.why(plan.plan(), moved.move())
                        .map(PlanPreviewView::reason)
                        .ifPresent(lines::add);
            } else {
                lines.add(step(plan, step));
            }
        }
        if (steps.size() > MAX_LINES) {
            lines.add(Parts.paragraph(words.get("staged.more", words.count(steps.size() - MAX_LINES)), "muted"));
        }
        return box;
    }

    private HBox move(StagedPlan plan, SlotMove move) {
        FlowPane pair = context.pair(plan.plan(), move);
        HBox.setHgrow(pair, Priority.ALWAYS);
        HBox line = Parts.row("operation-line", pair);
        if (plan.draft().isPresent()) {
            line.getChildren().add(remove(() -> context.model().staged().remove(move)));
        }
        return line;
    }

    /** The number of slots, which can be changed while the plan is a draft, and the figures that were taken. */
    private Node amounts(StagedPlan plan, MovePreview move) {
        List<String> figures = new ArrayList<>();
        move.keys().ifPresent(keys -> figures.add(words.get("figure.keys", words.count(keys))));
        move.bytes().ifPresent(bytes -> figures.add(words.bytes(bytes)));
        Label slots = Parts.fixedLabel(words.get(
                        "figure.slots",
                        plan.draft().isEmpty() ? words.count(move.move().slots().size()) : "")
                .strip());
        HBox line = Parts.row(
                "operation-line", slots, Parts.paragraph(figures.isEmpty() ? "" : "· " + String.join(" · ", figures)));
        if (plan.draft().isPresent()) {
            line.getChildren().add(1, number(move.move()));
        }
        return line;
    }

    private SlotCountField number(SlotMove move) {
        SlotCountField field = counts.computeIfAbsent(
                ends(move),
                any -> new SlotCountField(
                        words.get("staged.count"), context.model().staged()));
        field.show(move);
        return field;
    }

    private static List<NodeId> ends(SlotMove move) {
        return List.of(move.source(), move.target());
    }

    /** The label with a move's slot ranges. It goes below the nodes, whose names may leave no room beside them. */
    private Label slots(SlotMove move) {
        String listed = words.slots(move.slots());
        String all = words.slots(move.slots(), MAX_LINES);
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

    private HBox step(StagedPlan plan, PlanStep step) {
        HBox line = Parts.row(
                "operation-line",
                Parts.paragraph(words.step(step), isWaiting(step) ? "muted" : "operation-step"),
                Parts.gap());
        if (step instanceof PlanStep.Replicate replicate && plan.draft().isPresent()) {
            line.getChildren().add(remove(() -> context.model().staged().removeReplica(replicate.node())));
        }
        return line;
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
            box.getChildren().add(Parts.paragraph(words.reason(difference.reason())));
        }
        // for a stale plan, do not say that there are no risks: the cluster has changed since the checks
        if (box.getChildren().isEmpty() || !story.warnings().isEmpty()) {
            box.getChildren().add(preview.warnings(story));
        }
        return box;
    }
}
