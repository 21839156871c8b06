package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.simulator.survival.Outcome.LostWrite;
import org.clusterarium.simulator.survival.Outcome.Span;
import org.clusterarium.simulator.survival.Outcome.Tally;
import org.clusterarium.simulator.survival.Outcome.Verdict;
import org.clusterarium.simulator.survival.Sighting.Answer;
import org.clusterarium.simulator.survival.Sighting.Hangup;

/** Judges one fault from what the lab did and saw. */
public final class Analysis {
    private static final int MAX_TALLIES = 8;
    /** Without other signs of trouble, a pause counts as an outage only after this many average intervals. Random keys cause shorter pauses. */
    private static final int SILENT_INTERVALS = 10;

    private static final int TROUBLED_INTERVALS = 3;
    private static final long SHORTEST_SILENCE_MILLIS = 500;

    private Analysis() {}

    /**
     * Analyses one fault.
     *
     * @param usage before the fault
     * @param seen from the start of the fault to the end of the observation, in order
     * @param lost acknowledged writes that no master has any more, in order
     */
    public static Outcome of(Play play, Usage usage, List<Sighting> seen, List<Answer> lost) {
        Play.Times times = play.times();
        OptionalLong served = usage.servedAt(seen, times.done(), play.deposed());
        List<Span> outages = usage.flows().stream()
                .map(flow -> outages(flow, seen, times))
                .max(Comparator.comparingLong(
                        spans -> spans.stream().mapToLong(Span::millis).sum()))
                .orElse(List.of());
        OptionalLong othersServed =
                served.isPresent() ? served : usage.partlyServedAt(seen, times.healthy(), play.deposed());
        List<String> stoppedHabits =
                Habit.stopped(usage.habits(), seen, times.ready(), othersServed.orElse(times.end()), times.end());
        Verdict verdict = verdict(play, usage, seen, served, stoppedHabits);
        // the longest time in which the servers were ready and the application was not
        Span behind = Stream.concat(
                        Stream.of(new Span(times.done(), served.orElse(times.end()))),
                        outages.stream().map(span -> new Span(Math.max(span.from(), times.ready()), span.to())))
                .max(Comparator.comparingLong(Span::millis))
                .orElseThrow();
        long start = times.start();
        return new Outcome(
                play,
                verdict,
                usage.flows().stream().anyMatch(flow -> flow.kind() == Call.Kind.WRITE)
                        || Usage.only(Answer.class, seen)
                                .anyMatch(one -> one.position().isPresent()),
                outages.stream()
                        .map(span -> new Span(span.from() - start, span.to() - start))
                        .toList(),
                lost.stream()
                        .map(write -> new LostWrite(
                                write.atMillis() - start,
                                write.server(),
                                write.call().name(),
                                write.call().key()))
                        .toList(),
                errors(seen),
                tally(Usage.only(Sighting.Output.class, seen).map(line -> new Tally(line.line(), 1))),
                new Explanation(play, seen).of(verdict, behind, !outages.isEmpty(), lost, stoppedHabits));
    }

    private static Verdict verdict(
            Play play, Usage usage, List<Sighting> seen, OptionalLong served, List<String> stoppedHabits) {
        if (Usage.only(Sighting.Exit.class, seen).findAny().isPresent()) {
            return Verdict.ENDED;
        } else if (usage.servedAt(seen, play.times().healthy(), play.deposed()).isEmpty()) {
            return served.isEmpty() && !stoppedHabits.isEmpty() ? Verdict.PARTLY : Verdict.STUCK;
        } else if (!stoppedHabits.isEmpty()) {
            return Verdict.PARTLY;
        }
        return served.orElseThrow() > play.times().repaired() ? Verdict.LATE : Verdict.RECOVERED;
    }

    private static List<Span> outages(Usage.Flow flow, List<Sighting> seen, Play.Times times) {
        long[] pauseEnds = LongStream.concat(flow.in(seen).mapToLong(Answer::atMillis), LongStream.of(times.end()))
                .toArray();
        List<Span> outages = new ArrayList<>();
        long last = times.start();
        for (long pauseEnd : pauseEnds) {
            Span pause = new Span(last, pauseEnd);
            boolean isLong =
                    pause.millis() > Math.max(SHORTEST_SILENCE_MILLIS, SILENT_INTERVALS * flow.intervalMillis());
            boolean isUnusual =
                    pause.millis() > Math.max(SHORTEST_SILENCE_MILLIS / 2, TROUBLED_INTERVALS * flow.intervalMillis());
            if (isLong || (isUnusual && seen.stream().anyMatch(one -> isTrouble(one, pause)))) {
                outages.add(pause);
            }
            last = pauseEnd;
        }
        return outages;
    }

    private static boolean isTrouble(Sighting one, Span pause) {
        return one.atMillis() >= pause.from()
                && one.atMillis() <= pause.to()
                && switch (one) {
                    case Answer answer ->
                        !answer.isRoutine() || answer.atMillis() - answer.sentMillis() > SHORTEST_SILENCE_MILLIS;
                    case Hangup hangup -> hangup.cause() != Sighting.Cause.BY_APPLICATION || hangup.unanswered() > 0;
                    default -> false;
                };
    }

    /** The error replies and broken connections among the sightings, the most frequent first. */
    public static List<Tally> errors(List<Sighting> seen) {
        return tally(seen.stream().flatMap(one -> switch (one) {
            case Answer answer when answer.isFailure() -> Stream.of(new Tally(answer.error(), 1));
            case Hangup hangup ->
                Stream.of(
                        new Tally("Connection refused", hangup.cause() == Sighting.Cause.REFUSED ? 1 : 0),
                        new Tally(
                                "Connection closed by the server", hangup.cause() == Sighting.Cause.BY_SERVER ? 1 : 0),
                        new Tally("Command without an answer", hangup.unanswered()));
            default -> Stream.empty();
        }));
    }

    /** Counts equal texts, ignoring their numbers, and keeps the most frequent ones. */
    private static List<Tally> tally(Stream<Tally> all) {
        Map<String, Tally> alike = new LinkedHashMap<>();
        all.filter(one -> one.count() > 0)
                .forEach(one -> alike.merge(
                        one.text().replaceAll("[0-9]+", ""),
                        one,
                        (first, next) -> new Tally(first.text(), first.count() + next.count())));
        return alike.values().stream()
                .sorted(Comparator.comparingLong(Tally::count).reversed())
                .limit(MAX_TALLIES)
                .toList();
    }
}
