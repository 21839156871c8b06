package org.clusterarium.views.fleet;

import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.doctor.HealthMark;
import org.clusterarium.views.history.HistoryWords;
import org.clusterarium.views.history.Review;
import org.clusterarium.views.words.IncidentWords;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** What happened to all deployments in the last 24 hours: the worst in one sentence, and a list of everything. A click or Enter opens an incident. */
final class FleetIncidents {
    private final FleetWords words;
    private final HistoryWords history;
    private final IncidentWords stories;
    private final FleetView.Navigation navigation;
    private final Hyperlink worst = new Hyperlink();
    private final Label rest = new Label();
    private final ListView<FleetIncident> list = new ListView<>();
    private List<FleetRow> rows = List.of();

    FleetIncidents(FleetWords words, Locale language, FleetView.Navigation navigation) {
        this.words = words;
        this.navigation = navigation;
        history = new HistoryWords(language, ZoneId.systemDefault());
        stories = new IncidentWords(language, ZoneId.systemDefault());
        worst.setId("fleet-worst");
        rest.setId("fleet-night");
        for (Labeled line : List.<Labeled>of(worst, rest)) {
            line.getStyleClass().add("page-detail");
            line.setWrapText(true);
            line.setMinHeight(Region.USE_PREF_SIZE);
        }
        list.setId("fleet-incidents");
        ScreenReaderText.name(list, words.text("incidents.name"));
        list.setPlaceholder(new Label(words.text("incidents.none")));
        list.setCellFactory(all -> new Row());
        list.setOnKeyPressed(event -> {
            FleetIncident chosen = list.getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && chosen != null) {
                open(chosen);
                event.consume();
            }
        });
    }

    /** The summary: a link to the worst incident, if any, and how much of the day was not monitored. */
    Node sentences() {
        return new VBox(worst, rest);
    }

    Region list() {
        return list;
    }

    /** Shows the incidents of these deployments and returns their number. */
    int show(List<FleetRow> now) {
        rows = now;
        List<FleetIncident> all = FleetIncident.ofLastDay(now);
        if (!all.equals(list.getItems())) {
            list.getItems().setAll(all);
        }
        Parts.show(worst, !all.isEmpty());
        rest.setText(words.lastDaySummary(now, all.isEmpty()));
        Parts.show(rest, !rest.getText().isEmpty());
        all.stream()
                .min(Comparator.comparing(FleetIncident::incident, Review.WORST_FIRST))
                .ifPresent(one -> {
                    long nowMicros = row(one).map(FleetRow::nowMicros).orElse(0L);
                    worst.setText(words.text(
                            all.size() == 1 ? "incidents.one" : "incidents.many",
                            all.size(),
                            one.deployment(),
                            history.headline(one.incident(), nowMicros)));
                    worst.setOnAction(event -> open(one));
                });
        return all.size();
    }

    private Optional<FleetRow> row(FleetIncident one) {
        return rows.stream().filter(row -> row.name().equals(one.deployment())).findFirst();
    }

    private void open(FleetIncident one) {
        row(one).ifPresent(row -> navigation.open(row, one.incident()));
    }

    private final class Row extends ListCell<FleetIncident> {
        private final Label title = Parts.label("", "strong");
        private final Label story = new Label();
        private final VBox lines = new VBox(title, story);

        Row() {
            story.setWrapText(true);
            // the list decides the width, and the text wraps
            setPrefWidth(0);
            lines.prefWidthProperty().bind(list.widthProperty().subtract(40));
            lines.setMaxWidth(USE_PREF_SIZE);
            setOnMouseClicked(event -> {
                if (!isEmpty() && event.getButton() == MouseButton.PRIMARY) {
                    open(getItem());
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
        protected void updateItem(@Nullable FleetIncident one, boolean isEmpty) {
            super.updateItem(one, isEmpty);
            setGraphic(one == null ? null : lines);
            if (one != null) {
                HealthMark mark = HealthMark.of(one.incident().worst());
                FontIcon icon = mark.icon();
                Pill.setTone(icon, mark.tone());
                title.setGraphic(icon);
                title.setText(one.deployment() + words.text("between") + history.title(one.incident()));
                story.setText(stories.summary(one.incident()));
            }
            setAccessibleText(one == null ? null : ScreenReaderText.words(lines));
        }
    }

    /**
     * An incident of one of the deployments.
     *
     * @param deployment its name
     */
    record FleetIncident(String deployment, Incident incident) {
        /** The incidents of the last 24 hours, the newest first. Those of simulations have no time of day, and are left out. */
        static List<FleetIncident> ofLastDay(List<FleetRow> rows) {
            return rows.stream()
                    .filter(row -> !row.isSimulation())
                    .flatMap(row -> row.incidents().stream()
                            .filter(one -> one.endMicros().orElse(Long.MAX_VALUE) >= row.nowMicros() - Period.DAY)
                            .map(one -> new FleetIncident(row.name(), one)))
                    .sorted(Comparator.comparingLong(one -> -one.incident().startMicros()))
                    .toList();
        }
    }
}
