package org.clusterarium.views.commandlog;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.words.Messages;

/** The command log: each command's time, its redis-cli equivalent and its result. The selected line can be copied. */
public final class CommandLogView extends VBox {
    private static final PseudoClass CHANGING = PseudoClass.getPseudoClass("changing");
    private static final PseudoClass FAILED = PseudoClass.getPseudoClass("failed");

    private final CommandLogViewModel viewModel;
    private final Messages texts;
    private final ListView<CommandLog.Entry> list = new ListView<>();
    private final DateTimeFormatter clock;
    private final Subscription subscription;

    public CommandLogView(CommandLogViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        clock = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", texts.locale()).withZone(ZoneId.systemDefault());
        getStyleClass().add("command-log");
        Parts.style(this, CommandLogView.class, "CommandLog.css");
        CheckBox polls = Parts.check("log-polls", texts.get("polls"), viewModel.polls());
        Button copy = Parts.shrinkingButton("log-copy", texts.get("copy"), this::copy);
        copy.disableProperty()
                .bind(list.getSelectionModel().selectedItemProperty().isNull());
        HBox bar = Parts.row("command-log-bar", polls, Parts.gap(), copy);
        list.setId("log-list");
        ScreenReaderText.name(list, texts.get("title"));
        Label none = Parts.label(texts.get("none"), "muted");
        list.setPlaceholder(none);
        list.setCellFactory(view -> new EntryCell());
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().setAll(bar, list);
        subscription = viewModel.entries().subscribe(this::show);
    }

    /** Called once per frame; refreshes the list periodically. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    public void dispose() {
        subscription.unsubscribe();
    }

    private void show(List<CommandLog.Entry> entries) {
        if (entries.equals(list.getItems())) {
            return;
        }
        CommandLog.Entry chosen = list.getSelectionModel().getSelectedItem();
        list.getItems().setAll(entries);
        if (chosen != null) {
            entries.stream()
                    .filter(entry -> entry.number() == chosen.number())
                    .findFirst()
                    .ifPresent(list.getSelectionModel()::select);
        }
    }

    private void copy() {
        CommandLog.Entry entry = list.getSelectionModel().getSelectedItem();
        if (entry != null) {
            Clip.copy(entry.line());
        }
    }

    /** A row with a command's time, text and result. */
    private final class EntryCell extends ListCell<CommandLog.Entry> {
        private final Label time = Parts.fixedLabel("", "command-log-time");
        private final Label line = Parts.label("", "command-log-line");
        private final Label outcome = Parts.fixedLabel("", "command-log-outcome");
        private final HBox row;

        EntryCell() {
            line.setMinWidth(0);
            line.setWrapText(true);
            row = Parts.row("command-log-row", time, line, Parts.gap(), outcome);
            setPrefWidth(0);
        }

        /** A long command wraps, and a cell does not tell its graphic how wide it may be. */
        @Override
        protected double computePrefHeight(double width) {
            double room = (width > 0 ? width : getListView().getWidth()) - snappedLeftInset() - snappedRightInset();
            return Math.max(
                    super.computePrefHeight(width),
                    isEmpty() ? 0 : snappedTopInset() + row.prefHeight(room) + snappedBottomInset());
        }

        @Override
        protected void updateItem(CommandLog.Entry entry, boolean empty) {
            super.updateItem(entry, empty);
            boolean shown = !empty && entry != null;
            setGraphic(shown ? row : null);
            pseudoClassStateChanged(CHANGING, shown && entry.changing());
            pseudoClassStateChanged(
                    FAILED,
                    shown && entry.outcome().filter(ended -> !ended.ok()).isPresent());
            if (shown) {
                time.setText(clock.format(Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(entry.timeMicros()))));
                line.setText((entry.changing() ? "✎ " : "") + entry.line());
                outcome.setText(entry.outcome()
                        .map(ended -> (ended.ok() ? "" : "✗ ") + ended.text())
                        .orElse(texts.get("waiting")));
            }
            setAccessibleText(shown ? ScreenReaderText.words(row) : null);
        }
    }
}
