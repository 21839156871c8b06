package org.clusterarium.views.metrics;

import java.awt.geom.Ellipse2D;
import java.text.SimpleDateFormat;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.scene.input.MouseEvent;
import org.clusterarium.views.chart.ChartPane;
import org.clusterarium.views.chart.ChartTheme;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Quantities;
import org.jfree.chart.axis.DateAxis;
import org.jfree.chart.axis.LogAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.data.xy.DefaultXYDataset;

/** Durations over time on a logarithmic scale: a dot for each, which can be clicked. */
public final class DotChart extends ChartPane {
    private static final double DOT_EM = 0.6;
    private static final double MARGIN = 0.03;
    private static final int PLAIN = 0;
    private static final int MARKED = 1;
    private static final int RING = 2;

    private final Palette palette = new Palette();
    private final DefaultXYDataset series = new DefaultXYDataset();
    private final XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(false, true);
    private final DateAxis time = new DateAxis();
    private final LogAxis durations = new LogAxis();
    private List<Dot> dots = List.of();

    /**
     * A duration at a time.
     *
     * @param atSeconds in Unix time
     * @param isMarked whether it stands out
     */
    public record Dot(long atSeconds, long micros, boolean isMarked) {
        private double x() {
            return atSeconds * 1_000.0;
        }

        private double y() {
            return Math.max(1, micros);
        }
    }

    /** @param onDot gets the index of a dot that was clicked */
    public DotChart(Locale language, IntConsumer onDot) {
        getStyleClass().addAll("panel", "dot-chart");
        getChildren().add(palette);
        durations.setTickUnit(new NumberTickUnit(1));
        durations.setNumberFormatOverride(new AxisFormat(new Quantities(language)::micros));
        plot(series, time, durations, renderer);
        chart.getXYPlot().setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
        setOnMouseClicked(event -> IntStream.range(0, dots.size())
                .boxed()
                .filter(at -> distance(dots.get(at), event) < palette.em())
                .min(Comparator.comparingDouble(at -> distance(dots.get(at), event)))
                .ifPresent(onDot::accept));
        palette.revision().subscribe(revision -> applyTheme());
    }

    private void applyTheme() {
        ChartTheme theme = new ChartTheme(palette);
        List<Token> colours = List.of(Token.FAINT, Token.ACCENT, Token.TEXT);
        for (int kind = PLAIN; kind <= RING; kind++) {
            double size = (kind == RING ? 2 : 1) * DOT_EM * palette.em();
            renderer.setSeriesShape(kind, new Ellipse2D.Double(-size / 2, -size / 2, size, size), false);
            renderer.setSeriesPaint(kind, theme.colour(colours.get(kind)), false);
        }
        renderer.setSeriesOutlineStroke(RING, theme.marker(), false);
        renderer.setSeriesShapesFilled(RING, false);
        applyTheme(theme);
    }

    /** Shows other dots, and none of them is selected. */
    public void show(List<Dot> others) {
        dots = others;
        if (dots.isEmpty()) {
            return;
        }
        chart.setNotify(false);
        put(PLAIN, dots.stream().filter(dot -> !dot.isMarked()).toList());
        put(MARKED, dots.stream().filter(Dot::isMarked).toList());
        put(RING, List.of());
        DoubleSummaryStatistics x = dots.stream().mapToDouble(Dot::x).summaryStatistics();
        DoubleSummaryStatistics y =
                dots.stream().mapToDouble(dot -> Math.log10(dot.y())).summaryStatistics();
        double margin = Math.max(2_000, MARGIN * (x.getMax() - x.getMin()));
        time.setRange(x.getMin() - margin, x.getMax() + margin);
        time.setDateFormatOverride(new SimpleDateFormat(
                x.getMax() - x.getMin() < TimeUnit.DAYS.toMillis(1) ? "HH:mm:ss" : "MM-dd HH:mm", Locale.ROOT));
        // whole powers of ten, and room for the dots that lie on them
        durations.setRange(Math.pow(10, Math.floor(y.getMin()) - 0.2), Math.pow(10, Math.ceil(y.getMax()) + 0.35));
        chart.setNotify(true);
    }

    /** @param index of the dot that gets a ring; -1 for none */
    public void select(int index) {
        if (!dots.isEmpty()) {
            put(RING, index < 0 ? List.of() : List.of(dots.get(index)));
        }
    }

    private void put(int kind, List<Dot> some) {
        series.addSeries(kind, new double[][] {
            some.stream().mapToDouble(Dot::x).toArray(),
            some.stream().mapToDouble(Dot::y).toArray()
        });
    }

    private double distance(Dot dot, MouseEvent click) {
        return Math.hypot(
                snappedLeftInset() + time.valueToJava2D(dot.x(), dataArea(), RectangleEdge.BOTTOM) - click.getX(),
                snappedTopInset() + durations.valueToJava2D(dot.y(), dataArea(), RectangleEdge.LEFT) - click.getY());
    }
}
