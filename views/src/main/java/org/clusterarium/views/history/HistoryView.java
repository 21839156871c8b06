package org.clusterarium.views.history;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.event.EventHandler;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.SplitMenuButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.metrics.MetricsView;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.words.NodeNames;

/** The page <i>History</i>: what happened in a period, a chart of any figure, and when memory will be full. */
public final class HistoryView extends StackPane {
    /** Where the page leads. */
    public interface Navigation {
        /** Shows the beginning of an incident in the timeline. */
        void open(Incident incident);

        /** Shows a moment in the timeline, given in microseconds of Unix time. */
        void open(long micros);

        void saveReport(boolean asMarkdown);
    }

    /** An entry of a menu. */
    private record Named<T>(String name, T value) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final HistoryViewModel viewModel;
    private final HistoryWords words;
    private final PageView page;
    private final PeriodBar periods;
    private final ChartView chart;
    private final IncidentList incidents;
    private final ComboBox<Named<Optional<Metric>>> metrics = new ComboBox<>();
    private final ComboBox<Named<Predicate<Chart.Line>>> servers = new ComboBox<>();
    private final Label forecast = Parts.paragraph("", "strong");
    private final Label forecastWhy = Parts.paragraph("", "history-story");
    private final HBox waiting;
    private final Button retry;
    private final StackPane body = new StackPane();
    private final HBox chartAndIncidents;
    private final Supplier<MetricsView> lastMinute;
    private Optional<MetricsView> live = Optional.empty();
    private final Subscription updates;

    /** @param lastMinute makes the charts of the last minute, when the user asks for them */
    public HistoryView(
            HistoryViewModel viewModel, Navigation navigation, Supplier<MetricsView> lastMinute, Locale language) {
        this.viewModel = viewModel;
        this.lastMinute = lastMinute;
        words = new HistoryWords(language, ZoneId.systemDefault(), () -> NodeNames.of(viewModel.present()));
        setId("history");
        Parts.style(this, HistoryView.class, "History.css");
        periods = new PeriodBar(viewModel, words);
        chart = new ChartView(viewModel, words, navigation);
        incidents = new IncidentList(words, viewModel.chosenIncident(), entry -> {
            switch (entry) {
                case ChronicleEntry.OfIncident row -> navigation.open(row.incident());
                case ChronicleEntry.OfChange row -> navigation.open(row.change().toMicros());
            }
        });
        chartAndIncidents = buildChartAndIncidents();
        ProgressIndicator wheel = new ProgressIndicator();
        wheel.setAccessibleText(words.text("reading"));
        waiting = new HBox(wheel, button("cancel", this::cancel));
        waiting.getStyleClass().add("history-waiting");
        retry = button("retry", viewModel::retry);
        MenuItem markdown = new MenuItem(words.text("report.markdown"));
        markdown.setOnAction(event -> navigation.saveReport(true));
        SplitMenuButton report = new SplitMenuButton(markdown);
        report.setId("history-report");
        report.setText(words.text("report"));
        report.setMinWidth(USE_PREF_SIZE);
        report.setOnAction(event -> navigation.saveReport(false));
        report.getStyleClass().add("accent");
        page = new PageView(body, language);
        HBox.setHgrow(periods, Priority.ALWAYS);
        page.tools(periods, waiting, retry, report);
        getChildren().setAll(page);
        metrics.setOnAction(
                event -> Optional.ofNullable(metrics.getValue()).ifPresent(chosen -> viewModel.choose(chosen.value())));
        servers.setOnAction(event -> showChart());
        updates = Subscription.combine(
                viewModel.choice().subscribe(choice -> periods.show()),
                viewModel.live().subscribe(this::showLive),
                viewModel.review().subscribe(this::show),
                viewModel.chosenIncident().subscribe(start -> incidents.show(List.copyOf(incidents.getItems()))),
                viewModel.forecast().subscribe(this::showForecast),
                viewModel.problem().subscribe(problem -> updateHeader()),
                viewModel.slow().subscribe(slow -> updateHeader()));
    }

    private HBox buildChartAndIncidents() {
        metrics.setId("history-metric");
        ScreenReaderText.name(metrics, words.text("metric"));

        servers.setId("history-servers");
        ScreenReaderText.name(servers, words.text("servers"));
        Label hint = Parts.label("", "muted", "small");
        hint.textProperty()
                .bind(viewModel
                        .choice()
                        .map(any -> words.text(viewModel.period().canZoomIn() ? "chart.hint" : "chart.hint.click")));
        FlowPane head = new FlowPane(metrics, servers, hint);
        head.getStyleClass().add("history-periods");
        VBox.setVgrow(chart, Priority.ALWAYS);
        VBox left = new VBox(head, chart);
        left.getStyleClass().addAll("panel", "history-figures");
        HBox.setHgrow(left, Priority.ALWAYS);
        Panel list = new Panel(words.text("incidents"), incidents);
        VBox.setVgrow(list, Priority.ALWAYS);
        forecast.setId("history-forecast");
        VBox right = new VBox(list, new Panel(words.text("forecast"), new VBox(4, forecast, forecastWhy)));
        right.getStyleClass().add("history-column");
        HBox both = new HBox(left, right);
        both.getStyleClass().add("history-evidence");
        return both;
    }

    /** Called once per frame while the page is shown, with the wall time since the last frame. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
        live.ifPresent(charts -> charts.pulse(elapsedWallMicros));
        chart.draw();
    }

    public void dispose() {
        updates.unsubscribe();
        live.ifPresent(MetricsView::dispose);
    }

    private void cancel() {
        viewModel.cancel();
        page.note(List.of(words.text("cancelled")));
        Parts.show(retry, true);
    }

    private void showLive(boolean isLive) {
        if (isLive && live.isEmpty()) {
            live = Optional.of(lastMinute.get());
        }
        body.getChildren().setAll(isLive ? live.orElseThrow() : chartAndIncidents);
        periods.show();
        updateHeader();
    }

    private void show(Optional<Review> review) {
        // before the first answer, it is not known that there are none
        incidents.getPlaceholder().setVisible(review.isPresent());
        incidents.show(review.map(Review::chronicle).map(ChronicleEntry::of).orElse(List.of()));
        List<Named<Optional<Metric>>> figures = new ArrayList<>();
        Stream.of(Metric.values()).forEach(metric -> figures.add(new Named<>(words.name(metric), Optional.of(metric))));
        if (viewModel.present().topology().has(Capability.SLOTS)) {
            figures.add(new Named<>(words.text("metric.slots"), Optional.empty()));
        }
        Optional<Metric> wanted = viewModel.choice().get().metric();
        offer(metrics, figures, one -> one.value().equals(wanted));
        List<Named<Predicate<Chart.Line>>> filters = new ArrayList<>();
        filters.add(new Named<>(words.text("servers.all"), line -> true));
        filters.add(new Named<>(words.text("servers.masters"), Chart.Line::isMaster));
        review.ifPresent(known -> known.chart().lines().stream()
                .map(words::server)
                .distinct()
                .forEach(name ->
                        filters.add(new Named<>(name, line -> words.server(line).equals(name)))));
        String before = String.valueOf(servers.getValue());
        offer(servers, filters, one -> one.name().equals(before));
        servers.setDisable(review.flatMap(Review::slots).isPresent());
        showChart();
        updateHeader();
    }

    /** Sets a drop-down's entries and selection. Unchanged entries are not replaced, so that an open drop-down is not disturbed. */
    private static <T> void offer(ComboBox<Named<T>> menu, List<Named<T>> entries, Predicate<Named<T>> isChosen) {
        EventHandler<ActionEvent> action = menu.getOnAction();
        menu.setOnAction(null);
        if (!entries.toString().equals(menu.getItems().toString())) {
            menu.getItems().setAll(entries);
        }
        menu.setValue(menu.getItems().stream()
                .filter(isChosen)
                .findFirst()
                .orElse(menu.getItems().getFirst()));
        menu.setOnAction(action);
    }

    private void showChart() {
        Optional.ofNullable(servers.getValue())
                .ifPresent(filter -> chart.show(viewModel.review().get(), filter.value()));
    }

    private void showForecast(Optional<MemoryForecast> made) {
        List<String> lines = made.map(
                        known -> words.forecast(known, viewModel.present().topology(), viewModel.nowMicros()))
                .orElse(List.of("", ""));
        forecast.setText(lines.getFirst());
        forecastWhy.setText(lines.getLast());
    }

    private void updateHeader() {
        Optional<Review> review = viewModel.review().get();
        Optional<String> problem =
                viewModel.problem().get().filter(any -> !viewModel.live().get());
        if (viewModel.live().get()) {
            page.setHeadline(words.text("answer.live"), words.text("detail.live"));
        } else if (review.isPresent()) {
            page.setHeadline(words.answer(review.get()), words.detail(review.get()));
        } else {
            page.setHeadline(
                    problem.isPresent()
                            ? words.text("answer.failed")
                            : viewModel.slow().get() ? words.text("reading") : " ",
                    " ");
        }
        page.note(problem
                .map(reason -> review.map(old -> words.text("failed.old", reason, words.minute(old.nowMicros())))
                        .orElse(reason))
                .stream()
                .toList());
        Parts.show(waiting, viewModel.slow().get());
        Parts.show(retry, problem.isPresent());
    }

    private Button button(String key, Runnable action) {
        return Parts.button("history-" + key, words.text(key), action);
    }
}
