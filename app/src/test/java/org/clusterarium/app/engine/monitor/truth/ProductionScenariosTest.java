package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.truth.Event.What;
import org.clusterarium.app.engine.monitor.truth.Event.Who;
import org.clusterarium.app.engine.monitor.truth.WatchedWorld.Said;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.plan.RivalMasters;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.IncidentWords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Situations in which the program has once said something false. Each must pass all checks of {@link NoFalseStatementTest}, and get the right statement. */
@Tag("slow")
class ProductionScenariosTest {
    private static final long SECOND = 1_000_000;
    private static final IncidentWords WORDS = new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC);
    private static final String MAY_BE_LOST = ".* Writes to \\S+ after \\S+ may be lost\\.";
    private static final String WERE_LOST = ".* At least \\d+ writes to \\S+ were lost, from \\S+ to \\S+\\.";

    @Test
    void aSentinelThatHangsDoesNotHoldBackTheEndOfAnOutage() {
        Play play = Play.of(World.Script.of(
                Shape.sentinels(1).withHosts(6),
                Event.at(20, What.KILL, Who.master(0)).lasting(30),
                Event.at(24.5, What.STOP, Who.sentinel(0)).lasting(20)));
        Keys keys = play.keys().getFirst();

        assertThat(NoFalseStatementTest.faults(play)).isEmpty();
        assertThat(play.snapshots())
                .filteredOn(poll ->
                        keys.stretchesIn(poll).anyMatch(stretch -> stretch.service() instanceof Service.Refused))
                .isNotEmpty()
                .allMatch(poll ->
                        keys.was(period -> !Keys.isServed(period), poll.timeMicros() - 2_000_000, poll.timeMicros()));
    }

    @Test
    void aCutOffHostSplitsOnlyTheMasterThatRunsOnIt() {
        Run run = Run.of(
                70,
                Shape.sentinels(3),
                Event.at(10, What.CUT_OFF, Who.master(0)).lasting(35));
        NodeId old = run.server(0);

        assertThat(run.findings().filter(ReplicationFinding.SplitMasters.class::isInstance))
                .containsExactly(new ReplicationFinding.SplitMasters(List.of(old, run.server(1))));
        assertThat(run.findingsAt(30).getFirst()).isInstanceOf(ReplicationFinding.SplitMasters.class);
        DeploymentSnapshot split = run.snapshotAt(30);
        assertThat(Stream.of(6, 3, 1)
                        .map(run::server)
                        .min(RivalMasters.sameDataFirst(split.topology(), split.sentinels(), old)))
                .as("the master that a repair proposes")
                .contains(run.server(1));
        assertThat(run.findings())
                .noneMatch(SentinelFinding.OutOfReach.class::isInstance)
                .noneMatch(SentinelFinding.ReplicaDown.class::isInstance)
                .doesNotContain(new PlacementFinding.MasterWithoutReplica(old));
        assertThat(run.statusAt(30).masters())
                .filteredOn(master -> master.state() == HealthState.OUTAGE)
                .extracting(DeploymentStatus::name)
                .containsExactly(Site.masterName(0));
        assertThat(run.summaries()).hasSize(2);
        assertThat(run.summaries().getFirst())
                .startsWith("10.0.0.1 is cut off from the other hosts. Split brain: ")
                .matches(MAY_BE_LOST);
        assertThat(run.summaries().getLast())
                .startsWith("10.0.0.1 was cut off from the other hosts.")
                .matches(WERE_LOST);
        assertThat(run.titles().getLast()).startsWith("An incident of world is over, but writes were lost.");
        assertThat(run.incidents().getFirst().lostWrites()).isBetween(run.lostWrites() * 3 / 4, run.lostWrites());
        assertThat(run.facts(IncidentFact.Returned.class))
                .isNotEmpty()
                .allMatch(back -> run.seconds(back.timeMicros()) > 44);
    }

    @Test
    void aReplicaBehindACutNeedsNoOtherAddress() {
        Run run = Run.of(
                30,
                Shape.sentinels(2).withHosts(6),
                Event.at(10, What.CUT_OFF, Who.master(0)),
                Event.at(10, What.CUT_OFF, Who.replica(0)));

        assertThat(run.findings()).noneMatch(SentinelFinding.OutOfReach.class::isInstance);
        assertThat(run.findingsAt(30))
                .filteredOn(ReplicationFinding.SplitMasters.class::isInstance)
                .hasSize(2);
        assertThat(run.findingsAt(30))
                .anyMatch(finding -> finding instanceof MembershipFinding.NodeSuspected lost
                        && lost.node().equals(run.server(1)));
    }

    @Test
    void aReplicaOfAnotherMasterBehindACutNeedsNoOtherAddress() {
        Run run = Run.of(30, Shape.sentinels(2).withHosts(6), Event.at(10, What.CUT_OFF, Who.master(0)));

        assertThat(run.findings()).noneMatch(SentinelFinding.OutOfReach.class::isInstance);
        assertThat(run.findingsAt(30))
                .filteredOn(ReplicationFinding.SplitMasters.class::isInstance)
                .hasSize(1);
    }

    @Test
    void eachOfThreeCutsHasItsOwnCauseAndItsOwnLoss() {
        Run run = Run.of(
                130,
                Shape.sentinels(1),
                Stream.of(10, 50, 90)
                        .map(second ->
                                Event.at(second, What.CUT_OFF, Who.master(0)).lasting(15))
                        .toArray(Event[]::new));

        assertThat(run.summaries())
                .hasSize(6)
                .allMatch(text -> text.matches("\\S+ (is|was) cut off from the other hosts\\..*"));
        assertThat(run.incidents())
                .hasSize(3)
                .allMatch(one -> one.lostWrites() > 0 && one.outages().isEmpty());
        assertThat(run.incidents().stream().mapToLong(Incident::lostWrites).sum())
                .isBetween(run.lostWrites() * 3 / 4, run.lostWrites());
    }

    @Test
    void aCutOffMasterOfAClusterAnswersAndLosesWrites() {
        Run run = Run.of(
                60, Shape.cluster(), Event.at(10, What.CUT_OFF, Who.master(0)).lasting(20));

        assertThat(run.summaries().getFirst())
                .startsWith("10.0.0.1 is cut off from the cluster.")
                .matches(MAY_BE_LOST);
        assertThat(run.summaries().getLast())
                .startsWith("10.0.0.1 was cut off from the cluster.")
                .matches(WERE_LOST);
        assertThat(run.summaries()).noneMatch(text -> text.contains("answer"));
        assertThat(run.incidents().getFirst().lostWrites()).isBetween(1L, run.lostWrites());
        assertThat(run.findings()).noneMatch(MembershipFinding.NotAsked.class::isInstance);
        assertThat(run.findingsAt(25))
                .contains(new MembershipFinding.NetworkCut("10.0.0.1"))
                .noneMatch(finding -> finding instanceof MembershipFinding.NodeFailed
                        || finding instanceof MembershipFinding.NodeSuspected);
    }

    @Test
    void aDeadHostIsTheCauseAndStaysARiskWhenANodeJoins() {
        Run run = Run.of(
                55,
                Shape.cluster(),
                Event.at(10, What.KILL_HOST, Who.master(0)),
                Event.at(40, What.JOIN, Who.master(1)));

        assertThat(run.summaries())
                .hasSize(2)
                .allMatch(text -> text.startsWith("Host 10.0.0.1 is down.") && text.matches(MAY_BE_LOST));
        assertThat(run.titles().getLast())
                .startsWith("The outage of world is over, but a risk remains: 10.0.0.1:7000 is down");
        assertThat(run.play.snapshots())
                .filteredOn(poll -> poll.stretches().stream().anyMatch(one -> one.service() instanceof Service.Refused))
                .isNotEmpty()
                .noneMatch(poll -> run.situationAt(poll) instanceof Situation.Unread);
        assertThat(run.findingsAt(55))
                .filteredOn(PlacementFinding.MasterWithoutReplica.class::isInstance)
                .hasSize(2);
        assertThat(run.incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.endMicros()).isEmpty();
            assertThat(incident.absentServers()).hasSize(2);
        });
    }

    @Test
    void anAlarmDoesNotBeginWithTheCauseOfAnEarlierOutage() {
        Run run = Run.of(
                55,
                Shape.cluster(),
                Event.at(10, What.CUT_OFF, Who.master(0)).lasting(20),
                Event.at(33, What.KILL_HOST, Who.master(2)));

        assertThat(run.summaries().getLast())
                .startsWith("Host 10.0.0.3 is down.")
                .doesNotContain("cut off");
    }

    @Test
    void orderlyWorkOfAnotherClientIsNoOutage() {
        Run run = Run.of(
                65,
                Shape.cluster().withReplicas(2),
                Event.at(10, What.JOIN, Who.master(1)),
                Event.at(15, What.RESHARD, Who.master(0)).amount(10),
                Event.at(30, What.OBSERVER_CLOSES_CONNECTIONS, Who.ALL),
                Event.at(35, What.REMOVE, Who.replica(1)),
                Event.at(35, What.REMOVE, Who.replica(2)).amount(0),
                Event.at(45, What.FAILOVER, Who.replica(0)),
                Event.at(47, What.JOIN, Who.master(0)).amount(9));

        run.assertNoOutage();
        assertThat(run.play.watched().session().troubles())
                .as("removed nodes are no members")
                .isEmpty();
    }

    @Test
    void aSlowReshardIsNoOutageAndNoSlotIsOpenForLongerThanItWas() {
        World.Script script = World.Script.of(
                        Shape.cluster(),
                        Event.at(25, What.RESHARD, Who.master(0)).amount(4).lasting(15))
                .endingAt(100);
        Run shown = Run.of(script);

        shown.assertNoOutage();
        assertThat(shown.facts(IncidentFact.NewFinding.class))
                .singleElement()
                .satisfies(open -> assertThat(open.untilMicros().orElseThrow() - open.timeMicros())
                        .isLessThan(17 * SECOND));
        Run.of(script.hidden()).assertNoOutage();
    }

    @Test
    void aLostRouteLeavesTheStateUnknown() {
        Run run = Run.of(
                60,
                Shape.cluster(),
                Event.at(10, What.OBSERVER_LOSES_ROUTE, Who.master(0)).lasting(12),
                // as if the certificates of most nodes were refused
                Event.at(16, What.OBSERVER_LOSES_ROUTE, Who.shard(1)).lasting(6),
                Event.at(16, What.OBSERVER_LOSES_ROUTE, Who.replica(0)).lasting(6),
                Event.at(30, What.OBSERVER_LOSES_ROUTE, Who.ALL).lasting(12));

        run.assertNoOutage();
        assertThat(Stream.of(20, 28, 40, 60).map(second -> run.statusAt(second).state()))
                .containsExactly(HealthState.UNKNOWN, HealthState.HEALTHY, HealthState.UNKNOWN, HealthState.HEALTHY);
        assertThat(run.services(20)).containsOnly(Service.SERVED, Service.UNKNOWN);
        assertThat(run.situationAt(run.snapshotAt(15))).isInstanceOf(Situation.Unread.class);
        assertThat(run.services(40)).containsOnly(Service.UNKNOWN);
    }

    @Test
    void oldAnswersAreUnknownForTheListAsForThePage() {
        Run run = Run.of(
                50,
                Shape.cluster(),
                Event.at(10, What.OBSERVER_DELAY, Who.ALL).amount(4_000).lasting(25));

        run.assertNoOutage();
        assertThat(run.play.snapshots())
                .filteredOn(poll -> poll.staleSince(poll.timeMicros()).isPresent() || SnapshotCheck.isSilent(poll))
                .isNotEmpty()
                .allMatch(poll ->
                        run.statusAt((int) run.seconds(poll.timeMicros()) + 1).state() == HealthState.UNKNOWN
                                || run.seconds(poll.timeMicros()) > 34);
    }

    @Test
    void anAclStopsEitherReadsOrWrites() {
        Run run = Run.of(
                70,
                Shape.cluster(),
                Event.at(10, What.FORBID_READS, Who.master(0)).lasting(15),
                Event.at(45, What.FORBID_WRITES, Who.master(0)).lasting(15));
        NodeId master = run.findings()
                .filter(ServiceFinding.AclRefusesReads.class::isInstance)
                .map(finding -> ((ServiceFinding.AclRefusesReads) finding).master())
                .findFirst()
                .orElseThrow();

        assertThat(run.services(20)).contains(new Service.Refused(Cause.ACL_READS, Optional.of(master)));
        assertThat(run.snapshotAt(20).acceptsWrites(master)).isTrue();
        assertThat(run.services(55)).contains(new Service.Refused(Cause.ACL, Optional.of(master)));
        assertThat(run.snapshotAt(55).acceptsWrites(master)).isFalse();
        assertThat(run.incidents()).extracting(Incident::worst).containsExactly(HealthState.OUTAGE, HealthState.OUTAGE);
        assertThat(run.incidents())
                .extracting(one -> one.refusalMicros().isPresent())
                .containsExactly(false, true);
    }

    @Test
    void oneOfThreeSentinelsProvesNoFailure() {
        Run run = Run.of(
                35,
                Shape.sentinels(1).withHosts(6),
                Event.at(10, What.CUT_OFF, Who.sentinel(0)).lasting(20),
                Event.at(12, What.OBSERVER_LOSES_ROUTE, Who.master(0)).lasting(15));

        run.assertNoOutage();
        assertThat(run.statusAt(25).state()).isEqualTo(HealthState.UNKNOWN);
        assertThat(run.findings()).noneMatch(MembershipFinding.NodeFailed.class::isInstance);
    }

    @Test
    void oneOfTwoMastersProvesNoRefusal() {
        Run run = Run.of(
                40,
                Shape.sentinels(1),
                Event.at(8, What.FULL_MEMORY, Who.master(0)),
                Event.at(10, What.CUT_OFF, Who.master(0)),
                Event.at(25, What.OBSERVER_LOSES_ROUTE, Who.master(0)));

        assertThat(run.services(24)).containsOnly(Service.SERVED);
        assertThat(run.services(35)).containsOnly(Service.UNKNOWN);
    }

    @Test
    void twoMastersAreASplitBrainEverywhereAtOnce() {
        Run run = Run.of(30, Shape.sentinels(1), Event.at(10, What.FAILOVER, Who.replica(0)));

        assertThat(run.services(12)).singleElement().isInstanceOf(Service.Contested.class);
        assertThat(run.findingsAt(12).getFirst()).isInstanceOf(ReplicationFinding.SplitMasters.class);
        assertThat(run.seconds(run.play.watched().notifications().getFirst().atMicros()))
                .isLessThan(12);
        assertThat(run.incidents())
                .singleElement()
                .matches(one -> one.splitBrain().isPresent());
    }

    @Test
    void aHangHasOneStart() {
        Run run = Run.of(25, Shape.cluster(), Event.at(10, What.STOP, Who.master(0)));
        long startMicros = run.incidents().getFirst().headlineMicros();

        assertThat(run.seconds(startMicros)).isBetween(9.0, 11.0);
        assertThat(run.statusAt(17).sinceMicros()).isEqualTo(startMicros);
        assertThat(run.snapshotAt(17).stretches())
                .filteredOn(one -> one.service() instanceof Service.Refused refused && refused.cause() == Cause.LOST)
                .singleElement()
                .satisfies(lost -> assertThat(startMicros)
                        .isBetween(lost.began().earliestMicros(), lost.began().latestMicros()));
    }

    @Test
    void lostKeysAreToldAsSuchWhileClientsAreServed() {
        Run run = Run.of(
                25,
                Shape.replication(),
                Event.at(10, What.RESTART_EMPTY, Who.master(0)).lasting(3));

        assertThat(run.services(20)).containsOnly(Service.SERVED);
        assertThat(run.statusAt(20).verdict().health().hasLostKeys()).isTrue();
        assertThat(run.incidents())
                .singleElement()
                .matches(Incident::hasLostKeys)
                .matches(one -> !one.hasOngoingOutage());
        assertThat(run.titles().getLast()).startsWith("An incident of world is over, but keys are missing.");
    }

    /** What the monitor has said in a play without a false statement. Times are seconds of the script. */
    private record Run(Play play) {
        static Run of(int seconds, Shape shape, Event... events) {
            return of(World.Script.of(shape, events).endingAt(seconds));
        }

        static Run of(World.Script script) {
            Play play = Play.of(script);
            assertThat(NoFalseStatementTest.faults(play)).isEmpty();
            return new Run(play);
        }

        void assertNoOutage() {
            assertThat(findings()).noneMatch(finding -> finding.state() == HealthState.OUTAGE);
            assertThat(incidents()).noneMatch(incident -> incident.worst() == HealthState.OUTAGE);
            assertThat(notifications()).noneMatch(notification -> notification.state() == HealthState.OUTAGE);
        }

        /** Outside a cluster. */
        NodeId server(int index) {
            return AddressId.of(play.world().servers().get(index));
        }

        double seconds(long micros) {
            return (double) (micros - play.world().startMicros()) / SECOND;
        }

        DeploymentStatus statusAt(int second) {
            return play.watched().statuses().stream()
                    .filter(said -> seconds(said.atMicros()) <= second)
                    .toList()
                    .getLast()
                    .what();
        }

        DeploymentSnapshot snapshotAt(int second) {
            return play.snapshots().stream()
                    .filter(poll -> seconds(poll.timeMicros()) <= second)
                    .toList()
                    .getLast();
        }

        Situation situationAt(DeploymentSnapshot poll) {
            return Situation.at(play.watched().session().timeline(), poll.timeMicros())
                    .orElseThrow();
        }

        Stream<Service> services(int second) {
            return snapshotAt(second).stretches().stream().map(Stretch::service);
        }

        List<Finding> findingsAt(int second) {
            return statusAt(second).verdict().health().findings();
        }

        Stream<Finding> findings() {
            return play.watched().statuses().stream()
                    .flatMap(said -> said.what().verdict().health().findings().stream())
                    .distinct();
        }

        List<Incident> incidents() {
            return play.watched().statuses().getLast().what().incidents();
        }

        <F extends IncidentFact> Stream<F> facts(Class<F> kind) {
            return incidents().stream()
                    .flatMap(one -> one.facts().stream())
                    .filter(kind::isInstance)
                    .map(kind::cast);
        }

        Stream<Notification> notifications() {
            return play.watched().notifications().stream().map(Said::what);
        }

        List<String> titles() {
            return notifications().map(WORDS::title).toList();
        }

        List<String> summaries() {
            return notifications()
                    .map(Notification::incident)
                    .map(WORDS::summary)
                    .toList();
        }

        long lostWrites() {
            return play.world().truth().writes().stream()
                    .filter(Truth.Write::isLost)
                    .count();
        }
    }
}
