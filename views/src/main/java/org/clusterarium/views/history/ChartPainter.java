package org.clusterarium.views.history;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.Series;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;

/** Draws one {@link Review} on a canvas of one size: axes, incidents, and the lines or the heat map. */
final class ChartPainter {
    private static final double TICK_EM = 7;
    /** Minimum width of an incident in pixels, so that one of seconds is visible in a chart of a year. */
    private static final double MIN_MARK = 3;
    /** With more lines, the bands of their peaks would hide them. */
    private static final int MAX_BANDS = 12;

    /** Points of a line that are drawn at once. JavaFX sorts all edges of a shape for each row of pixels, which takes long for a noisy line. */
    private static final int PIECE = 16;

    private final Brush brush;
    private final Palette palette;
    private final HistoryWords words;
    private final Review review;
    private final Chart chart;
    private final List<Axes.Tick> values;
    private final double left;
    private final double top;
    private final double width;
    private final double height;

    /** @param chart the lines of the review that are shown */
    ChartPainter(CanvasStack canvas, HistoryWords words, Review review, Chart chart) {
        brush = canvas.brush();
        palette = canvas.palette();
        this.words = words;
        this.review = review;
        this.chart = chart;
        values = review.slots().isPresent()
                ? IntStream.rangeClosed(0, 4)
                        .mapToObj(n -> new Axes.Tick(
                                n / 4.0, Integer.toString(Math.min(HashSlot.COUNT - 1, n * HashSlot.COUNT / 4))))
                        .toList()
                : chart.lines().isEmpty() ? List.of(new Axes.Tick(0, "")) : Axes.values(chart, words);
        double em = palette.em();
        left = em
                + values.stream()
                        .mapToDouble(tick -> brush.width(tick.label(), Brush.Lettering.BODY))
                        .max()
                        .orElse(0);
        top = 1.2 * em;
        width = Math.max(1, canvas.canvasWidth() - left - em / 2);
        height = Math.max(1, canvas.canvasHeight() - top - 2 * em);
    }

    double x(long micros) {
        return left + Math.clamp(review.period().fraction(micros), 0, 1) * width;
    }

    /** The moment at a position, within the period. */
    long time(double x) {
        return Math.min(review.period().toMicros() - 1, review.period().at(Math.clamp((x - left) / width, 0, 1)));
    }

    /** The range of slots at a position. */
    int range(double y) {
        return Math.clamp((long) ((top + height - y) / height * SlotSample.RANGES), 0, SlotSample.RANGES - 1);
    }

    private double y(double part) {
        return top + height * (1 - Math.clamp(part, 0, 1));
    }

    void paint(GraphicsContext graphics) {
        axes(graphics);
        review.slots().ifPresentOrElse(samples -> heat(graphics, samples), () -> lines(graphics));
        review.chronicle().changes().forEach(change -> mark(graphics, change));
        // the worst lies on top
        review.incidents().stream()
                .sorted(Comparator.comparing(Incident::worst).reversed())
                .forEach(one -> mark(graphics, one));
        if (review.slots().map(List::isEmpty).orElse(chart.lines().isEmpty())) {
            graphics.setFill(palette.color(Token.MUTED));
            brush.text(
                    graphics,
                    words.text(review.slots().isPresent() ? "chart.noSlots" : "chart.empty"),
                    left + width / 2,
                    y(0.6),
                    Brush.Lettering.BODY,
                    TextAlignment.CENTER);
        }
    }

    private void axes(GraphicsContext graphics) {
        for (Axes.Tick tick : values) {
            graphics.setFill(palette.color(Token.CHART_GRID));
            graphics.fillRect(left, Math.round(y(tick.part())), width, 1);
            graphics.setFill(palette.color(Token.MUTED));
            brush.text(
                    graphics,
                    tick.label(),
                    left - palette.em() / 2,
                    y(tick.part()),
                    Brush.Lettering.BODY,
                    TextAlignment.RIGHT);
        }
        for (Axes.Tick tick : Axes.times(review.period(), Math.max(1, (int) (width / TICK_EM / palette.em())), words)) {
            double x = left + tick.part() * width;
            graphics.fillRect(Math.round(x), top + height, 1, 4);
            double half = brush.width(tick.label(), Brush.Lettering.BODY) / 2;
            double within = Math.max(half, Math.min(x, left + width - half));
            brush.text(
                    graphics,
                    tick.label(),
                    within,
                    top + height + 1.1 * palette.em(),
                    Brush.Lettering.BODY,
                    TextAlignment.CENTER);
        }
    }

    private void lines(GraphicsContext graphics) {
        double axisMax = Axes.top(chart);
        for (Chart.Line line : chart.lines().reversed()) {
            // replicas are thinner, not dashed: dashes in a noisy line take long to draw
            graphics.setStroke(palette.color(Axes.colour(line), line.isMaster() ? 1 : 0.7));
            graphics.setLineWidth((line.isMaster() ? 1.8 : 0.9) * brush.zoom());
            graphics.setLineJoin(StrokeLineJoin.BEVEL);
            graphics.setLineCap(StrokeLineCap.BUTT);
            graphics.setFill(palette.color(Axes.colour(line), 0.18));
            line.series().stretches().forEach(stretch -> stretch(graphics, stretch, axisMax));
        }
    }

    /** The averages as a line; above it a band up to the peaks. */
    private void stretch(GraphicsContext graphics, Series.Stretch stretch, double axisMax) {
        List<Point> points = stretch.points();
        int count = points.size() + 1;
        double[] xs = new double[2 * count];
        double[] ys = new double[2 * count];
        for (int at = 0; at < count; at++) {
            Point point = points.get(Math.min(at, points.size() - 1));
            xs[at] = x(at < points.size() ? point.timeMicros() : Math.min(review.nowMicros(), stretch.endMicros()));
            ys[at] = y(point.average() / axisMax);
            xs[2 * count - 1 - at] = xs[at];
            ys[2 * count - 1 - at] = y(point.maximum() / axisMax);
        }
        if (chart.lines().size() <= MAX_BANDS) {
            graphics.fillPolygon(xs, ys, 2 * count);
        }
        for (int from = 0; from < count - 1; from += PIECE) {
            int to = Math.min(count, from + PIECE + 1);
            graphics.strokePolyline(Arrays.copyOfRange(xs, from, to), Arrays.copyOfRange(ys, from, to), to - from);
        }
    }

    private void heat(GraphicsContext graphics, List<SlotSample> samples) {
        SlotShades shades = new SlotShades(samples);
        double paintedUntilX = 0;
        for (SlotSample sample : samples) {
            double from = Math.max(paintedUntilX, Math.floor(x(sample.timeMicros())));
            double to = Math.ceil(x(Math.min(review.nowMicros(), sample.timeMicros() + Period.HOUR)));
            // skip a sample whose pixels are already painted: in a chart of a year, ten samples share a pixel
            for (int range = 0; range < SlotSample.RANGES && to > from; range++) {
                long keys = sample.keys().get(range);
                if (keys != SlotSample.UNKNOWN) {
                    double upper = Math.round(y((range + 1.0) / SlotSample.RANGES));
                    graphics.setFill(palette.color(Token.heat(shades.level(keys))));
                    graphics.fillRect(
                            from, upper, to - from, Math.round(y((double) range / SlotSample.RANGES)) - upper);
                }
            }
            paintedUntilX = Math.max(paintedUntilX, to);
        }
    }

    private void mark(GraphicsContext graphics, Change change) {
        double at = Math.round(x(change.timeMicros()));
        graphics.setFill(palette.color(Token.ACCENT));
        graphics.fillRect(at, top, 1, height);
        Brush.polygon(graphics, at + 0.5, top * 0.6, top * 0.3, 4, 0, palette.color(Token.ACCENT));
    }

    private void mark(GraphicsContext graphics, Incident incident) {
        double from = x(incident.startMicros());
        graphics.setFill(palette.color(Axes.bandColour(incident), 0.13));
        graphics.fillRect(
                from, top, Math.max(MIN_MARK, x(incident.endMicros().orElse(review.nowMicros())) - from), height);
        incident.markMicros().forEach(micros -> markMoment(graphics, incident, x(micros)));
    }

    private void markMoment(GraphicsContext graphics, Incident incident, double at) {
        Token colour = Axes.colour(incident);
        graphics.setFill(palette.color(colour));
        graphics.fillRect(Math.round(at), top, 1, height);
        boolean isOutage = incident.worst() == HealthState.OUTAGE;
        Brush.polygon(
                graphics,
                Math.round(at) + 0.5,
                top * 0.6,
                top * 0.4,
                isOutage ? 8 : 3,
                isOutage ? 22.5 : -90,
                palette.color(colour));
    }

    /** The moment under the pointer or the keys, or the stretch that is being dragged over. */
    void cursor(GraphicsContext graphics, long fromMicros, long toMicros) {
        graphics.setFill(palette.color(Token.ACCENT, 0.2));
        graphics.fillRect(x(Math.min(fromMicros, toMicros)), top, Math.abs(x(toMicros) - x(fromMicros)), height);
        graphics.setFill(palette.color(Token.SCRUBBER));
        graphics.fillRect(Math.round(x(toMicros)), top, 1, height);
    }
}
