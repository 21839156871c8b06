package org.clusterarium.views.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;

/**
 * The recorded history of a period: chart, incidents, changes and slot heat map.
 *
 * @param span the preset that chose the period; empty for any other period
 * @param slots empty unless the heat map was asked for
 * @param nowMicros when it was read
 */
public record Review(
        Optional<Span> span, Chart chart, Chronicle chronicle, Optional<List<SlotSample>> slots, long nowMicros) {
    /** Orders incidents by their worst state; among equals, lost data comes first, then the longest refusal of writes, then the longest silence. */
    public static final Comparator<Incident> WORST_FIRST = Comparator.comparing(Incident::worst)
            .thenComparingLong(incident -> -harm(incident))
            .thenComparingLong(incident -> -silenceMicros(incident));

    /** The newest first. */
    public List<Incident> incidents() {
        return chronicle.incidents();
    }

    public Period period() {
        return chart.period();
    }

    /** Whether there are figures, and neither they nor an incident begin before this moment. */
    boolean isAllAfter(long micros) {
        return chart.recordedMicros() > 0
                && incidents().stream().allMatch(incident -> incident.startMicros() >= micros)
                && chronicle.changes().stream().allMatch(change -> change.fromMicros() >= micros)
                && chart.lines().stream()
                        .flatMap(line -> line.series().stretches().stream())
                        .allMatch(stretch -> stretch.startMicros() >= micros);
    }

    /** The first incident by {@link #WORST_FIRST}; among equals, the newest. */
    public Optional<Incident> worst() {
        return incidents().stream().min(WORST_FIRST);
    }

    /** The incident with the given start time, if the period has it; otherwise the worst. */
    public Optional<Incident> chosenOrWorst(Optional<Long> startMicros) {
        return incidents().stream()
                .filter(one -> startMicros.equals(Optional.of(one.startMicros())))
                .findFirst()
                .or(this::worst);
    }

    private static long harm(Incident incident) {
        return incident.isRefusing()
                        || incident.hasLostKeys()
                        || incident.lostWrites() > 0
                        || incident.splitBrain().isPresent()
                ? Long.MAX_VALUE
                : incident.refusalMicros().orElse(0);
    }

    private static long silenceMicros(Incident incident) {
        return incident.silence().isPresent() && incident.endMicros().isEmpty()
                ? Long.MAX_VALUE
                : incident.longerSilenceMicros().orElse(0);
    }
}
