package org.clusterarium.views.fleet;

import java.util.List;
import java.util.Locale;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.DayLog;

/** The commands per second of the last 24 hours as a line. Below it, times in which the deployment was not fine are marked. */
final class DayChart extends Pane {
    private static final double HEIGHT_EM = 1.5;
    private static final double WIDTH_EM = 11;
    /** The gap between the line and the marks, in em. */
    private static final double GAP_EM = 0.25;

    private List<DayLog.Slice> shown = List.of();
    private double shownEm;

    DayChart() {
        getStyleClass().add("day-chart");
    }

    /** @param em size of the font in pixels */
    void show(List<DayLog.Slice> slices, double em) {
        if (slices.equals(shown) && em == shownEm) {
            return;
        }
        shown = slices;
        shownEm = em;
        double width = WIDTH_EM * em;
        double height = HEIGHT_EM * em;
        double base = height + GAP_EM * em;
        setMinSize(width, base + 2);
        setPrefSize(width, base + 2);
        setMaxSize(width, base + 2);
        getChildren().setAll(line(0, width, base, "day-base"));
        if (slices.isEmpty()) {
            return;
        }
        long end = slices.getLast().startMicros() + DayLog.SLICE_MICROS;
        double max = slices.stream()
                .mapToDouble(slice -> slice.commandsPerSecond().orElse(0))
                .reduce(1, Math::max);
        double perSlice = width / DayLog.SLICES;
        Path curve = new Path();
        curve.getStyleClass().add("day-line");
        long curveEndMicros = Long.MIN_VALUE;
        for (DayLog.Slice slice : slices) {
            double right =
                    width - (end - slice.startMicros() - DayLog.SLICE_MICROS) / (double) DayLog.SLICE_MICROS * perSlice;
            if (slice.commandsPerSecond().isPresent()) {
                double y = height * (1 - slice.commandsPerSecond().getAsDouble() / max);
                // no line crosses a time that was not recorded
                curve.getElements()
                        .add(slice.startMicros() == curveEndMicros ? new LineTo(right, y) : new MoveTo(right, y));
                curveEndMicros = slice.startMicros() + DayLog.SLICE_MICROS;
            }
            if (slice.worst() != HealthState.HEALTHY) {
                getChildren()
                        .add(line(
                                right - Math.max(perSlice, 2),
                                right,
                                base,
                                "day-" + slice.worst().name().toLowerCase(Locale.ROOT)));
            }
        }
        getChildren().add(curve);
    }

    private static Line line(double from, double to, double y, String style) {
        Line line = new Line(from, y, to, y);
        line.getStyleClass().add(style);
        return line;
    }
}
