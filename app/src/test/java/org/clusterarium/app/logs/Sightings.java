package org.clusterarium.app.logs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;

/**
 * What the program recorded while it asked the servers again and again. Of each event it knows that it happened after an answer that did not show it yet, and before the one that
 * did.
 */
final class Sightings {
    private static final long TOLERANCE_MICROS = 100_000;
    /** No server of these tests is dead for so short a time. */
    private static final long GLITCH_MICROS = 1_000_000;
    /** On a busy machine an answer can be so many rounds late. */
    private static final int LATE_ROUNDS = 8;

    private final List<DeploymentSnapshot> rounds;
    private final List<TraceEvent> events;
    private final long fromMicros;
    /** What was read, by what was recorded. */
    private final Map<TraceEvent, TraceEvent> pairs = new LinkedHashMap<>();

    Sightings(Timeline timeline, long fromMicros) {
        rounds = timeline.snapshots(fromMicros - 2_000_000, Long.MAX_VALUE);
        this.fromMicros = fromMicros;
        // a silence is dated to its first unanswered question, which can be under way when the server is killed
        events = timeline.events(fromMicros - TOLERANCE_MICROS, Long.MAX_VALUE).stream()
                .filter(event -> event.timeMicros() >= fromMicros
                        || event instanceof TraceEvent.Answering change && !change.answers())
                .toList();
    }

    /** Differences between the recording and what was read, in words; none if both have the same events at the same times. */
    List<String> compare(List<TraceEvent> read) {
        List<String> differences = new ArrayList<>();
        List<TraceEvent> left = new ArrayList<>(read);
        for (TraceEvent event : events) {
            if (!isComparable(event, read)) {
                continue;
            }
            Optional<TraceEvent> same = left.stream()
                    .filter(other -> isSame(event, other))
                    .filter(other -> other.timeMicros() >= earliest(event) - TOLERANCE_MICROS
                            && other.timeMicros() <= event.timeMicros() + TOLERANCE_MICROS)
                    .findFirst();
            same.ifPresent(left::remove);
            same.ifPresentOrElse(
                    other -> pairs.put(event, other), () -> differences.add("not read: " + event + near(event, read)));
        }
        left.stream()
                .filter(event -> event.timeMicros() > fromMicros)
                .filter(event -> event instanceof TraceEvent.Answering
                        || event instanceof TraceEvent.Failed
                        || event instanceof TraceEvent.Promoted
                        || event instanceof TraceEvent.BecameReplica)
                .forEach(event -> differences.add("not recorded: " + event));
        pairs.forEach((first, firstRead) -> pairs.forEach((second, secondRead) -> {
            // within one round, the recording does not know the order
            if (first.timeMicros() < earliest(second) && firstRead.timeMicros() > secondRead.timeMicros()) {
                differences.add("read in the other order: " + first + ", " + second);
            }
        }));
        return differences;
    }

    /** Of each event that {@link #compare} found in both: how much later it was recorded than logged, in milliseconds. */
    List<Long> delaysMillis() {
        return pairs.entrySet().stream()
                .map(pair -> (pair.getKey().timeMicros() - pair.getValue().timeMicros()) / 1_000)
                .toList();
    }

    private boolean isComparable(TraceEvent event, List<TraceEvent> read) {
        return switch (event) {
            // Redis does not log PFAIL, and masters of Valkey do not either
            case TraceEvent.Suspected suspicion -> read.stream().anyMatch(other -> isSame(event, other));
            // a recording knows this only of masters, and so too late of one that was just promoted
            case TraceEvent.ClusterStateChanged change ->
                events.stream()
                        .noneMatch(other -> other instanceof TraceEvent.Promoted promoted
                                && promoted.node().equals(change.observer()));
            // nodes stop and begin to answer one after the other: how many there are in between depends on the moment
            // of the question
            case TraceEvent.CoverageChanged change -> {
                List<TraceEvent> all = events.stream()
                        .filter(TraceEvent.CoverageChanged.class::isInstance)
                        .toList();
                yield change == all.getFirst() || change == all.getLast();
            }
            // servers do not log this
            case TraceEvent.Refusing refusal -> false;
            case TraceEvent.KeyCommand command -> false;
            case TraceEvent.KeyCopies copies -> false;
            // Sentinels log this only with loglevel verbose
            case TraceEvent.SentinelPublished said -> !said.event().endsWith("role-change");
            // a Sentinel closes the connections of all clients when it changes the role of a server
            case TraceEvent.Answering change ->
                !isBeside(
                        event,
                        new TraceEvent.Answering(0, change.node(), !change.answers()),
                        -GLITCH_MICROS,
                        GLITCH_MICROS);
            case TraceEvent.BecameReplica again -> !isBeside(event, again, -GLITCH_MICROS, 0);
            default -> true;
        };
    }

    /** Whether another event was recorded within these microseconds of one. */
    private boolean isBeside(TraceEvent event, TraceEvent other, long from, long to) {
        return events.stream()
                .filter(one ->
                        one.timeMicros() > event.timeMicros() + from && one.timeMicros() < event.timeMicros() + to)
                .anyMatch(one -> isSame(one, other));
    }

    /** The oldest answer on which the picture before relied; the start if the recording has no earlier picture. */
    private long earliest(TraceEvent event) {
        if (event instanceof TraceEvent.Answering back && back.answers()) {
            // a new connection can take any number of rounds on a busy machine, so only the silence bounds a return
            return events.stream()
                    .filter(other -> other.timeMicros() < back.timeMicros()
                            && isSame(other, new TraceEvent.Answering(0, back.node(), false)))
                    .mapToLong(TraceEvent::timeMicros)
                    .max()
                    .orElse(fromMicros);
        }
        List<DeploymentSnapshot> before = rounds.stream()
                .filter(round -> round.timeMicros() < event.timeMicros())
                .toList();
        if (before.isEmpty()) {
            return fromMicros;
        }
        return before.getLast().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .map(NodeStatus::asOfMicros)
                .reduce(before.get(Math.max(0, before.size() - LATE_ROUNDS)).timeMicros(), Math::min);
    }

    private static String near(TraceEvent event, List<TraceEvent> read) {
        return ", but "
                + read.stream()
                        .filter(other -> isSame(event, other))
                        .map(other -> (other.timeMicros() - event.timeMicros()) / 1_000 + " ms later")
                        .toList();
    }

    private static boolean isSame(TraceEvent one, TraceEvent other) {
        return what(one).equals(what(other));
    }

    private static String what(TraceEvent event) {
        // logs do not say how many masters have agreed on a failure
        return event.toString().replaceAll("(timeMicros|reports|needed)=\\d+", "");
    }
}
