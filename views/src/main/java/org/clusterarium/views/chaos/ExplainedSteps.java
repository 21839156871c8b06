package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.trace.Timeline;

/** The times of the steps at which <i>Explain steps</i> pauses. They are recomputed only after a new event, belief or snapshot. Not thread-safe. */
public final class ExplainedSteps {
    /** Each language explains the same steps. */
    private final Narrator narrator = new Narrator(Locale.ENGLISH);

    private List<Object> cacheKey = List.of();
    private List<Long> times = List.of();

    /** The step times from a moment on, in order, in microseconds of the deployment's clock. */
    public List<Long> since(Timeline timeline, long micros) {
        List<Object> state = List.of(
                timeline,
                micros,
                timeline.events(micros, Long.MAX_VALUE).size(),
                timeline.beliefs(micros, Long.MAX_VALUE).size(),
                timeline.snapshotAt(Long.MAX_VALUE).timeMicros());
        if (!state.equals(cacheKey)) {
            cacheKey = state;
            times = narrator.explained(timeline, micros).stream()
                    .map(Narrator.Line::timeMicros)
                    .toList();
        }
        return times;
    }
}
