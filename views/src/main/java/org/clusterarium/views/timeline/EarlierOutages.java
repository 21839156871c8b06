package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.theme.Token;

/** The failures before the latest incident, which the bar marks in its first phase. Each incident is read only once, because that reads all its events. */
final class EarlierOutages {
    private static final int MAX_INCIDENTS = 10;

    private List<Object> knownFor = List.of();
    private List<Phase> known = List.of();

    /**
     * Returns the periods of the failures, in no order. They can overlap.
     *
     * @param before the first phase of the bar, which ends when the latest incident begins
     */
    List<Phase> within(Phase before, Timeline timeline, JudgedOutage judged) {
        if (before.kind() != Phase.Kind.BEFORE) {
            return List.of();
        }
        List<Object> key = List.of(timeline, before.toMicros());
        if (!key.equals(knownFor)) {
            knownFor = key;
            known = read(timeline, before.toMicros(), judged);
        }
        return known.stream()
                .filter(phase -> phase.toMicros() > before.fromMicros())
                .toList();
    }

    private static List<Phase> read(Timeline timeline, long endMicros, JudgedOutage judged) {
        List<Phase> found = new ArrayList<>(judged.before(endMicros));
        long end = endMicros;
        for (int i = 0; i < MAX_INCIDENTS && end > timeline.startMicros(); i++) {
            List<Phase> phases = Phase.of(timeline, end - 1);
            phases.stream()
                    .filter(phase -> phase.kind().colour == Token.DANGER && phase.micros() > 0)
                    .forEach(found::add);
            end = phases.getFirst().kind() == Phase.Kind.BEFORE
                    ? phases.getFirst().toMicros()
                    : Long.MIN_VALUE;
        }
        return found;
    }
}
