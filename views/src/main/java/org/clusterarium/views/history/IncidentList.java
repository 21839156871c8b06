package org.clusterarium.views.history;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.doctor.HealthMark;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** The incidents and changes of a period with their sentences. A click or Enter opens one, Ctrl+C copies it. */
final class IncidentList extends ListView<ChronicleEntry> {
    /** With more incidents than this, only the selected one is shown step by step. */
    private static final int MAX_EXPANDED = 2;

    private final HistoryWords words;
    private final Consumer<ChronicleEntry> open;
    private final ObjectProperty<Optional<Long>> chosen;

    /** @param chosen the start of the selected incident */
    IncidentList(HistoryWords words, ObjectProperty<Optional<Long>> chosen, Consumer<ChronicleEntry> open) {
        this.words = words;
        this.open = open;
        this.chosen = chosen;
        setId("history-incidents");
        getStyleClass().add("history-incidents");
        ScreenReaderText.name(this, words.text("incidents"));
        setAccessibleHelp(words.text("incidents.help"));
        Label none = Parts.label(words.text("incidents.none"), "muted");
        setPlaceholder(none);
        setPrefHeight(120);
        setCellFactory(list -> new Row());
        getSelectionModel().selectedItemProperty().subscribe(now -> {
            if (now != null) {
                chosen.set(start(now));
            }
        });
        setOnKeyPressed(event -> Optional.ofNullable(getSelectionModel().getSelectedItem())
                .ifPresent(entry -> {
                    if (event.getCode() == KeyCode.ENTER) {
                        open.accept(entry);
                        event.consume();
                    } else if (event.getCode() == KeyCode.C && event.isShortcutDown()) {
                        Clip.copy(text(entry));
                        event.consume();
                    }
                }));
    }

    void show(List<ChronicleEntry> entries) {
        Optional<Long> start = chosen.get();
        if (!entries.equals(getItems())) {
            getSelectionModel().clearSelection();
            getItems().setAll(entries);
        }
        entries.stream()
                .filter(one -> start.isPresent()
                        && start.equals(start(one))
                        && !one.equals(getSelectionModel().getSelectedItem()))
                .forEach(one -> {
                    getSelectionModel().select(one);
                    scrollTo(one);
                });
    }

    /** The start that identifies an incident; empty for a change. */
    private static Optional<Long> start(ChronicleEntry entry) {
        return entry instanceof ChronicleEntry.OfIncident row
                ? Optional.of(row.incident().startMicros())
                : Optional.empty();
    }

    private String text(ChronicleEntry entry) {
        return switch (entry) {
            case ChronicleEntry.OfChange(Change change) -> words.title(change);
            case ChronicleEntry.OfIncident(Incident incident) ->
                words.story(incident, true).stream()
                        .map(step -> "\n" + step.time() + " " + step.text())
                        .collect(Collectors.joining("", words.title(incident), ""));
        };
    }

    private final class Row extends ListCell<ChronicleEntry> {
        private final Label title = Parts.label("", "strong");
        private final VBox lines = new VBox(title);

        Row() {
            title.setWrapText(true);
            lines.getStyleClass().add("history-incident");
            // the list decides the width, and the text wraps
            setPrefWidth(0);
            lines.prefWidthProperty().bind(IncidentList.this.widthProperty().subtract(32));
            lines.setMaxWidth(USE_PREF_SIZE);
            setOnMouseClicked(event -> {
                if (!isEmpty() && event.getButton() == MouseButton.PRIMARY) {
                    open.accept(getItem());
                }
            });
        }

        @Override
        protected double computePrefHeight(double width) {
            return isEmpty()
                    ? super.computePrefHeight(width)
                    : snappedTopInset() + lines.prefHeight(lines.getPrefWidth()) + snappedBottomInset();
        }

        @Override
        protected void updateItem(@Nullable ChronicleEntry entry, boolean isEmpty) {
            super.updateItem(entry, isEmpty);
            setGraphic(entry == null ? null : lines);
            setAccessibleText(entry == null ? null : text(entry));
            if (entry instanceof ChronicleEntry.OfIncident(Incident incident)) {
                HealthMark mark = HealthMark.of(incident.worst());
                FontIcon icon = mark.icon();
                Pill.setTone(icon, mark.tone());
                title.setGraphic(icon);
                title.setText(words.title(incident));
                lines.getChildren().setAll(title);
                long incidents = IncidentList.this.getItems().stream()
                        .filter(ChronicleEntry.OfIncident.class::isInstance)
                        .count();
                words.story(incident, incidents <= MAX_EXPANDED || isSelected()).forEach(this::add);
            } else if (entry != null) {
                Label change = Parts.label(text(entry), "history-story");
                change.setWrapText(true);
                change.setGraphic(new FontIcon("mdi2w-wrench-outline"));
                lines.getChildren().setAll(change);
            }
        }

        @Override
        public void updateSelected(boolean isSelected) {
            super.updateSelected(isSelected);
            updateItem(getItem(), isEmpty());
        }

        private void add(HistoryWords.Step step) {
            Label time = Parts.label(step.time(), "history-time");
            time.setMinWidth(USE_PREF_SIZE);
            Label text = Parts.label(step.text(), "history-story");
            text.setWrapText(true);
            lines.getChildren().add(step.time().isEmpty() ? text : new HBox(time, text));
        }
    }
}
