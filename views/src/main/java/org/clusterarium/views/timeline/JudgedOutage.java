package org.clusterarium.views.timeline;

import java.util.List;
import java.util.OptionalLong;

/**
 * The latest period in which the verdict on real servers was an outage. The story knows only some causes of an outage, and the verdict knows all. So the bar draws
 * this period where it would otherwise look healthy.
 */
final class JudgedOutage {
    /** A verdict comes up to this much later than the step of the story that tells the same. */
    private static final long VERDICT_LAG_MICROS = 3_000_000;

    private OptionalLong fromMicros = OptionalLong.empty();
    private OptionalLong toMicros = OptionalLong.empty();
    private long firstMicros = Long.MAX_VALUE;

    /** Notes the verdict on a moment of the present, in microseconds of the deployment's clock. */
    void note(long micros, boolean isOutage) {
        boolean lasts = fromMicros.isPresent() && toMicros.isEmpty();
        if (isOutage && !lasts) {
            firstMicros = Math.min(firstMicros, micros);
            fromMicros = OptionalLong.of(micros);
            toMicros = OptionalLong.empty();
        } else if (!isOutage && lasts) {
            toMicros = OptionalLong.of(micros);
        }
    }

    void forget() {
        firstMicros = Long.MAX_VALUE;
        fromMicros = OptionalLong.empty();
    }

    /** Returns the phases with the outage. They stay as they are if they show trouble around its start, or well after its end. */
    List<Phase> overlay(List<Phase> phases) {
        long end = phases.getLast().toMicros();
        long from = fromMicros.orElse(end);
        // an outage that was there at the first poll is told only from its next step on
        long to = phases.stream()
                .filter(phase -> isTrouble(phase) && phase.fromMicros() > from + VERDICT_LAG_MICROS)
                .mapToLong(Phase::fromMicros)
                .reduce(Math.min(end, toMicros.orElse(end)), Math::min);
        boolean isTold = phases.stream()
                .filter(JudgedOutage::isTrouble)
                .anyMatch(phase -> phase.fromMicros() > from + VERDICT_LAG_MICROS
                        ? phase.fromMicros() > to + VERDICT_LAG_MICROS
                        : phase.toMicros() > from
                                || phase.toMicros() > from - VERDICT_LAG_MICROS && to - from < VERDICT_LAG_MICROS);
        if (from >= end || isTold) {
            // the time before the latest failure was not free of failures if it holds an earlier outage
            return phases.stream()
                    .map(phase ->
                            phase.kind() == Phase.Kind.HEALTHY && firstMicros < phase.toMicros() - VERDICT_LAG_MICROS
                                    ? new Phase(Phase.Kind.BEFORE, phase.fromMicros(), phase.toMicros())
                                    : phase)
                    .toList();
        }
        List<Phase> before = phases.size() > 1
                ? phases
                : List.of(new Phase(Phase.Kind.BEFORE, phases.getFirst().fromMicros(), end));
        Phase outage = new Phase(Phase.Kind.OUTAGE, from, to);
        return Outages.cover(before, outage, (phase, micros) -> true);
    }

    private static boolean isTrouble(Phase phase) {
        return !phase.kind().looksWell() && phase.kind() != Phase.Kind.BEFORE;
    }
}
