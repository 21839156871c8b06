package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.WrappedAddresses;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows write outages as stopwatches, and the story of the latest failover, scrolled to its newest line. A click on a line jumps to its moment. */
public final class ReportView extends VBox {
    private static final PseudoClass RUNNING = PseudoClass.getPseudoClass("running");

    private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");
    private static final int TIME_COLUMN_CHARACTERS = "100.00 s".length();
    private static final int OUTAGES_SHOWN = 4;
    /** A replay begins this long before the fault. */
    private static final long LEAD_MICROS = 1_000_000;

    private final MomentViewModel moment;
    private final Messages messages;
    private final Button replay;
    private final VBox later = new VBox();
    private final Label next = Parts.paragraph("", "muted");
    private final HBox nextLine;
    private final Label none = new Label();
    private final VBox story = new VBox();
    private final ScrollPane scroll;
    private final VBox outages = new VBox();
    private final List<Label> stopwatches =
            Stream.generate(ReportView::stopwatch).limit(OUTAGES_SHOWN).toList();
    private final Label pinned = stopwatch();
    private final Label more = new Label();
    private final VBox card = new VBox();
    private final Label causeLine = new Label();
    private ChaosReport shown = ChaosReport.NONE;

    private double shownOverflow;

    /** @param placeholder the text shown while there is no story */
    public ReportView(MomentViewModel moment, Messages messages, String placeholder) {
        this.moment = moment;
        this.messages = messages;
        getStyleClass().add("report");
        getStylesheets()
                .add(Objects.requireNonNull(ReportView.class.getResource("Chaos.css"))
                        .toExternalForm());
        replay = Parts.button(
                "story-replay",
                messages.get("story.replay"),
                new FontIcon("mdi2r-replay"),
                this::replay,
                "flat",
                "compact");
        HBox head =
                Parts.row("chaos-head", Parts.fixedLabel(messages.get("story"), "panel-title"), Parts.gap(), replay);
        none.setText(placeholder);
        none.setWrapText(true);
        none.setMinHeight(USE_PREF_SIZE);
        none.getStyleClass().add("muted");
        story.getStyleClass().add("story");
        nextLine = Parts.row("story-line", Parts.fixedLabel(messages.get("story.next"), "story-time"), next);
        nextLine.setId("story-next");
        Parts.show(nextLine, false);
        scroll = new DetailsScroll(new VBox(card, story, nextLine, later));
        scroll.getStyleClass().add("story-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        story.setId("story");
        later.setId("story-later");
        outages.getStyleClass().add("outages");
        more.getStyleClass().addAll("muted", "small");
        card.getStyleClass().add("writes");
        card.setMinHeight(USE_PREF_SIZE);
        causeLine.getStyleClass().add("muted");
        causeLine.setWrapText(true);
        causeLine.setMinHeight(USE_PREF_SIZE);
        causeLine.setId("writes-cause");
        card.getChildren().setAll(outages, causeLine);
        pinned.setId("writes-running");
        pinned.pseudoClassStateChanged(RUNNING, true);
        Parts.show(pinned, false);
        getChildren().setAll(head, none, pinned, scroll);
    }

    /** Scrolls to the end of a story that has grown, or lost room. This must follow the scroll pane's layout, which restores the previous position. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        scroll.layout();
        double seen = scroll.getViewportBounds().getHeight();
        if (story.getHeight() + nextLine.getHeight() - seen != shownOverflow) {
            shownOverflow = story.getHeight() + nextLine.getHeight() - seen;
            double hidden = scroll.getContent().getLayoutBounds().getHeight() - seen;
            scroll.setVvalue(hidden <= 0 ? 0 : Math.clamp(1 - later.getHeight() / hidden, 0, 1));
        }
    }

    /** Shows all lines, for a page that scrolls as a whole. Otherwise the story takes the room that it gets, and scrolls by itself. */
    public void setWhole(boolean isWhole) {
        scroll.setMinHeight(isWhole ? USE_PREF_SIZE : 0);
        scroll.setVbarPolicy(isWhole ? ScrollPane.ScrollBarPolicy.NEVER : ScrollPane.ScrollBarPolicy.AS_NEEDED);
        setPrefHeight(isWhole ? USE_COMPUTED_SIZE : 0);
    }

    /** Replaces the text shown while there is no story. */
    public void setPlaceholder(String placeholder) {
        none.setText(placeholder);
    }

    private void replay() {
        moment.seek(shown.startMicros() - LEAD_MICROS);
        moment.play(Math.min(1, moment.speed().get()));
    }

    public void show(ChaosReport report) {
        showStory(story, shown.story(), report.story());
        showStory(later, shown.later(), report.later());
        shown = report;
        next.setText(WrappedAddresses.unbroken(report.next()));
        Parts.show(nextLine, !report.next().isEmpty());
        // a timeline keeps events for longer than the snapshots that a replay needs
        replay.setVisible(!report.story().isEmpty()
                && moment.timeline()
                        .filter(past -> past.startMicros() > report.startMicros())
                        .isEmpty());
        replay.setText(messages.get(report.hasFailover() ? "story.replay" : "story.replay.fault"));
        Parts.show(none, report.story().isEmpty());
        causeLine.setText(report.cause());
        Parts.show(causeLine, !report.cause().isEmpty());
        showOutages(report.outages());
        Parts.show(
                card,
                !report.outages().isEmpty()
                        && (causeLine.isVisible() || !outages.getChildren().isEmpty()));
    }

    /** Updates only the lines that changed: a large cluster has hundreds, and styling them all takes many frames. */
    private void showStory(VBox box, List<StorySentence> shownStory, List<StorySentence> lines) {
        if (lines.equals(shownStory)) {
            return;
        }
        ObservableList<Node> rows = box.getChildren();
        Set<StorySentence> wanted = new HashSet<>(lines);
        List<StorySentence> kept = new ArrayList<>(shownStory);
        for (int i = kept.size() - 1; i >= 0; i--) {
            if (!wanted.contains(kept.get(i))) {
                kept.remove(i);
                rows.remove(i);
            }
        }
        for (int i = 0; i < lines.size(); i++) {
            if (i == kept.size() || !kept.get(i).equals(lines.get(i))) {
                kept.add(i, lines.get(i));
                rows.add(i, line(lines.get(i)));
            }
        }
        rows.remove(lines.size(), rows.size());
    }

    private HBox line(StorySentence line) {

        Label time = new Label(line.time());
        time.getStyleClass().addAll("story-time", "mood-" + line.mood().name().toLowerCase(Locale.ROOT));
        time.pseudoClassStateChanged(LONG, line.time().length() > TIME_COLUMN_CHARACTERS);
        time.setMinWidth(Region.USE_PREF_SIZE);
        Label text = new Label(WrappedAddresses.unbroken(line.text()));
        text.setWrapText(true);
        text.getStyleClass().add("story-text");
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(time, text);
        row.setOnMouseClicked(event -> moment.seekEvent(shown.startMicros() + line.sinceFaultMicros()));
        row.getStyleClass().add("story-line");
        return row;
    }

    private void showOutages(List<ChaosReport.Stopwatch> list) {
        // outages that have ended leave their space to the story
        int running = (int) list.stream().filter(ChaosReport.Stopwatch::running).count();
        int shownCount = Math.min(list.size(), Math.clamp(running, 1, OUTAGES_SHOWN));
        int skipped = list.size() - shownCount;
        List<ChaosReport.Stopwatch> rest = new ArrayList<>(list.stream()
                .sorted(Comparator.comparing(one -> !one.running()))
                .limit(shownCount)
                .toList());
        // the longest outage that lasts must not scroll away with the story
        Parts.show(pinned, running > 0);
        pinned.setText(running > 0 ? rest.removeFirst().text() : "");
        List<Label> lines = new ArrayList<>(stopwatches.subList(0, rest.size()));
        for (int i = 0; i < rest.size(); i++) {
            lines.get(i).setText(rest.get(i).text());
            lines.get(i).pseudoClassStateChanged(RUNNING, rest.get(i).running());
        }
        if (skipped > 0) {
            more.setText(messages.get("outage.more", skipped));
            lines.add(more);
        }
        if (!outages.getChildren().equals(lines)) {
            outages.getChildren().setAll(lines);
        }
    }

    private static Label stopwatch() {
        Label line = new Label();
        line.setWrapText(true);
        line.setMinHeight(USE_PREF_SIZE);
        line.getStyleClass().add("outage");
        return line;
    }
}
