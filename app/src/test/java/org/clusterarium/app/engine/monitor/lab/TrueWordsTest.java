package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageSource;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Headline, story and timeline do not look well while a simulated lab is not. */
class TrueWordsTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7000, 2_000);

    @Test
    void aCutIsARiskAtOnceAndNoNodeBehindItIsCalledDown() {
        VirtualLab lab = form(CLUSTER);
        play(lab, new Fault.Partition(List.of("host01")), 1);
        assertThat(standing(lab).health().state()).isEqualTo(HealthState.AT_RISK);
        assertThat(headline(lab)).isEqualTo("The network between the hosts is cut");

        lab.runFor(8 * SECOND);
        assertThat(standing(lab).health().findings()).noneMatch(MembershipFinding.NodeFailed.class::isInstance);
        assertThat(phase(lab)).as("the old master refuses commands").isEqualTo(Phase.Kind.PROMOTED);

        play(lab, new Fault.HealPartition(), 8);
        assertThat(phase(lab)).isEqualTo(Phase.Kind.BACK);
    }

    @Test
    void theTimelineShowsASplitBrainUntilTheOldMasterFollows() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.Partition(List.of("host01")), 15);
        assertThat(phase(lab)).isEqualTo(Phase.Kind.SPLIT);

        play(lab, new Fault.HealPartition(), 25);
        assertThat(phase(lab)).isNotEqualTo(Phase.Kind.SPLIT);
    }

    @Test
    void manualPromotionIsNotAdvisedWhileSentinelsWatch() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.KillNode(lab.nodes().getFirst().id()), 1);

        assertThat(standing(lab).health().findings()).noneMatch(ServiceFinding.NoMaster.class::isInstance);
        assertThat(headline(lab)).contains("The Sentinels will try to promote");
    }

    @Test
    void theHeadlineCountsADeadSentinelToo() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.KillHost("host03"), 15);

        assertThat(headline(lab)).contains("1 node is down", "Sentinel ");
    }

    @Test
    void theLossOfMostSentinelsComesBeforeNodesThatAreDown() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.KillHost("host02"), 0);
        play(lab, new Fault.KillHost("host03"), 8);

        assertThat(headline(lab)).contains("The Sentinels cannot fail over");
    }

    @Test
    void aMasterThatReturnsEmptyIsNotBackAndInSync() {
        VirtualLab lab = form(new LabOptions(3, 3, 0, 7000, 2_000));
        lab.runFor(30 * SECOND);
        play(lab, new Fault.KillHost("host01"), 4);
        play(lab, new Fault.EmptyHost("host01"), 1);
        play(lab, new Fault.BootHost("host01"), 10);

        assertThat(story(lab))
                .anyMatch(line -> line.startsWith("A is back with 0 of its"))
                .noneMatch(line -> line.startsWith("All nodes"));
        assertThat(phase(lab)).isEqualTo(Phase.Kind.EMPTIED);
    }

    @Test
    void aMasterThatIsBackButStillFlaggedIsNotCalledDown() {
        VirtualLab lab = form(new LabOptions(3, 3, 0, 7000, 5_000));
        play(lab, new Fault.KillHost("host01"), 9);
        play(lab, new Fault.BootHost("host01"), 3);

        assertThat(headline(lab)).isEqualTo("Master A is back, but the cluster still counts it as failed");
        assertThat(standing(lab).health().findings()).noneMatch(MembershipFinding.NodeFailed.class::isInstance);
    }

    @Test
    void aReplicaThatDoesNotActIsNotPromisedForLong() {
        VirtualLab lab = form(CLUSTER);
        lab.latest()
                .topology()
                .nodes()
                .forEach(node -> lab.gateway()
                        .send(node.address(), NodeCommand.of("CONFIG", "SET", "cluster-replica-validity-factor", "1")));
        lab.runFor(SECOND);
        play(lab, new Fault.KillHost("host01"), 0);
        play(lab, new Fault.PauseHost("host03"), 30);
        play(lab, new Fault.ResumeHost("host03"), 12);

        assertThat(new MomentWriter(Locale.ENGLISH)
                        .write(lab.timeline(), lab.nowMicros())
                        .now())
                .isEqualTo("A has failed, and no replica has taken over.");
    }

    @Test
    void nodesThatEndOnAFullDiskAreNotLeftUnexplained() {
        VirtualLab lab = form(CLUSTER);
        play(lab, new Fault.FullDisk("host01"), 0);
        play(lab, new Fault.KillHost("host02"), 10);

        assertThat(story(lab))
                .contains("A stopped by itself: its disk is full")
                .noneMatch(line -> line.startsWith("B stopped"));
    }

    @Test
    void aReplacedMasterWithAFullDiskIsNoSplitBrainAndNoOutageOfClients() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.FullDisk("host01"), 30);

        assertThat(story(lab)).anyMatch(line -> line.contains("has replaced A"));
        assertThat(headline(lab)).doesNotContain("Split brain");
        assertThat(phase(lab).looksWell()).isTrue();
    }

    @Test
    void theSuccessorIsNamedWhileTheReplacedMasterRefusesWrites() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        String cli = "redis-cli -h {1.ip} -p {1.port} config set ";
        VirtualExperiment.play(
                Experiment.read(
                        cli + "min-replicas-to-write 1\n" + cli
                                + "min-replicas-max-lag 1\ncut off host01\nuntil promoted\nwait 5",
                        1),
                lab,
                90 * SECOND);

        assertThat(new MomentWriter(Locale.ENGLISH)
                        .write(lab.timeline(), lab.nowMicros())
                        .whole())
                .matches("A[23] is the master now, but a Sentinel still sends clients to A.\\s*");
    }

    @Test
    void aNodeThatIsPausedAfterAnEarlierFailureIsNotSuspectedAtOnce() {
        VirtualLab lab = form(CLUSTER);
        play(lab, new Fault.KillHost("host02"), 6);
        play(lab, new Fault.BootHost("host02"), 8);
        play(lab, new Fault.PauseHost("host02"), 1);
        lab.runFor(SECOND / 2);

        Moment moment = Moment.of(lab, lab.nowMicros(), new ShardHistory(lab.timeline()).at(lab.nowMicros()));
        LiveScene scene = new LiveScene(moment, Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, false));
        assertThat(scene.labels().toString()).contains("paused").doesNotContain("suspected");
    }

    @Test
    void theMessagesOfALabsSentinelsAreNotDrawnAsEstimates() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        lab.runFor(3 * SECOND);
        long now = lab.nowMicros();
        Moment moment = Moment.of(lab, now, new ShardHistory(lab.timeline()).at(now));
        Motion motion =
                new Motion(new LiveScene(moment, Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, false)), now);

        new MessageSource()
                .addTo(
                        motion,
                        lab.timeline(),
                        now,
                        new MessageSource.DisplayOptions(Optional.empty(), Set.of(), false));

        assertThat(motion.messages().keySet()).isNotEmpty().noneMatch(Particle::inferred);
    }

    @Test
    void aMasterThatIsCutOffWithItsReplicaIsNotCalledDown() {
        VirtualLab lab = form(new LabOptions(5, 5, 1, 7000, 2_000));
        play(lab, new Fault.Partition(List.of("host01", "host02")), 10);

        assertThat(headline(lab)).contains("cut off").doesNotContain("down");
    }

    @Test
    void aMasterThatSentinelsHaveReplacedNeverLacksAReplica() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        play(lab, new Fault.FullDisk("host01"), 30);

        assertThat(headline(lab)).doesNotContain("no replica");
        assertThat(story(lab)).noneMatch(line -> line.contains("A accepts writes again"));
    }

    @Test
    void theTimelineEndsWellAfterAFullDiskIsRepaired() {
        VirtualLab lab = form(CLUSTER);
        play(lab, new Fault.FullDisk("host02"), 12);
        play(lab, new Fault.HealDisk("host02"), 5);
        play(lab, new Fault.HealAll(), 15);

        assertThat(phase(lab)).as(story(lab).toString()).isEqualTo(Phase.Kind.BACK);
    }

    private static VirtualLab form(LabOptions options) {
        return VirtualLab.form(new VirtualLab.Options("test", options, 5));
    }

    private static void play(VirtualLab lab, Fault fault, long seconds) {
        lab.inject(fault);
        lab.runFor(seconds * SECOND + 1);
    }

    private static HealthVerdict standing(VirtualLab lab) {
        return HealthJudge.verdict(
                new HealthJudge().diagnose(lab.latest(), lab, true, Map.of()),
                lab.latest(),
                Optional.empty(),
                AlarmSuppression.NONE);
    }

    private static String headline(VirtualLab lab) {
        return new HealthWords(Locale.ENGLISH, ZoneOffset.UTC).reason(standing(lab), NodeNames.of(lab.latest()));
    }

    private static List<String> story(VirtualLab lab) {
        return new StoryFormatter(Locale.ENGLISH)
                .sentences(FailoverStory.latest(lab.timeline(), lab.nowMicros()), lab.latest()).stream()
                        .map(StorySentence::text)
                        .toList();
    }

    private static Phase.Kind phase(VirtualLab lab) {
        return Phase.of(lab.timeline(), lab.nowMicros()).getLast().kind();
    }

    @Test
    void aHostThatWasCutOffBeforeItIsKilledIsNoticedAlready() {
        VirtualLab lab = form(new LabOptions(3, 3, 1, 7000, 2_000));
        play(lab, new Fault.Partition(List.of("host03")), 15);
        play(lab, new Fault.KillHost("host03"), 10);

        assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                .extracting(Phase::kind)
                .contains(Phase.Kind.OFF_NOTICED)
                .doesNotContain(Phase.Kind.OFF);
    }

    @Test
    void measuringTheSlotsOfASimulationIsNoLoadOfClients() {
        VirtualLab lab = form(new LabOptions(3, 3, 1, 7000, 2_000));
        long start = lab.nowMicros();
        for (ClusterNode master : lab.latest().topology().masters()) {
            master.slots().stream()
                    .forEach(slot -> lab.observerGateway()
                            .send(master.address(), NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", slot)));
        }
        lab.runFor(3_000_000);

        assertThat(lab.timeline().snapshots(start, Long.MAX_VALUE))
                .flatExtracting(snapshot -> snapshot.nodes().values())
                .isNotEmpty()
                .noneMatch(status -> status.opsPerSecond() > 2_000);
    }

    @Test
    void theSdownOfAFormerMasterDoesNotNoticeTheNextFailure() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        lab.inject(new Fault.KillHost("host01"));
        while (!FailoverStory.latest(lab.timeline(), lab.nowMicros())
                .filter(FailoverStory::hasPromotion)
                .isPresent()) {
            lab.runFor(SECOND / 10);
        }
        lab.runFor(2 * SECOND);
        String replicasHost = lab.latest().hosts().stream()
                .filter(host -> host.state() == ProcessState.RUNNING
                        && lab.latest().topology().masters().stream()
                                .noneMatch(master -> host.nodes().contains(master.id())))
                .map(host -> host.host().name())
                .findFirst()
                .orElseThrow();
        play(lab, new Fault.KillHost(replicasHost), 10);

        assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                .filteredOn(phase -> phase.kind() == Phase.Kind.REPLICA_DOWN)
                .singleElement()
                .satisfies(phase ->
                        assertThat(phase.toMicros() - phase.fromMicros()).isGreaterThan(4 * SECOND));
    }

    @Test
    void lostKeysStayAFindingThroughALaterFailureAndEndAfterFiveMinutes() {
        VirtualLab lab = form(new LabOptions(3, 3, 0, 7000, 2_000));
        // the first keys have not reached the disk yet
        play(lab, new Fault.KillHost("host01"), 5);
        play(lab, new Fault.BootHost("host01"), 70);
        play(lab, new Fault.PauseHost("host03"), 20);
        assertThat(standing(lab).health().findings()).anyMatch(ReplicationFinding.MasterLostKeys.class::isInstance);

        lab.runFor(220 * SECOND);
        assertThat(standing(lab).health().findings()).noneMatch(ReplicationFinding.MasterLostKeys.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 600, 900})
    void theRingOfAWatchedMasterIsFullAtTheFirstSdown(int killMillis) {
        VirtualLab lab = form(LabOptions.SENTINELS);
        NodeId master = lab.nodes().getFirst().id();
        lab.runFor(killMillis * 1_000L);
        play(lab, new Fault.KillNode(master), 3);
        Actor.Timer ring = firstTimer(lab).orElseThrow();

        lab.runFor(4 * SECOND);

        assertThat(published(lab, "+sdown").getFirst())
                .isCloseTo(ring.fromMicros() + ring.lengthMicros(), within(150_000L));
    }

    @Test
    void aRingShowsWhenTheSentinelsTryAgain() {
        VirtualLab lab = form(LabOptions.SENTINELS);
        lab.nodes().forEach(server -> lab.inject(new Fault.KillNode(server.id())));
        lab.runFor(15 * SECOND);
        Actor.Timer ring =
                timer(lab, lab.latest().sentinels().all().getFirst().key()).orElseThrow();
        long asked = lab.nowMicros();

        lab.runFor(15 * SECOND);

        // each Sentinel adds up to a second, so that they do not all ask at once
        assertThat(published(lab, "+try-failover"))
                .filteredOn(micros -> micros > asked)
                .first(InstanceOfAssertFactories.LONG)
                .isCloseTo(ring.fromMicros() + ring.lengthMicros(), within(1_200_000L));
    }

    @Test
    void noTimeoutRunsForAnEmptyServerThatNoOtherKnows() {
        VirtualLab lab = form(CLUSTER.unformed());
        NodeId server = lab.nodes().getFirst().id();

        play(lab, new Fault.KillNode(server), 1);

        assertThat(firstTimer(lab)).isEmpty();
        assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                .extracting(Phase::kind)
                .doesNotContain(Phase.Kind.OFF);
    }

    @Test
    void theRingOfAMasterThatIsKilledBehindACutCountsFromTheCut() {
        VirtualLab lab = form(new LabOptions(3, 3, 1, 7000, 5_000));
        play(lab, new Fault.Partition(List.of("host01")), 2);

        play(lab, new Fault.KillHost("host01"), 1);

        assertThat(lab.nowMicros() - firstTimer(lab).orElseThrow().fromMicros()).isCloseTo(3 * SECOND, within(1_000L));
    }

    private static Optional<Actor.Timer> timer(VirtualLab lab, NodeId node) {
        return timed(lab).actor(node).orElseThrow().timer();
    }

    /** The timeout that began first in any observer. */
    private static Optional<Actor.Timer> firstTimer(VirtualLab lab) {
        return timed(lab).actors().stream()
                .flatMap(actor -> actor.timer().stream())
                .min(Comparator.comparingLong(Actor.Timer::fromMicros));
    }

    private static LiveScene timed(VirtualLab lab) {
        Moment moment = Moment.of(lab, lab.nowMicros(), new ShardHistory(lab.timeline()).at(lab.nowMicros()));
        return new LiveScene(moment, Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, false));
    }

    private static List<Long> published(VirtualLab lab, String name) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(event -> event instanceof TraceEvent.SentinelPublished it
                        && it.event().equals(name))
                .map(TraceEvent::timeMicros)
                .toList();
    }

    @Test
    void eachMasterThatHasLostItsKeysHasAFinding() {
        VirtualLab lab = form(new LabOptions(3, 3, 0, 7000, 2_000));
        // the first keys have not reached the disk yet
        lab.inject(new Fault.KillHost("host02"));
        play(lab, new Fault.KillHost("host01"), 5);
        play(lab, new Fault.BootHost("host01"), 1);
        play(lab, new Fault.BootHost("host02"), 20);

        assertThat(standing(lab).health().findings())
                .filteredOn(ReplicationFinding.MasterLostKeys.class::isInstance)
                .hasSize(2);
    }

    @Test
    void mastersThatDieTogetherAreCountedOnceAndHaveOneStopwatch() {
        VirtualLab lab = form(new LabOptions(3, 6, 1, 7000, 5_000));
        play(lab, new Fault.KillHost("host02"), 3);

        assertThat(new HealthWords(Locale.ENGLISH, ZoneOffset.UTC).reason(standing(lab), NodeNames.of(lab.latest())))
                .containsOnlyOnce("2 masters");
        assertThat(lab.latest().probe().joinedInterruptions())
                .extracting(outage -> outage.slots().size())
                .containsExactly(16_384 - lab.latest().health().coveredSlots().size());
    }

    @Test
    void aClientThatTimesOutOnASlowLineIsAnOutage() {
        for (LabOptions options : List.of(LabOptions.DEFAULT, LabOptions.SENTINELS)) {
            VirtualLab lab = form(options);

            play(lab, new Fault.SlowLine("host01", 600_000, 700_000, 0), 4);
            assertThat(headline(lab)).isEqualTo("The client of this lab cannot write");
            assertThat(new MomentWriter(Locale.ENGLISH)
                            .write(lab.timeline(), lab.nowMicros())
                            .whole())
                    .doesNotContain("All slots are served");

            play(lab, new Fault.HealAll(), 5);
            assertThat(standing(lab).health().state()).isNotEqualTo(HealthState.OUTAGE);
        }
    }

    @Test
    void anElectionThatARepairOvertakesDoesNotLastForEver() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", CLUSTER, 190));
        lab.inject(new Fault.SlowDisk("host02", 3 * SECOND));
        lab.runFor(9_600_000);
        lab.inject(new Fault.PauseNode(new NodeId("26fa57ce54460c8d3c87d399a226e9d3426539aa")));
        lab.runFor(4_200_000);
        lab.inject(new Fault.SlowLine("host02", 300_000, 900_000, 200_000));
        lab.runFor(10_600_000);

        play(lab, new Fault.HealAll(), 9);

        assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                .map(Phase::kind)
                .endsWith(Phase.Kind.ELECTION, Phase.Kind.BACK);
    }

    @Test
    void anOutageWithSentinelsNamesNoSlots() {
        VirtualLab lab = form(new LabOptions(3, 2, 1, 6_379, 5_000, LabOptions.SENTINELS.answerAs(), 3));
        play(lab, new Fault.KillHost("host01"), 3);
        FailoverStory story =
                FailoverStory.latest(lab.timeline(), lab.nowMicros()).orElseThrow();

        assertThat(new StoryFormatter(Locale.ENGLISH).asText(story, List.of(), lab.latest()))
                .contains("No writes to some keys")
                .doesNotContain("slots");
    }

    @Test
    void noTimerRunsWhenAllNodesAreDead() {
        VirtualLab lab = form(CLUSTER);
        lab.inject(new Fault.KillHost("host01"));
        lab.inject(new Fault.KillHost("host02"));
        play(lab, new Fault.KillHost("host03"), 1);

        assertThat(lab.latest().topology().nodes())
                .hasSize(6)
                .allMatch(node -> timer(lab, node.id()).isEmpty());
    }

    @Test
    void plainReplicationIsAtRiskBeforeAnySurvey() {
        VirtualLab lab = form(LabOptions.of(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 2_000, 5)));

        assertThat(standing(lab).health().findings())
                .hasAtLeastOneElementOfType(ReplicationFinding.NoAutomaticFailover.class);
    }

    @Test
    void plainReplicationWaitsForNoSuspicion() {
        VirtualLab lab = form(LabOptions.of(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 2_000, 5)));
        play(lab, new Fault.KillHost("host01"), 6);
        assertThat(phase(lab)).isEqualTo(Phase.Kind.EARLIER);

        play(lab, new Fault.HealAll(), 10);
        assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                .extracting(Phase::kind)
                .doesNotContain(Phase.Kind.OFF);
    }
}
