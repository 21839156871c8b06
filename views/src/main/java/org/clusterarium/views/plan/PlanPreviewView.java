package org.clusterarium.views.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.control.NodeGlyph;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.ShardStyle;
import org.clusterarium.views.plan.PlanStory.NodeLine;
import org.clusterarium.views.plan.PlanStory.Warning;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/** What a plan would do: figures, risks, every node before and after, the steps. As high as its content; put it into a scroll pane. */
public final class PlanPreviewView extends VBox {
    private static final int MAX_NODES = 40;
    private static final int MAX_STEPS = 60;

    private final Messages texts;
    private final Quantities quantities;

    public PlanPreviewView(Locale language) {
        texts = Messages.of(PlanWords.class, "Plan", language);
        quantities = new Quantities(language);
        getStyleClass().add("plan-preview");
        Parts.style(this, PlanPreviewView.class, "Plan.css");
    }

    /** Shows a plan. */
    public void show(PlanStory story) {
        List<Node> parts = new ArrayList<>();
        parts.add(figures(story));
        parts.add(section("section.risks"));
        parts.add(warnings(story));
        if (!story.nodes().isEmpty()) {
            boolean showsSlots = story.nodes().stream().anyMatch(node -> node.before() + node.after() > 0);
            parts.add(section(showsSlots ? "section.nodes" : "section.roles"));
            parts.add(nodes(story));
        }
        parts.add(section("section.steps"));
        parts.add(steps(story.steps()));
        getChildren().setAll(parts);
    }

    private Label section(String key) {
        return Parts.label(texts.get(key), "section-title");
    }

    private static Node figures(PlanStory story) {
        FlowPane row = new FlowPane();
        row.getStyleClass().add("plan-figures");
        for (PlanStory.Figure figure : story.figures()) {
            Label value = Parts.label(figure.value(), "plan-figure");
            Label unit = Parts.label(figure.unit(), "muted");
            HBox both = Parts.row("plan-figure-box", value, unit);
            row.getChildren().add(both);
        }
        return row;
    }

    /** Builds only the risks, for a view that lays out the other parts itself. */
    public Node warnings(PlanStory story) {
        return Parts.column("plan-list", risks(story), reason(story.examined()));
    }

    private Node risks(PlanStory story) {
        if (story.warnings().isEmpty()) {
            return Parts.paragraph(texts.get(story.keysSeen() ? "noRisks" : "noRisksYet"));
        }
        GridPane grid = new GridPane();
        grid.getStyleClass().add("plan-warnings");
        int row = 0;
        for (Warning warning : story.warnings()) {
            Pill level = new Pill(
                    warning.word(),
                    switch (warning.level()) {
                        case HIGH -> Tone.DANGER;
                        case MEDIUM -> Tone.WARN;
                        case LOW -> Tone.INFO;
                    });
            level.setMaxWidth(Double.MAX_VALUE);
            level.setAlignment(Pos.CENTER);
            GridPane.setValignment(level, VPos.TOP);
            Label text = Parts.paragraph(warning.text());
            GridPane.setHgrow(text, Priority.ALWAYS);
            grid.addRow(row++, level, text);
        }
        return grid;
    }

    /** Builds only the list of nodes, for a view that lays out the other parts itself. */
    public Region nodes(PlanStory story) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("plan-nodes");
        int maxSlots = story.nodes().stream()
                .mapToInt(node -> Math.max(node.before(), node.after()))
                .max()
                .orElse(0);
        int row = 0;
        String host = "";
        for (NodeLine node : story.nodes().stream().limit(MAX_NODES).toList()) {
            String place = story.hosts().getOrDefault(node.id(), "");
            if (!place.equals(host)) {
                host = place;
                Label title = Parts.label(texts.get("host", host), "muted", "plan-host");
                grid.add(title, 0, row++, 4, 1);
            }
            NodeGlyph glyph = new NodeGlyph();
            glyph.show(node.master(), false, node.shard());
            Label name = Parts.fixedLabel(node.name());
            name.getStyleClass().add(node.changed() ? "strong" : "muted");
            SlotBar bar = new SlotBar(node.before(), node.after(), Math.max(1, maxSlots), node.shard());
            GridPane.setHgrow(bar, Priority.ALWAYS);
            Label change = Parts.paragraph(node.change());
            if (!node.changed()) {
                change.getStyleClass().add("muted");
            }
            boolean drawn = node.before() + node.after() > 0;
            grid.addRow(row, glyph, name);
            if (drawn) {
                grid.add(bar, 2, row);
                VBox both = new VBox(change);
                // where there is little room the bar gives way first
                GridPane.setHgrow(both, Priority.SOMETIMES);
                both.setAlignment(Pos.CENTER_LEFT);
                node.load().ifPresent(load -> {
                    Label share = Parts.fixedLabel(load, "muted", "small");
                    both.getChildren().add(share);
                });
                grid.add(both, 3, row);
            } else {
                grid.add(change, 2, row, 2, 1);
            }
            row++;
        }
        int hidden = story.unchanged() + Math.max(0, story.nodes().size() - MAX_NODES);
        VBox box = Parts.column("plan-list", grid);
        if (hidden > 0) {
            box.getChildren().add(Parts.label(texts.get("more", quantities.count(hidden), row), "muted"));
        }
        return box;
    }

    private Node steps(List<PlanStory.Step> steps) {
        VBox list = Parts.column("plan-list");
        int number = 1;
        for (PlanStory.Step step : steps.stream().limit(MAX_STEPS).toList()) {
            Label count = Parts.label(number++ + ".", "plan-number");
            VBox description = new VBox(Parts.paragraph(step.text()));
            step.why().ifPresent(why -> description.getChildren().add(reason(why)));
            list.getChildren().add(line(count, description));
        }
        if (steps.size() > MAX_STEPS) {
            list.getChildren()
                    .add(Parts.label(texts.get("moreSteps", quantities.count(steps.size() - MAX_STEPS)), "muted"));
        }
        return list;
    }

    /** A remark in small print, such as why slots move. */
    public static Label reason(String why) {
        return Parts.paragraph(why, "muted", "small");
    }

    private static HBox line(Label first, Node text) {
        first.setMinWidth(USE_PREF_SIZE);
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox line = Parts.row("plan-line", first, text);
        line.setAlignment(Pos.TOP_LEFT);
        return line;
    }

    /** A share of the slots before (thin, above) and after (wide, below), on one scale for all bars of a plan. */
    private static final class SlotBar extends Region {
        private static final double THIN = 0.28;
        private static final double GAP = 0.12;

        private final Region before = new Region();
        private final Region after = new Region();
        private final double scale;
        private final int slotsBefore;
        private final int slotsAfter;

        /** @param maxSlots slots that fill the whole width, 1 … 16384 */
        SlotBar(int slotsBefore, int slotsAfter, int maxSlots, int shard) {
            this.slotsBefore = slotsBefore;
            this.slotsAfter = slotsAfter;
            scale = 1.0 / Math.clamp(maxSlots, 1, HashSlot.COUNT);
            getStyleClass().addAll("slot-bar", ShardStyle.of(shard));
            before.getStyleClass().add("slot-bar-before");
            after.getStyleClass().add("slot-bar-after");
            getChildren().setAll(before, after);
        }

        @Override
        protected void layoutChildren() {
            double height = getHeight();
            place(before, slotsBefore, 0, height * THIN);
            place(after, slotsAfter, height * (THIN + GAP), height * (1 - THIN - GAP));
        }

        /** Sizes a bar, at least 2 pixels wide so that even a single slot is visible. */
        private void place(Region bar, int slots, double y, double height) {
            double width = slots == 0 ? 0 : Math.max(2, getWidth() * slots * scale);
            bar.setVisible(slots > 0);
            bar.resizeRelocate(0, y, width, height);
        }
    }
}
