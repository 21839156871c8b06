package org.clusterarium.views.chaos;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterarium.views.words.Quantities;

/**
 * What the latest fault or change did, up to the moment shown.
 *
 * @param startMicros when the story begins, on the clock of the deployment
 * @param story empty before any fault
 * @param later the rest of the story, while the past is shown
 * @param next what the story waits for in the present; empty if nothing
 * @param outages stopwatches of slots that refused writes since the fault, the longest first
 * @param cause a sentence about why writes stopped if no story explains it; empty if none is needed
 * @param hasFailover whether a replica has taken over in the story
 */
public record ChaosReport(
        long startMicros,
        List<StorySentence> story,
        List<StorySentence> later,
        String next,
        List<Stopwatch> outages,
        String cause,
        boolean hasFailover) {
    public static final ChaosReport NONE = new ChaosReport(0, List.of(), List.of(), "", List.of(), "", false);

    public ChaosReport {
        story = List.copyOf(story);
        later = List.copyOf(later);
        outages = List.copyOf(outages);
    }

    /** Returns a copy whose lines show the time of day instead of the time since the start. */
    ChaosReport withTimesOfDay(ZoneId zone) {
        DateTimeFormatter clock = Quantities.timeOfDay(zone);
        UnaryOperator<StorySentence> timed = line -> line.withTime(
                clock.format(Instant.EPOCH.plus(startMicros + line.sinceFaultMicros(), ChronoUnit.MICROS)));
        return new ChaosReport(
                startMicros,
                story.stream().map(timed).toList(),
                later.stream().map(timed).toList(),
                next,
                outages,
                cause,
                hasFailover);
    }

    /** A sentence with a duration; running while the outage lasts. */
    public record Stopwatch(String text, boolean running) {}
}
