package org.clusterarium.views.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import javafx.util.Subscription;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.chart.ChartTheme;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.metrics.ChartData.Point;
import org.clusterarium.views.metrics.TimeChart.Line;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.TickUnitSource;

/** The live charts, for all nodes or for one. A chart is hidden if the deployment lacks its figure: a simulation has no latency, for example. */
public final class MetricsView extends StackPane {
    private static final Set<String> ALWAYS_SHOWN = Set.of("ops", "memory", "lag");

    private final MetricsViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final Palette palette = new Palette();
    private final ChartTheme theme = new ChartTheme(palette);
    private final List<Plot> plots = new ArrayList<>();
    private final TimeChart bus;
    private final ChartLegend legend;
    private final PageView page;
    private final VBox busColumn;
    private final Label busNow = figure();
    private final Subscription updates;

    /** A chart with one line, and its value at the moment shown. */
    private record Plot(
            String key,
            TimeChart chart,
            Label now,
            VBox panel,
            Function<ChartData, List<Point>> points,
            LongFunction<String> words) {}

    public MetricsView(MetricsViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        bus = new TimeChart(
                theme, messages.locale(), new AxisFormat(quantities::count), NumberAxis.createIntegerTickUnits());
        legend = new ChartLegend(palette);
        getStyleClass().add("metrics");
        Parts.style(this, MetricsView.class, "Metrics.css");
        busColumn = column("bus", busNow, bus);
        busColumn.getChildren().add(legend);
        TickUnitSource counts = NumberAxis.createIntegerTickUnits();
        HBox upper = row(
                plot("ops", ChartData::opsPerSecond, quantities::count, counts),
                plot("latency", ChartData::latencyMicros, this::millis, counts),
                plot("memory", ChartData::memoryBytes, quantities::bytes, AxisFormat.byteMarks()));
        HBox lower = row(
                plot("connections", ChartData::connections, quantities::count, counts),
                plot("evictions", ChartData::evictionsPerSecond, quantities::count, counts),
                plot("lag", ChartData::lagBytes, quantities::bytes, AxisFormat.byteMarks()),
                busColumn);
        page = new PageView(Parts.column("metrics-row", upper, lower), messages.locale());
        page.tools(nodeChoice());
        getChildren().setAll(palette, page);
        updates = Subscription.combine(
                viewModel.data().subscribe(this::show), palette.revision().subscribe(value -> applyTheme()));
    }

    /** Called once per frame with the wall time since the last frame; does nothing while the charts are hidden. */
    public void pulse(long elapsedWallMicros) {
        if (getScene() != null) {
            viewModel.pulse(elapsedWallMicros);
        }
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private static Label figure() {
        return Parts.fixedLabel("", "chart-figure");
    }

    private ComboBox<Optional<NodeId>> nodeChoice() {
        ComboBox<Optional<NodeId>> choice = new ComboBox<>();
        choice.setId("charts-node");
        ScreenReaderText.name(choice, messages.get("node"));
        choice.setConverter(Parts.names(node -> node.map(viewModel::nameOf).orElse(messages.get("node.all"))));
        choice.getItems().add(Optional.empty());
        choice.setOnShowing(event -> {
            Optional<NodeId> chosen = viewModel.node().get();
            choice.getItems()
                    .setAll(Stream.concat(
                                    Stream.of(Optional.<NodeId>empty()),
                                    viewModel.nodes().stream().map(Optional::of))
                            .toList());
            choice.setValue(chosen);
        });
        viewModel.node().subscribe(choice::setValue);
        // the box has no value for a moment while its items are replaced
        choice.valueProperty().subscribe(node -> {
            if (node != null) {
                viewModel.node().set(node);
            }
        });
        return choice;
    }

    private VBox plot(
            String key, Function<ChartData, List<Point>> points, LongFunction<String> words, TickUnitSource marks) {
        TimeChart chart = new TimeChart(theme, messages.locale(), new AxisFormat(words), marks);
        Label now = figure();
        VBox panel = column(key, now, chart);
        plots.add(new Plot(key, chart, now, panel, points, words));
        return panel;
    }

    private static HBox row(VBox... panels) {
        HBox row = Parts.row("metrics-row", panels);
        row.setPrefHeight(0);
        VBox.setVgrow(row, Priority.ALWAYS);
        return row;
    }

    private VBox column(String key, Label figure, TimeChart chart) {
        Label title = Parts.paragraph(messages.get("chart." + key), "chart-title");
        HBox head = Parts.row("chart-head", title, Parts.gap(), figure);
        VBox.setVgrow(chart, Priority.ALWAYS);
        VBox column = Parts.column("chart-column", head, chart);
        column.getStyleClass().add("panel");
        column.setId("chart-" + key);
        column.setMinWidth(0);
        column.setPrefWidth(320);
        HBox.setHgrow(column, Priority.ALWAYS);
        chart.setAccessibleText(messages.get("chart." + key));
        return column;
    }

    private void applyTheme() {
        plots.forEach(plot -> plot.chart().applyTheme(theme));
        bus.applyTheme(theme);
        legend.applyTheme();
        show(viewModel.data().get());
    }

    private void showHeadline(ChartData data) {
        OptionalDouble commands = peak(data.opsPerSecond());
        if (commands.isEmpty()) {
            page.setHeadline(messages.get("headline.none"), "");
        } else {
            page.setHeadline(
                    messages.get("headline", rounded(commands.getAsDouble())),
                    messages.get(
                            peak(data.lagBytes()).isEmpty() ? "headline.memory" : "headline.detail",
                            bytes(peak(data.memoryBytes())),
                            bytes(peak(data.lagBytes()))));
        }
    }

    private static OptionalDouble peak(List<Point> points) {
        return points.stream().filter(Point::isKnown).mapToDouble(Point::value).max();
    }

    private void show(ChartData data) {
        showHeadline(data);
        plots.forEach(plot -> draw(plot, data));
        List<Line> types = new ArrayList<>();
        data.messagesPerSecond()
                .forEach((type, points) ->
                        types.add(new Line(type.name(), theme.colour(ChartTheme.token(type)), points)));
        legend.show(data.messagesPerSecond().keySet());
        bus.show(data, types);
        // servers outside a cluster have no bus
        Parts.show(busColumn, !types.isEmpty());
        OptionalDouble total = data.messagesPerSecond().values().stream()
                .flatMapToDouble(points -> at(data, points).stream())
                .reduce(Double::sum);
        busNow.setText(total.isPresent() ? rounded(total.getAsDouble()) : "");
    }

    private void draw(Plot plot, ChartData data) {
        List<Point> points = plot.points().apply(data);
        plot.chart()
                .show(data, List.of(new Line(messages.get("chart." + plot.key()), theme.colour(Token.ACCENT), points)));
        OptionalDouble now = at(data, points);
        plot.now().setText(now.isPresent() ? plot.words().apply(Math.round(now.getAsDouble())) : Quantities.UNKNOWN);
        Parts.show(plot.panel(), peak(points).isPresent() || ALWAYS_SHOWN.contains(plot.key()));
    }

    private String bytes(OptionalDouble value) {
        return value.isPresent() ? quantities.bytes(Math.round(value.getAsDouble())) : Quantities.UNKNOWN;
    }

    /** With decimals, because the marks of the axis can be less than a millisecond apart. */
    private String millis(long micros) {
        return messages.get("millis", micros / 1_000.0);
    }

    private String rounded(double value) {
        return quantities.count(value);
    }

    /** The latest value at or before the moment; empty if that is unknown. */
    private static OptionalDouble at(ChartData data, List<Point> points) {
        OptionalDouble latest = OptionalDouble.empty();
        for (Point point : points) {
            if (point.timeMicros() <= data.momentMicros()) {
                latest = point.isKnown() ? OptionalDouble.of(point.value()) : OptionalDouble.empty();
            }
        }
        return latest;
    }

    /** Names of the lines below a chart, each with a piece of its line. */
    private static final class ChartLegend extends FlowPane {
        private static final double MARK_WIDTH = 10;
        private static final double MARK_HEIGHT = 3;

        private final Palette palette;
        private List<BusMessageType> shown = List.of();

        ChartLegend(Palette palette) {
            this.palette = palette;
            getStyleClass().add("chart-legend");
        }

        void show(Collection<BusMessageType> types) {
            if (!shown.equals(List.copyOf(types))) {
                shown = List.copyOf(types);
                applyTheme();
            }
        }

        /** Rebuilds the legend in the theme's current colours. */
        void applyTheme() {
            getChildren().setAll(shown.stream().map(this::entry).toList());
        }

        private Label entry(BusMessageType type) {
            Rectangle mark = new Rectangle(MARK_WIDTH, MARK_HEIGHT);
            mark.setFill(palette.color(ChartTheme.token(type)));
            Label label = new Label(type.name().replace("FAILOVER_", ""), mark);
            label.getStyleClass().add("chart-legend-entry");
            return label;
        }
    }
}
