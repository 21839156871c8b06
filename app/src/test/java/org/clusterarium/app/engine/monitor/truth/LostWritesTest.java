package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.Truth.Write;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** "No write was lost" is true, "at least" is never too high, and no loss is left out. The properties {@code loss.first} and {@code loss.seeds} choose other scripts. */
@Tag("slow")
class LostWritesTest {
    private static final int SEEDS = 4;

    @Test
    void drawnScriptsGetTrueAnswers() {
        List<String> failures = LongStream.iterate(Long.getLong("loss.first", 1), seed -> seed + 1)
                .mapToObj(seed -> World.draw(seed).withWriter(true))
                .filter(LostWritesTest::mayChangeAMaster)
                .limit(Integer.getInteger("loss.seeds", SEEDS))
                .flatMap(script -> new Answers(script).failure().stream())
                .toList();

        assertThat(failures).isEmpty();
    }

    private static Answers play(World.Script script) {
        Answers answers = new Answers(script);
        assertThat(answers.failure()).isEmpty();
        return answers;
    }

    @Test
    void theCollectorCountsTheWritesOfACutOffMaster() {
        Answers answers = play(World.Script.of(
                        Shape.cluster().withHosts(6),
                        Event.at(40, What.CUT_OFF, Who.master(0)).lasting(20))
                .hidden());

        assertThat(answers.last()).singleElement().isInstanceOf(IncidentFact.WritesLost.class);
        Notification allClear = answers.watched.notifications().getLast().what();
        assertThat(allClear.kind()).isEqualTo(Notification.Kind.RECOVERED);
        assertThat(allClear.incident().lostWrites()).isPositive();
    }

    @Test
    void aLossBehindSentinelsNamesOnlyItsOwnMaster() {
        Answers answers = play(World.Script.of(
                Shape.sentinels(3).withHosts(6),
                Event.at(20, What.CUT_OFF, Who.master(1)).lasting(60)));

        long lost = answers.writes.stream().filter(Write::isLost).count();
        assertThat(answers.last())
                .filteredOn(fact -> !(fact instanceof IncidentFact.NoWritesLost))
                .singleElement()
                .isInstanceOfSatisfying(
                        IncidentFact.WritesLost.class,
                        fact -> assertThat(fact.writes()).isBetween(lost * 3 / 4, lost));
    }

    @Test
    void theLastWritesOfAKilledMasterMayBeLost() {
        Answers answers = play(World.Script.of(
                Shape.cluster(), Event.at(20, What.KILL, Who.master(0)).lasting(20)));

        long killed = answers.watched.world().startMicros() + 20_000_000;
        assertThat(answers.last())
                .singleElement()
                .isInstanceOfSatisfying(
                        IncidentFact.WritesMayBeLost.class,
                        fact -> assertThat(fact.afterMicros().orElseThrow()).isBetween(killed - 2_000_000, killed));
    }

    @Test
    void aMasterThatKeepsItsProcessAndItsRoleLosesNothing() {
        Answers answers = play(World.Script.of(
                Shape.replication(),
                Event.at(10, What.STOP, Who.master(0)).lasting(10),
                Event.at(90, What.FULL_MEMORY, Who.master(0)).lasting(20)));

        assertThat(answers.last()).hasSize(2).allMatch(IncidentFact.NoWritesLost.class::isInstance);
    }

    @Test
    void aPlannedFailoverOfABusyClusterIsNoIncident() {
        assertThat(play(World.Script.of(Shape.cluster(), Event.at(20, What.FAILOVER, Who.master(0)))).recorded)
                .isEmpty();
    }

    private static boolean mayChangeAMaster(World.Script script) {
        return script.events().stream()
                .anyMatch(event -> event.what().group == Event.Group.FAULT
                                && event.who().role() != Who.Role.SENTINEL
                                && event.who().role() != Who.Role.REPLICA
                        || event.what() == What.PROMOTE
                        || event.what() == What.FAILOVER
                        || event.what() == What.PAUSE_ALL);
    }

    /** What the monitor has answered in one run, beside the truth. */
    private static final class Answers {
        private final WatchedWorld watched;
        private final Truth truth;
        private final List<Write> writes;

        /** The last state of each incident, as the history keeps it. */
        private final Map<Long, Incident> recorded = new TreeMap<>();

        private final Set<Incident> allStates = new LinkedHashSet<>();

        Answers(World.Script script) {
            watched = WatchedWorld.play(script);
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
            allStates.stream().filter(Answers::lacksAnswer).limit(1).forEach(one -> faults.add("no answer: " + one));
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
                    : Optional.of(watched.world().script() + "\n" + String.join("\n", faults) + "\nbegan at "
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
                    write.sentMicros() <= incident.endMicros().orElse(Long.MAX_VALUE)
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
}
