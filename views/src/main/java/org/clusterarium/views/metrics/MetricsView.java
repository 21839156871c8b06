package org.clusterarium.views.metrics;

import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalDouble;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Rectangle;
import javafx.util.Subscription;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.views.chart.ChartTheme;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.metrics.ChartData.Point;
import org.clusterarium.views.metrics.TimeChart.Line;
import org.clusterarium.views.page.PageView;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.jfree.chart.axis.NumberAxis;

/** Four charts at once: commands per second, used memory, bus messages per second by type, replication lag. */
public final class MetricsView extends StackPane {
    private final MetricsViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final Palette palette = new Palette();
    private final ChartTheme theme = new ChartTheme(palette);
    private final TimeChart ops;
    private final TimeChart bus;
    private final TimeChart lag;
    private final TimeChart memory;
    private final ChartLegend legend;
    private final PageView page;
    private final VBox busColumn;
    private final Label opsNow = figure();
    private final Label busNow = figure();
    private final Label lagNow = figure();
    private final Label memoryNow = figure();
    private final Subscription updates;

    public MetricsView(MetricsViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        NumberFormat counts = NumberFormat.getIntegerInstance(messages.locale());
        ops = new TimeChart(theme, messages.locale(), counts, NumberAxis.createIntegerTickUnits());
        bus = new TimeChart(theme, messages.locale(), counts, NumberAxis.createIntegerTickUnits());
        lag = new TimeChart(theme, messages.locale(), new AxisFormat(quantities::bytes), AxisFormat.byteMarks());
        memory = new TimeChart(theme, messages.locale(), new AxisFormat(quantities::bytes), AxisFormat.byteMarks());
        legend = new ChartLegend(palette);
        getStyleClass().add("metrics");
        Parts.style(this, MetricsView.class, "Metrics.css");
        busColumn = column("bus", busNow, bus);
        busColumn.getChildren().add(legend);
        HBox upper = row(column("ops", opsNow, ops), column("memory", memoryNow, memory));
        page = new PageView(
                Parts.column("metrics-row", upper, row(busColumn, column("lag", lagNow, lag))), messages.locale());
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
        return Parts.paragraph("", "chart-figure");
    }

    private static HBox row(VBox left, VBox right) {
        HBox row = Parts.row("metrics-row", left, right);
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
        column.setMinWidth(0);
        column.setPrefWidth(320);
        HBox.setHgrow(column, Priority.ALWAYS);
        chart.setAccessibleText(messages.get("chart." + key));
        return column;
    }

    private void applyTheme() {
        List.of(ops, memory, bus, lag).forEach(chart -> chart.applyTheme(theme));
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
        ops.show(data, List.of(new Line(messages.get("chart.ops"), theme.colour(Token.ACCENT), data.opsPerSecond())));
        lag.show(data, List.of(new Line(messages.get("chart.lag"), theme.colour(Token.ACCENT), data.lagBytes())));
        memory.show(
                data, List.of(new Line(messages.get("chart.memory"), theme.colour(Token.ACCENT), data.memoryBytes())));
        List<Line> types = new ArrayList<>();
        data.messagesPerSecond()
                .forEach((type, points) ->
                        types.add(new Line(type.name(), theme.colour(ChartTheme.token(type)), points)));
        legend.show(data.messagesPerSecond().keySet());
        bus.show(data, types);
        // servers outside a cluster have no bus
        Parts.show(busColumn, !types.isEmpty());
        OptionalDouble opsAt = at(data, data.opsPerSecond());
        opsNow.setText(opsAt.isPresent() ? messages.get("now.ops", rounded(opsAt.getAsDouble())) : "");
        lagNow.setText(bytes(at(data, data.lagBytes())));
        memoryNow.setText(bytes(at(data, data.memoryBytes())));
        OptionalDouble total = data.messagesPerSecond().values().stream()
                .flatMapToDouble(points -> at(data, points).stream())
                .reduce(Double::sum);
        busNow.setText(total.isPresent() ? messages.get("now.bus", rounded(total.getAsDouble())) : "");
    }

    private String bytes(OptionalDouble value) {
        return value.isPresent() ? quantities.bytes(Math.round(value.getAsDouble())) : Quantities.UNKNOWN;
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
