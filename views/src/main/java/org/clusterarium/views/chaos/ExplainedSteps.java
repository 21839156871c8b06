package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.trace.Timeline;

/** The times of the steps that <i>Explain steps</i> rests at. It tells the stories again only when there is a new event or snapshot. For one thread. */
public final class ExplainedSteps {
    /** Each language explains the same steps. */
    private final Narrator narrator = new Narrator(Locale.ENGLISH);

    private List<Object> read = List.of();
    private List<Long> times = List.of();

    /** Microseconds of the deployment's clock, from a moment on, in order. */
    public List<Long> since(Timeline timeline, long micros) {
        List<Object> state = List.of(
                timeline,
                micros,
                timeline.events(micros, Long.MAX_VALUE).size(),
                timeline.snapshotAt(Long.MAX_VALUE).timeMicros());
        if (!state.equals(read)) {
            read = state;
            times = narrator.explained(timeline, micros).stream()
                    .map(Narrator.Line::timeMicros)
                    .toList();
        }
        return times;
    }
}
