package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The positions of phases on the bar. Each gets room for its name, because an election takes only milliseconds. The remaining width is shared by duration, with a
 * cap on long phases, so that an old incident stays readable.
 *
 * @param edges pixels from the left; one more than there are phases
 */
public record PhaseScale(List<Phase> phases, List<Double> edges) {
    private static final long MAX_FAILOVER_MICROS = 8_000_000;
    private static final long MAX_QUIET_MICROS = 2_000_000;

    /** @param minWidth pixels that a phase needs for its name */
    public static PhaseScale of(List<Phase> phases, ToDoubleFunction<Phase> minWidth, double width) {
        double needed = phases.stream().mapToDouble(minWidth).sum();
        double weights = phases.stream().mapToDouble(PhaseScale::weight).sum();
        List<Double> edges = new ArrayList<>(List.of(0.0));
        for (Phase phase : phases) {
            double own = minWidth.applyAsDouble(phase) * Math.min(1, width / needed);
            edges.add(edges.getLast() + own + Math.max(0, width - needed) * weight(phase) / weights);
        }
        return new PhaseScale(phases, edges);
    }

    private static double weight(Phase phase) {
        boolean isOutage = phase.clients() == Phase.Clients.HARMED && phase.kind() != Phase.Kind.EARLIER;
        boolean isQuiet = !(phase.kind().isFailoverPhase() || isOutage) || phase.kind() == Phase.Kind.PROMOTED;
        return Math.clamp(phase.micros(), 1, isQuiet ? MAX_QUIET_MICROS : MAX_FAILOVER_MICROS);
    }

    public double width(int index) {
        return edges.get(index + 1) - edges.get(index);
    }

    /** The x position of a time; times outside the phases are clamped to the ends. */
    public double x(long micros) {
        for (int i = 0; i < phases.size(); i++) {
            Phase phase = phases.get(i);
            if (micros < phase.toMicros()) {
                return edges.get(i) + width(i) * Math.max(0, micros - phase.fromMicros()) / Math.max(1, phase.micros());
            }
        }
        return edges.getLast();
    }

    /** The time at an x position; positions outside the bar are clamped to its ends. */
    public long time(double x) {
        for (int i = 0; i < phases.size(); i++) {
            if (x < edges.get(i + 1)) {
                Phase phase = phases.get(i);
                return phase.fromMicros() + Math.round(phase.micros() * Math.max(0, x - edges.get(i)) / width(i));
            }
        }
        return phases.getLast().toMicros();
    }
}
