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
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.doctor.HealthMark;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** The incidents of a period with their sentences. A click or Enter opens one, Ctrl+C copies it. */
final class IncidentList extends ListView<Incident> {
    /** With more incidents than this, only the selected one is shown step by step. */
    private static final int MAX_EXPANDED = 2;

    private final HistoryWords words;
    private final Consumer<Incident> open;
    private final ObjectProperty<Optional<Long>> chosen;

    /** @param chosen the start of the selected incident */
    IncidentList(HistoryWords words, ObjectProperty<Optional<Long>> chosen, Consumer<Incident> open) {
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
                chosen.set(Optional.of(now.startMicros()));
            }
        });
        setOnKeyPressed(event -> Optional.ofNullable(getSelectionModel().getSelectedItem())
                .ifPresent(incident -> {
                    if (event.getCode() == KeyCode.ENTER) {
                        open.accept(incident);
                        event.consume();
                    } else if (event.getCode() == KeyCode.C && event.isShortcutDown()) {
                        Clip.copy(text(incident));
                        event.consume();
                    }
                }));
    }

    void show(List<Incident> incidents) {
        Optional<Long> start = chosen.get();
        if (!incidents.equals(getItems())) {
            getSelectionModel().clearSelection();
            getItems().setAll(incidents);
        }
        incidents.stream()
                .filter(one -> start.equals(Optional.of(one.startMicros()))
                        && !one.equals(getSelectionModel().getSelectedItem()))
                .forEach(one -> {
                    getSelectionModel().select(one);
                    scrollTo(one);
                });
    }

    private String text(Incident incident) {
        return words.story(incident, true).stream()
                .map(step -> "\n" + step.time() + " " + step.text())
                .collect(Collectors.joining("", words.title(incident), ""));
    }

    private final class Row extends ListCell<Incident> {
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
        protected void updateItem(@Nullable Incident incident, boolean isEmpty) {
            super.updateItem(incident, isEmpty);
            setGraphic(incident == null ? null : lines);
            setAccessibleText(incident == null ? null : text(incident));
            if (incident != null) {
                HealthMark mark = HealthMark.of(incident.worst());
                FontIcon icon = mark.icon();
                Pill.setTone(icon, mark.tone());
                title.setGraphic(icon);
                title.setText(words.title(incident));
                lines.getChildren().setAll(title);
                words.story(incident, IncidentList.this.getItems().size() <= MAX_EXPANDED || isSelected())
                        .forEach(this::add);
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
