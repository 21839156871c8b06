package org.clusterarium.views.history;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Polygon;
import java.awt.Shape;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.Series;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.chart.ChartPane;
import org.clusterarium.views.chart.ChartTheme;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.jfree.chart.annotations.XYTextAnnotation;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.DeviationRenderer;
import org.jfree.chart.renderer.xy.StandardXYBarPainter;
import org.jfree.chart.renderer.xy.XYBarRenderer;
import org.jfree.chart.renderer.xy.XYItemRenderer;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYDataset;
import org.jfree.data.xy.XYIntervalSeries;
import org.jfree.data.xy.XYIntervalSeriesCollection;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** The chart of a {@link Review}: lines or a heat map, with incidents and changes. Both axes run from 0 to 1, like the ticks of {@link Axes}. */
final class HistoryChart extends ChartPane {
    private static final double TICK_EM = 7;
    /** Minimum width of an incident in pixels, so that one of seconds is visible in a chart of a year. */
    private static final double MIN_MARK = 3;
    /** With more lines, the bands of their peaks would hide them. */
    private static final int MAX_BANDS = 12;

    // the datasets, from back to front
    private static final int AREAS = 0;
    private static final int LINES = 1;
    private static final int SIGNS = 2;

    private final Palette palette;
    private final ChartTheme theme;
    private final HistoryWords words;
    private final TickAxis time = new TickAxis();
    private final TickAxis values = new TickAxis();
    private final XYPlot plot = chart.getXYPlot();

    /** The sign above a moment. */
    private record Sign(long micros, Token colour, Shape shape) {}

    HistoryChart(Palette palette, HistoryWords words) {
        this.palette = palette;
        this.theme = new ChartTheme(palette);
        this.words = words;
        plot(new DefaultXYDataset(), time, values, new XYLineAndShapeRenderer());
        plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
        plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    }

    /** @param shown the lines of the review that are shown */
    void show(Review review, Chart shown) {
        chart.setNotify(false);
        // the signs stand in a strip above the highest value
        double strip = 1.2 * palette.em() / Math.max(palette.em(), getHeight() - 3 * palette.em());
        values.setRange(0, 1 + strip);
        values.ticks = valueTicks(review, shown);
        time.setRange(0, 1);
        time.ticks = Axes.times(review.period(), Math.max(1, (int) (getWidth() / palette.em() / TICK_EM) - 1), words);
        plot.clearDomainMarkers();
        plot.clearAnnotations();
        review.slots().ifPresentOrElse(samples -> heat(review, samples), () -> lines(review, shown));
        marks(review, 1 + strip / 2);
        if (review.slots().map(List::isEmpty).orElse(shown.lines().isEmpty())) {
            XYTextAnnotation empty = new XYTextAnnotation(
                    words.text(review.slots().isPresent() ? "chart.noSlots" : "chart.empty"), 0.5, 0.6);
            empty.setFont(theme.font());
            empty.setPaint(theme.colour(Token.MUTED));
            plot.addAnnotation(empty);
        }
        applyTheme(theme);
    }

    /** The part of the period at a position, from 0 to 1. */
    double partAt(double x) {
        return Math.clamp((x - dataArea().getX()) / Math.max(1, dataArea().getWidth()), 0, 1);
    }

    /** The position of a part of the period. */
    double x(double part) {
        return dataArea().getX() + Math.clamp(part, 0, 1) * dataArea().getWidth();
    }

    /** The range of slots at a position. */
    int rangeAt(double y) {
        double part = values.java2DToValue(y, dataArea(), RectangleEdge.LEFT);
        return Math.clamp((long) (part * SlotSample.RANGES), 0, SlotSample.RANGES - 1);
    }

    private List<Axes.Tick> valueTicks(Review review, Chart shown) {
        if (review.slots().isPresent()) {
            return IntStream.rangeClosed(0, 4)
                    .mapToObj(n -> new Axes.Tick(
                            n / 4.0, Integer.toString(Math.min(HashSlot.COUNT - 1, n * HashSlot.COUNT / 4))))
                    .toList();
        }
        return shown.lines().isEmpty() ? List.of(new Axes.Tick(0, "")) : Axes.values(shown, words);
    }

    /** The averages as lines; above them bands up to the peaks. */
    private void lines(Review review, Chart shown) {
        YIntervalSeriesCollection stretches = new YIntervalSeriesCollection();
        DeviationRenderer bands = new DeviationRenderer(false, false);
        bands.setAlpha(0.18f);
        // segment by segment: JavaFX takes long to draw a noisy line as one path
        XYLineAndShapeRenderer lines = new XYLineAndShapeRenderer(true, false);
        double top = Axes.top(shown);
        for (Chart.Line line : shown.lines().reversed()) {
            for (Series.Stretch stretch : line.series().stretches()) {
                int index = stretches.getSeriesCount();
                stretches.addSeries(series(index, review, stretch, top));
                bands.setSeriesFillPaint(index, theme.colour(Axes.colour(line)), false);
                lines.setSeriesPaint(index, colour(Axes.colour(line), line.isMaster() ? 1 : 0.7), false);
                // replicas are thinner, not dashed: dashes in a noisy line take long to draw
                lines.setSeriesStroke(index, line.isMaster() ? theme.line() : new BasicStroke(0.9f), false);
            }
        }
        put(AREAS, shown.lines().size() <= MAX_BANDS ? stretches : new YIntervalSeriesCollection(), bands);
        put(LINES, stretches, lines);
    }

    private static YIntervalSeries series(int key, Review review, Series.Stretch stretch, double top) {
        YIntervalSeries series = new YIntervalSeries(key, false, true);
        List<Point> points = stretch.points();
        // the last value holds until the end of its column
        for (int at = 0; at <= points.size(); at++) {
            Point point = points.get(Math.min(at, points.size() - 1));
            long micros = at < points.size() ? point.timeMicros() : Math.min(review.nowMicros(), stretch.endMicros());
            series.add(
                    review.period().fraction(micros),
                    point.average() / top,
                    point.average() / top,
                    point.maximum() / top);
        }
        return series;
    }

    private void heat(Review review, List<SlotSample> samples) {
        SlotShades shades = new SlotShades(samples);
        List<XYIntervalSeries> levels = IntStream.rangeClosed(0, Token.HEAT_COLOURS)
                .mapToObj(level -> new XYIntervalSeries(level, false, true))
                .toList();
        double coveredUntil = 0;
        for (SlotSample sample : samples) {
            double end = review.period().fraction(Math.min(review.nowMicros(), sample.timeMicros() + Period.HOUR));
            // in a chart of a year, ten samples share a pixel
            if (end <= coveredUntil) {
                continue;
            }
            double from = Math.max(coveredUntil, review.period().fraction(sample.timeMicros()));
            coveredUntil = Math.max(end, from + pixel());
            for (int range = 0; range < SlotSample.RANGES; range++) {
                long keys = sample.keys().get(range);
                if (keys != SlotSample.UNKNOWN) {
                    double low = (double) range / SlotSample.RANGES;
                    levels.get(shades.level(keys))
                            .add(from, from, coveredUntil, low, low, low + 1.0 / SlotSample.RANGES);
                }
            }
        }
        XYIntervalSeriesCollection cells = new XYIntervalSeriesCollection();
        XYBarRenderer renderer = new XYBarRenderer();
        renderer.setUseYInterval(true);
        renderer.setBarPainter(new StandardXYBarPainter());
        renderer.setShadowVisible(false);
        // an outline in the same colour closes the seams between cells
        renderer.setDrawBarOutline(true);
        for (int level = 0; level < levels.size(); level++) {
            cells.addSeries(levels.get(level));
            renderer.setSeriesPaint(level, theme.colour(Token.heat(level)));
            renderer.setSeriesOutlinePaint(level, theme.colour(Token.heat(level)));
        }
        put(AREAS, cells, renderer);
        put(LINES, new DefaultXYDataset(), new XYLineAndShapeRenderer());
    }

    private void marks(Review review, double signHeight) {
        Period period = review.period();
        List<Sign> signs = new ArrayList<>();
        review.chronicle()
                .changes()
                .forEach(change -> signs.add(new Sign(change.timeMicros(), Token.ACCENT, polygon(4, 0))));
        // the worst lies on top
        for (Incident incident : review.incidents().stream()
                .sorted(Comparator.comparing(Incident::worst).reversed())
                .toList()) {
            double from = Math.max(0, period.fraction(incident.startMicros()));
            double to = period.fraction(incident.endMicros().orElse(review.nowMicros()));
            Color band = theme.colour(Axes.bandColour(incident));
            plot.addDomainMarker(new IntervalMarker(
                    from, Math.max(to, from + MIN_MARK * pixel()), band, theme.marker(), null, null, 0.13f));
            Shape shape = incident.worst() == HealthState.OUTAGE ? polygon(8, 22.5) : polygon(3, -90);
            incident.markMicros().forEach(micros -> signs.add(new Sign(micros, Axes.colour(incident), shape)));
        }
        DefaultXYDataset places = new DefaultXYDataset();
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(false, true);
        for (Sign sign : signs) {
            int index = places.getSeriesCount();
            double part = Math.clamp(period.fraction(sign.micros()), 0, 1);
            plot.addDomainMarker(new ValueMarker(part, theme.colour(sign.colour()), new BasicStroke(1)));
            places.addSeries(index, new double[][] {{part}, {signHeight}});
            renderer.setSeriesPaint(index, theme.colour(sign.colour()));
            renderer.setSeriesShape(index, sign.shape());
        }
        put(SIGNS, places, renderer);
    }

    private void put(int index, XYDataset figures, XYItemRenderer renderer) {
        plot.setRenderer(index, renderer);
        plot.setDataset(index, figures);
    }

    /** About one pixel, as a part of the period. */
    private double pixel() {
        return 1 / Math.max(1, getWidth());
    }

    private Shape polygon(int corners, double firstDegrees) {
        Polygon polygon = new Polygon();
        double radius = 0.45 * palette.em();
        for (int corner = 0; corner < corners; corner++) {
            double angle = Math.toRadians(firstDegrees + 360.0 * corner / corners);
            polygon.addPoint((int) Math.round(radius * Math.cos(angle)), (int) Math.round(radius * Math.sin(angle)));
        }
        return polygon;
    }

    private Color colour(Token token, double opacity) {
        Color solid = theme.colour(token);
        return new Color(solid.getRed(), solid.getGreen(), solid.getBlue(), (int) (solid.getAlpha() * opacity));
    }

    /** An axis with the ticks of {@link Axes}, so that the window and a report show the same ones. */
    private static final class TickAxis extends NumberAxis {
        private static final long serialVersionUID = 1L;

        private transient List<Axes.Tick> ticks = List.of();

        @Override
        public List<NumberTick> refreshTicks(
                Graphics2D graphics, AxisState state, Rectangle2D area, RectangleEdge edge) {
            TextAnchor anchor = RectangleEdge.isTopOrBottom(edge) ? TextAnchor.TOP_CENTER : TextAnchor.CENTER_RIGHT;
            return ticks.stream()
                    .map(tick -> new NumberTick(tick.part(), tick.label(), anchor, anchor, 0))
                    .toList();
        }
    }
}
