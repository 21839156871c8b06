package org.clusterarium.views.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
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
import org.clusterarium.views.page.CopyableText;
import org.clusterarium.views.plan.PlanStory.NodeLine;
import org.clusterarium.views.plan.PlanStory.Warning;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/** What a plan would do: facts, every node before and after, cautions, the steps. As high as its content; put it into a scroll pane. */
public final class PlanPreviewView extends VBox {
    private static final int MAX_NODES = 40;
    private static final int MAX_STEPS = 60;

    /** A longer name leaves no room beside it for a node's change, which then goes below the name. */
    private static final int SHORT_NAME = 12;

    private final BooleanProperty showsDetails = new SimpleBooleanProperty();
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
        parts.add(facts(story.facts()));
        if (!story.nodes().isEmpty()) {
            boolean showsSlots = story.nodes().stream().anyMatch(node -> node.before() + node.after() > 0);
            parts.add(section(showsSlots ? "section.nodes" : "section.roles"));
            parts.add(nodes(story));
        }
        parts.addAll(List.of(
                section("section.risks"),
                warnings(story),
                section("section.steps"),
                steps(story.steps()),
                details(story)));
        getChildren().setAll(parts);
    }

    private Label section(String key) {
        return Parts.label(texts.get(key), "section-title");
    }

    /** Builds only the table of facts. */
    public static Region facts(List<PlanStory.Fact> facts) {
        VBox table = new VBox();
        for (PlanStory.Fact fact : facts) {
            Label value = Parts.value(fact.value(), "plan-fact-value");
            table.getChildren().add(Parts.row("plan-fact", Parts.fixedLabel(fact.name(), "muted"), Parts.gap(), value));
        }
        return table;
    }

    /** Builds the notes that hold for every such plan, behind a link. Once opened, they stay open when the plan is shown again. */
    public Node details(PlanStory story) {
        VBox notes = Parts.column("plan-list");
        story.notes().forEach(note -> notes.getChildren().add(reason(note)));
        Parts.show(notes, showsDetails.get());
        Hyperlink link = new Hyperlink(texts.get("details"));
        link.setId("plan-details");
        link.setOnAction(event -> {
            showsDetails.set(!showsDetails.get());
            Parts.show(notes, showsDetails.get());
        });
        VBox details = Parts.column("plan-list", link, notes);
        Parts.show(details, !story.notes().isEmpty());
        return details;
    }

    /** Builds only the risks, for a view that lays out the other parts itself. */
    public Node warnings(PlanStory story) {
        Label examined = reason(story.unexamined());
        Parts.show(examined, !story.unexamined().isEmpty());
        return Parts.column("plan-list", risks(story), examined);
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
            Region text = warning.hasCommand() ? new CopyableText(warning.text()) : Parts.paragraph(warning.text());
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
        boolean hasLongNames =
                story.nodes().stream().anyMatch(node -> node.name().length() > SHORT_NAME);
        for (NodeLine node : story.nodes().stream().limit(MAX_NODES).toList()) {
            String place = story.hosts().getOrDefault(node.id(), "");
            if (!place.equals(host)) {
                host = place;
                Label title = Parts.paragraph(texts.get("host", host), "muted", "plan-host");
                grid.add(title, 0, row++, 4, 1);
            }
            row = addNode(grid, row, node, maxSlots, hasLongNames);
        }
        int hidden = story.unchanged() + Math.max(0, story.nodes().size() - MAX_NODES);
        VBox box = Parts.column("plan-list", grid);
        if (hidden > 0) {
            box.getChildren().add(Parts.label(texts.get("more", quantities.count(hidden), row), "muted"));
        }
        return box;
    }

    /** Returns the next free row. */
    private static int addNode(GridPane grid, int firstRow, NodeLine node, int maxSlots, boolean isBelowName) {
        NodeGlyph glyph = new NodeGlyph();
        glyph.show(node.master(), false, node.shard());
        grid.add(glyph, 0, firstRow);
        String emphasis = node.changed() ? "strong" : "muted";
        grid.add(
                isBelowName ? Parts.value(node.name(), emphasis) : Parts.fixedLabel(node.name(), emphasis),
                1,
                firstRow,
                isBelowName ? 3 : 1,
                1);
        int row = isBelowName ? firstRow + 1 : firstRow;
        int column = isBelowName ? 1 : 2;
        VBox change =
                new VBox(node.changed() ? Parts.paragraph(node.change()) : Parts.paragraph(node.change(), "muted"));
        change.setAlignment(Pos.CENTER_LEFT);
        if (node.before() + node.after() > 0) {
            SlotBar bar = new SlotBar(node.before(), node.after(), Math.max(1, maxSlots), node.shard());
            // where there is little room the bar gives way first
            GridPane.setHgrow(bar, Priority.ALWAYS);
            GridPane.setHgrow(change, Priority.SOMETIMES);
            node.load().map(PlanPreviewView::reason).ifPresent(change.getChildren()::add);
            grid.add(bar, column, row);
            grid.add(change, 3, row);
        } else {
            grid.add(change, column, row, 4 - column, 1);
        }
        return row + 1;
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
