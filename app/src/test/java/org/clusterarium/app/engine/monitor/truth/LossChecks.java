package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.app.engine.monitor.truth.Truth.Write;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** What the monitor has answered in one run, beside the truth. */
final class LossChecks {
    final WatchedWorld watched;
    private final Truth truth;
    final List<Write> writes;

    /** The last state of each incident, as the history keeps it. */
    final Map<Long, Incident> recorded = new TreeMap<>();

    private final Set<Incident> allStates = new LinkedHashSet<>();

    LossChecks(WatchedWorld watched) {
        this.watched = watched;
        truth = watched.world().truth();
        writes = truth.writes();
        watched.statuses()
                .forEach(said -> said.what().incidents().forEach(incident -> {
                    recorded.put(incident.startMicros(), incident);
                    allStates.add(incident);
                }));
    }

    List<IncidentFact> last() {
        return recorded.values().stream()
                .flatMap(one -> one.facts().stream())
                .filter(IncidentFact.LossAnswer.class::isInstance)
                .toList();
    }

    Optional<String> failure() {
        List<String> faults = new ArrayList<>();
        allStates.stream().flatMap(one -> one.facts().stream()).distinct().forEach(fact -> {
            if (fact instanceof IncidentFact.WritesLost lost && lost.writes() > goneWithin(lost)) {
                faults.add("too high, because " + goneWithin(lost) + " are gone: " + lost);
            }
        });
        allStates.stream().filter(LossChecks::lacksAnswer).limit(1).forEach(one -> faults.add("no answer: " + one));
        writes.stream()
                .filter(write -> write.isLost() && wasWatched(write))
                .filter(write -> recorded.values().stream().noneMatch(incident -> admits(incident, write)))
                .limit(3)
                .forEach(write -> faults.add("left out: " + write));
        watched.notifications().stream()
                .filter(said -> said.what().kind() == Notification.Kind.RECOVERED
                        && deniesLoss(said.what().incident(), said.atMicros()))
                .forEach(said -> faults.add("a false all-clear: " + said));
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("\n", faults) + "\nbegan at "
                        + watched.world().startMicros() + ", and recorded " + recorded.values());
    }

    /** Whether an incident said that no write was lost, but has later admitted the loss of one that was older. */
    private boolean deniesLoss(Incident early, long saidMicros) {
        return early.facts().stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.NoWritesLost none
                                && none.master().isEmpty())
                && writes.stream()
                        .anyMatch(write -> write.isLost()
                                && write.answeredMicros() >= early.startMicros()
                                && write.answeredMicros() < saidMicros
                                && admits(recorded.getOrDefault(early.startMicros(), early), write));
    }

    /** The monitor cannot know of a master that it has not read yet. */
    private boolean wasWatched(Write write) {
        return watched.statuses().stream()
                .filter(said -> said.atMicros() <= write.sentMicros())
                .flatMap(said -> said.what().snapshot().nodes().values().stream())
                .anyMatch(node -> node.reachable() && isAt(node.id(), write.server()));
    }

    private boolean isAt(NodeId node, NodeAddress address) {
        return truth.addressOf(node).equals(Optional.of(address));
    }

    private static boolean lacksAnswer(Incident incident) {
        return incident.facts().stream().noneMatch(IncidentFact.LossAnswer.class::isInstance)
                && incident.facts().stream()
                        .anyMatch(fact -> fact instanceof IncidentFact.MasterFailed
                                || fact instanceof IncidentFact.Restarted
                                || fact instanceof IncidentFact.TookOver);
    }

    /** A master also counts a write whose reply did not reach the client. */
    private long goneWithin(IncidentFact.WritesLost lost) {
        return writes.stream()
                .filter(write -> write.isGone()
                        && (write.isAcknowledged() || write.answer().isEmpty())
                        && isAt(lost.master(), write.server()))
                .filter(write -> write.sentMicros() <= lost.beforeMicros()
                        && (write.answer().isEmpty() || isAfter(write, lost.afterMicros())))
                .count();
    }

    private boolean admits(Incident incident, Write write) {
        return incident.facts().stream().anyMatch(fact -> switch (fact) {
            case IncidentFact.WritesLost lost ->
                write.sentMicros() <= lost.beforeMicros() && concerns(lost.master(), lost.afterMicros(), write);
            case IncidentFact.WritesMayBeLost doubt ->
                (write.sentMicros() <= incident.endMicros().orElse(Long.MAX_VALUE)
                                || incident.facts().stream().anyMatch(IncidentFact.NotWatched.class::isInstance))
                        && doubt.master()
                                .map(master -> concerns(master, doubt.afterMicros(), write))
                                .orElseGet(() -> isAfter(write, doubt.afterMicros()));
            default -> false;
        });
    }

    /** A master also loses what it has inherited from an earlier one, and the keys that a reshard has brought to it. */
    private boolean concerns(NodeId master, OptionalLong afterMicros, Write write) {
        boolean isMoved = truth.classes().stream()
                .anyMatch(slots -> slots.slot == write.slot() && !slots.equals(truth.shard(slots.shard)));
        boolean isOfShard =
                writes.stream().anyMatch(other -> other.shard() == write.shard() && isAt(master, other.server()));
        return isMoved || isOfShard && isAfter(write, afterMicros);
    }

    private static boolean isAfter(Write write, OptionalLong micros) {
        return write.answeredMicros() >= micros.orElse(Long.MIN_VALUE);
    }
}
