package org.clusterarium.views.report;

import java.util.Locale;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.Series;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.history.Axes;
import org.clusterarium.views.history.HistoryWords;
import org.clusterarium.views.theme.Token;

/** A chart of the history as SVG, with its incidents, its changes and a legend. */
final class SvgChart {
    private static final int WIDTH = 1_000;
    private static final int LEFT = 80;
    private static final int RIGHT = 965;
    private static final int TOP = 16;
    private static final int BOTTOM = 196;
    private static final int TICKS = 10;
    private static final int NAMES_PER_ROW = 4;
    private static final int ROW = 18;

    private final StringBuilder svg = new StringBuilder();
    private final Chart chart;

    private SvgChart(Chart chart) {
        this.chart = chart;
    }

    static String of(Chart chart, Chronicle chronicle, HistoryWords words) {
        SvgChart drawing = new SvgChart(chart);
        drawing.add(
                "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                WIDTH,
                BOTTOM + ROW * (2 + Math.ceilDiv(chart.lines().size(), NAMES_PER_ROW)),
                ReportFormat.html(words.name(chart.metric())));
        for (Axes.Tick tick : Axes.values(chart, words)) {
            drawing.box(LEFT, y(tick.part()), RIGHT - LEFT, 1, Token.LINE, 1);
            drawing.text(LEFT - 8, y(tick.part()) + 4, "end", tick.label());
        }
        Axes.times(chart.period(), TICKS, words)
                .forEach(tick -> drawing.text(x(tick.part()), BOTTOM + ROW, "middle", tick.label()));
        chronicle.changes().forEach(change -> drawing.verticalLine(change.fromMicros(), Token.ACCENT));
        chronicle.incidents().forEach(drawing::drawIncident);
        for (int at = chart.lines().size() - 1; at >= 0; at--) {
            drawing.drawSeriesAndLegend(chart.lines().get(at), at);
        }
        return drawing.svg + "</svg>";
    }

    private void drawIncident(Incident incident) {
        double from = x(chart.period().fraction(incident.startMicros()));
        double to = x(chart.period()
                .fraction(incident.endMicros().orElse(chart.period().toMicros())));
        box(from, TOP, to - from, BOTTOM - TOP, Axes.bandColour(incident), 0.13);
        incident.markMicros().forEach(micros -> verticalLine(micros, Axes.colour(incident)));
    }

    private void verticalLine(long micros, Token colour) {
        box(x(chart.period().fraction(micros)), TOP, 1.5, BOTTOM - TOP, colour, 1);
    }

    private void drawSeriesAndLegend(Chart.Line line, int number) {
        double top = Axes.top(chart);
        for (Series.Stretch stretch : line.series().stretches()) {
            add(
                    "<polyline style=\"stroke:%s\" stroke-width=\"%s\" points=\"",
                    ReportStyle.of(Axes.colour(line)), line.isMaster() ? "1.8" : "0.8");
            stretch.points().forEach(point -> point(point.timeMicros(), point.average() / top));
            point(stretch.endMicros(), stretch.points().getLast().average() / top);
            add("\"/>");
        }
        int x = LEFT + number % NAMES_PER_ROW * (RIGHT - LEFT) / NAMES_PER_ROW;
        int y = BOTTOM + ROW * (2 + number / NAMES_PER_ROW) + 4;
        box(x, y - 5, 14, line.isMaster() ? 3 : 1, Axes.colour(line), 1);
        text(x + 20, y, "start", line.name());
    }

    private void point(long micros, double part) {
        add("%.1f,%.0f ", x(chart.period().fraction(micros)), y(part));
    }

    private static double x(double part) {
        return LEFT + Math.clamp(part, 0, 1) * (RIGHT - LEFT);
    }

    private static double y(double part) {
        return BOTTOM - Math.clamp(part, 0, 1) * (BOTTOM - TOP);
    }

    private void box(double x, double y, double width, double height, Token colour, double opacity) {
        add(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" style=\"fill:%s\" opacity=\"%.2f\"/>",
                x, y, width, height, ReportStyle.of(colour), opacity);
    }

    private void text(double x, double y, String anchor, String text) {
        add("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>", x, y, anchor, ReportFormat.html(text));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }
}
