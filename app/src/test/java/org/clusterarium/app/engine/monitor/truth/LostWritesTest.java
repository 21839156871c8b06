package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.Truth.Write;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.IncidentFact;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** "No write was lost" is true, "at least" is never too high, and no loss is left out. {@link NoFalseStatementTest} asks the same of drawn scripts. */
@Tag("slow")
class LostWritesTest {

    private static LossChecks play(World.Script script) {
        LossChecks answers = new LossChecks(WatchedWorld.play(script));
        assertThat(answers.failure()).isEmpty();
        return answers;
    }

    @Test
    void theCollectorCountsTheWritesOfACutOffMaster() {
        LossChecks answers = play(World.Script.of(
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
        LossChecks answers = play(World.Script.of(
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
        LossChecks answers = play(World.Script.of(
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
        LossChecks answers = play(World.Script.of(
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
}
