package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.WrappedAddresses;

/** The fate of the writes with stopwatches of the slots, and the story of the latest failover: a list that is scrolled to its newest line. */
public final class ReportView extends VBox {
    private static final PseudoClass RUNNING = PseudoClass.getPseudoClass("running");
    private static final int OUTAGES_SHOWN = 4;

    private final Messages messages;
    private final Label none = new Label();
    private final VBox story = new VBox();
    private final ScrollPane scroll = new ScrollPane();
    private final VBox outages = new VBox();
    private final List<Label> stopwatches =
            Stream.generate(ReportView::stopwatch).limit(OUTAGES_SHOWN).toList();
    private final Label more = new Label();
    private final VBox card = new VBox();
    private final Label writesLine = new Label();
    private final Label lostLine = new Label();
    private final Label causeLine = new Label();
    private List<StorySentence> shownStory = List.of();

    private double shownHeight;

    public ReportView(Messages messages) {
        this.messages = messages;
        getStyleClass().add("report");
        getStylesheets()
                .add(Objects.requireNonNull(ReportView.class.getResource("Chaos.css"))
                        .toExternalForm());
        Label title = new Label(messages.get("story").toUpperCase(messages.locale()));
        title.getStyleClass().add("section-title");
        none.setWrapText(true);
        none.setMinHeight(USE_PREF_SIZE);
        none.getStyleClass().add("muted");
        story.getStyleClass().add("story");
        scroll.setContent(new VBox(card, story));
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("story-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        story.setId("story");
        outages.getStyleClass().add("outages");
        more.getStyleClass().addAll("muted", "small");
        card.getStyleClass().add("writes");
        card.setMinHeight(USE_PREF_SIZE);
        writesLine.getStyleClass().add("writes-line");
        writesLine.setWrapText(true);
        writesLine.setId("writes");
        lostLine.getStyleClass().add("lost-line");
        lostLine.setWrapText(true);
        writesLine.setMinHeight(USE_PREF_SIZE);
        lostLine.setMinHeight(USE_PREF_SIZE);
        causeLine.getStyleClass().add("muted");
        causeLine.setWrapText(true);
        causeLine.setMinHeight(USE_PREF_SIZE);
        causeLine.setId("writes-cause");
        card.getChildren().setAll(writesLine, outages, causeLine, lostLine);
        getChildren().setAll(title, none, scroll);
    }

    /** Shows the end of a story that has grown: only once the scroll pane knows of it, for it first returns to what it showed before. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        scroll.layout();
        if (story.getHeight() != shownHeight) {
            shownHeight = story.getHeight();
            scroll.setVvalue(1);
        }
    }

    /** @param text stands there while there is no story */
    public void setPlaceholder(String text) {
        none.setText(text);
    }

    public void show(ChaosReport report) {
        showStory(report.story());
        Parts.show(none, report.story().isEmpty());
        Parts.show(card, report.writes().isPresent() || !report.outages().isEmpty());
        Pill.setTone(card, report.isBad() ? Tone.DANGER : report.story().isEmpty() ? Tone.MUTED : Tone.OK);
        writesLine.setText(report.writes().map(ChaosReport.Writes::count).orElse(""));
        lostLine.setText(report.writes().map(ChaosReport.Writes::lost).orElse(""));
        causeLine.setText(report.cause());
        Parts.show(causeLine, !report.cause().isEmpty());
        showOutages(report.outages());
    }

    /** Lines that are the same stay: a large cluster has hundreds, and to style them all takes many frames. */
    private void showStory(List<StorySentence> lines) {
        if (lines.equals(shownStory)) {
            return;
        }
        ObservableList<Node> rows = story.getChildren();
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
        shownStory = lines;
    }

    private HBox line(StorySentence line) {
        Circle dot = new Circle(4);
        dot.getStyleClass().addAll("story-dot", "mood-" + line.mood().name().toLowerCase(Locale.ROOT));
        Label time = new Label(line.time());
        time.getStyleClass().addAll("story-time", "mono");
        time.setMinWidth(Region.USE_PREF_SIZE);
        Label text = new Label(WrappedAddresses.unbroken(line.text()));
        text.setWrapText(true);
        text.getStyleClass().add("story-text");
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(dot, time, text);
        row.getStyleClass().add("story-line");
        return row;
    }

    private void showOutages(List<ChaosReport.Stopwatch> list) {
        // what is over leaves its room to the story
        int running = (int) list.stream().filter(ChaosReport.Stopwatch::running).count();
        int shown = Math.min(list.size(), Math.clamp(running, 1, OUTAGES_SHOWN));
        int skipped = list.size() - shown;
        List<Label> lines = new ArrayList<>(stopwatches.subList(0, shown));
        for (int i = 0; i < shown; i++) {
            lines.get(i).setText(list.get(i).text());
            lines.get(i).pseudoClassStateChanged(RUNNING, list.get(i).running());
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
