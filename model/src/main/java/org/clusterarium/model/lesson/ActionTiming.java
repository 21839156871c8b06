package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/** Puts waits between the actions of a lab, so that each finds the lab as it was. The time in which the lab was at rest is cut short. */
final class ActionTiming {
    private static final String WAIT = "wait ";
    private static final long SECOND = 1_000_000;

    /** The longest pause while no fault is in effect. */
    private static final long CALM_MICROS = 2 * SECOND;

    private final Timeline timeline;
    private final long timeoutMicros;

    ActionTiming(Timeline timeline, long timeoutMillis) {
        this.timeline = timeline;
        timeoutMicros = timeoutMillis * 1_000;
    }

    /** @param actions in the order of their beginnings */
    String lines(List<LabActions.Action> actions, long nowMicros) {
        List<String> lines = new ArrayList<>();
        long endMicros = 0;
        boolean isDisturbed = false;
        for (int i = 0; i < actions.size(); i++) {
            LabActions.Action action = actions.get(i);
            action.lines().forEach(line -> add(lines, line));
            // a fault can fall into an operation, which is then over before it
            endMicros = action.isFault() ? action.toMicros() : Math.max(endMicros, action.toMicros());
            long nextMicros = i + 1 < actions.size() ? actions.get(i + 1).fromMicros() : nowMicros;
            isDisturbed |= action.isFault();
            if (nextMicros - endMicros >= SECOND / 2) {
                waits(endMicros, nextMicros, isDisturbed).forEach(line -> add(lines, line));
                isDisturbed &= !isHealed(nextMicros);
            }
        }
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /** Two waits in a row become one. */
    private static void add(List<String> lines, String line) {
        boolean waitsAgain =
                line.startsWith(WAIT) && !lines.isEmpty() && lines.getLast().startsWith(WAIT);
        lines.add(waitsAgain ? WAIT + (seconds(lines.removeLast()) + seconds(line)) : line);
    }

    private static long seconds(String wait) {
        return Long.parseLong(wait.substring(WAIT.length()));
    }

    private List<String> waits(long fromMicros, long toMicros, boolean isDisturbed) {
        List<TraceEvent> events = timeline.events(fromMicros, toMicros);
        List<String> waits = new ArrayList<>();
        Optional<TraceEvent> promotion = events.stream()
                .filter(event -> isDisturbed && event instanceof TraceEvent.Promoted)
                .findFirst();
        promotion.ifPresent(any -> waits.add("until " + Condition.PROMOTED.text()));
        // after the last event, only a timeout can still run
        long restMicros = (events.isEmpty() ? fromMicros : events.getLast().timeMicros())
                + (isDisturbed && !isHealed(toMicros) ? timeoutMicros : CALM_MICROS);
        long seconds = Math.round((Math.min(toMicros, restMicros)
                        - promotion.map(TraceEvent::timeMicros).orElse(fromMicros))
                / (double) SECOND);
        if (seconds > 0) {
            waits.add(WAIT + seconds);
        }
        if (isDisturbed && isHealed(toMicros)) {
            waits.add("until " + Condition.HEALED.text());
        }
        return waits;
    }

    /** A fault that the nodes have not noticed yet does not show in the condition. */
    private boolean isHealed(long micros) {
        long before = micros - 1;
        return LastingFaults.at(timeline, before).all().isEmpty() && Condition.HEALED.holds(timeline, before, before);
    }
}
