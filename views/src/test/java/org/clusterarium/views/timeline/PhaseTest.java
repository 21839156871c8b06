package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.timeline.Phase.Kind;
import org.junit.jupiter.api.Test;

class PhaseTest {
    private static final NodeId FIRST_MASTER = new NodeId("a".repeat(40));
    private static final NodeId SECOND_MASTER = new NodeId("b".repeat(40));

    private static final long HOUR = 3_600_000_000L;

    private final Timeline failover = new SampleDeployment(SampleDeployment.END).timeline();

    @Test
    void aFailoverHasItsPhasesAtTheTimesOfItsEvents() {
        List<Phase> phases = Phase.of(failover, SampleDeployment.COVERED);

        assertThat(phases)
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.OFF, Kind.SUSPECTED, Kind.WAITING, Kind.ELECTION, Kind.PROMOTED);
        assertThat(phases)
                .extracting(Phase::fromMicros)
                .containsSubsequence(
                        SampleDeployment.KILL,
                        SampleDeployment.FIRST_PFAIL,
                        SampleDeployment.FAIL,
                        SampleDeployment.PROMOTION);
        assertThat(Phase.of(failover, SampleDeployment.KILL - 1))
                .extracting(Phase::kind)
                .containsExactly(Kind.CALM);
    }

    @Test
    void theFirstSentinelBeginsEachPhase() {
        List<String> events = List.of(
                "+sdown",
                "+odown",
                "+sdown",
                "+try-failover",
                "+odown",
                "+selected-slave",
                "+switch-master",
                "+sdown",
                "-sdown");
        List<StoryStep> steps = IntStream.range(0, events.size())
                .mapToObj(i -> said(events.get(i), "", i + 1))
                .toList();

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .containsExactly(
                        new Phase(Kind.HEALTHY, 0, 1),
                        new Phase(Kind.SUSPECTED, 1, 2),
                        new Phase(Kind.FAILED, 2, 4),
                        new Phase(Kind.ELECTION, 4, 6),
                        new Phase(Kind.PROMOTION, 6, 7),
                        new Phase(Kind.PROMOTED, 7, 9),
                        new Phase(Kind.ANSWERS, 9, 20));
    }

    @Test
    void aLeaderThatFindsNoReplicaBeginsNoPromotion() {
        List<StoryStep> steps = List.of(
                said("+try-failover", "", 1),
                said("+elected-leader", "", 2),
                said("-failover-abort-no-good-slave", "", 3));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 9), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.ELECTION, Kind.STUCK);
    }

    @Test
    void theLossOfTheNextMasterBeginsAnotherIncident() {
        List<StoryStep> steps = List.of(
                said("+try-failover", "", 1),
                said("+switch-master", "", 2),
                said("+sdown", "master shop 10.0.0.2 6379", 9));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .containsExactly(
                        new Phase(Kind.HEALTHY, 0, 1),
                        new Phase(Kind.ELECTION, 1, 2),
                        new Phase(Kind.PROMOTED, 2, 9),
                        new Phase(Kind.SUSPECTED, 9, 20));
    }

    @Test
    void aSentinelThatReportsAnOldLossLateBeginsNoFurtherFailure() {
        String master = "master shop 10.0.0.1 6379";
        List<StoryStep> steps =
                List.of(said("+sdown", master, 1), said("+switch-master", "", 2), said("+sdown", master, 9));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.SUSPECTED, Kind.PROMOTED);
    }

    @Test
    void theTimeOfEarlierFailoversDoesNotLookHealthyAfterAnOutage() {
        List<Phase> phases = List.of(new Phase(Kind.BEFORE, 0, 9), new Phase(Kind.SUSPECTED, 9, 20));
        List<StoryStep> steps = List.of(step(StoryKind.REFUSES, 2, 0), step(StoryKind.ACCEPTS, 3, 0));

        assertThat(Outages.overlay(phases, steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.BEFORE, Kind.REFUSED, Kind.BEFORE, Kind.SUSPECTED);
    }

    @Test
    void refusedWritesAndMissingSlotsAreOutagesThoughNoNodeFailed() {
        Phase whole = new Phase(Kind.HEALTHY, 0, 20);

        assertThat(Phase.of(
                        whole,
                        List.of(
                                step(StoryKind.REFUSES, 2, 0),
                                step(StoryKind.REFUSES, 3, 0),
                                step(StoryKind.ACCEPTS, 4, 1),
                                step(StoryKind.ACCEPTS, 5, 0))))
                .containsExactly(
                        new Phase(Kind.HEALTHY, 0, 2), new Phase(Kind.REFUSED, 2, 5), new Phase(Kind.SERVED, 5, 20));
        assertThat(Phase.of(whole, List.of(step(StoryKind.SLOTS_LOST, 2, 16_383))))
                .containsExactly(new Phase(Kind.HEALTHY, 0, 2), new Phase(Kind.UNSERVED, 2, 20));
    }

    @Test
    void aPromotionDoesNotHideThatOtherSlotsAreStillAway() {
        List<StoryStep> steps =
                List.of(step(StoryKind.SILENT, 1, 0), step(StoryKind.SLOTS_LOST, 1, 0), step(StoryKind.PROMOTED, 5, 0));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, HOUR), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.SILENT, Kind.PROMOTED, Kind.UNSERVED);
    }

    @Test
    void aFailoverThatIsStuckBecomesAnOutage() {
        List<StoryStep> steps = List.of(step(StoryKind.SLOTS_LOST, 1, 0), step(StoryKind.FAIL_AGREED, 1, 0));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, HOUR), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.FAILED, Kind.UNSERVED);
    }

    private static StoryStep said(String event, String text, long micros) {
        return step(StoryKind.SENTINEL_EVENT, micros, 0, Optional.of(ParsedSentinelEvent.of(event, text)));
    }

    private static StoryStep step(StoryKind kind, long micros, int count) {
        return step(kind, micros, count, Optional.empty());
    }

    private static StoryStep step(StoryKind kind, long micros, int count, Optional<ParsedSentinelEvent> news) {
        return new StoryStep(
                kind,
                micros,
                micros,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                news,
                Optional.empty(),
                Optional.empty(),
                count,
                0,
                0,
                0);
    }

    @Test
    void anIncidentIsAsReadableAfterAnHourAsAfterAMinute() {
        PhaseScale soon = PhaseScale.of(Phase.of(failover, SampleDeployment.END + HOUR / 60), phase -> 60, 800);
        PhaseScale late = PhaseScale.of(Phase.of(failover, SampleDeployment.END + HOUR), phase -> 60, 800);

        assertThat(late.edges()).isEqualTo(soon.edges());
        for (int i = 0; i < late.phases().size(); i++) {
            Phase phase = late.phases().get(i);
            long middle = phase.fromMicros() + phase.micros() / 2;
            assertThat(late.width(i)).isGreaterThanOrEqualTo(60);
            assertThat(late.time(late.x(middle))).isEqualTo(middle);
        }
    }

    @Test
    void aReplicaThatAnswersAgainDoesNotEndTheOutageOfItsMaster() {
        List<StoryStep> steps = List.of(
                said("+sdown", "slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.2 6379", 1),
                said("+sdown", "master shop 10.0.0.2 6379", 5),
                said("-sdown", "slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.2 6379", 7));

        assertThat(Phase.of(new Phase(Kind.BEFORE, 0, 20), steps))
                .containsExactly(new Phase(Kind.BEFORE, 0, 5), new Phase(Kind.SUSPECTED, 5, 20));
    }

    @Test
    void anOutageThatOnlyTheClientHasNoticedIsShownOnceThoughItsSlotsAreScattered() {
        ProbeReport probe = new ProbeReport(
                9,
                3,
                OptionalLong.empty(),
                List.of(
                        new ProbeReport.Outage(new SlotRange(0, 5), 4, OptionalLong.of(7)),
                        new ProbeReport.Outage(new SlotRange(8, 9), 4, OptionalLong.of(7))));

        assertThat(probe.interruptions())
                .singleElement()
                .matches(outage -> outage.slots().size() == 8);
        assertThat(ClientOutages.withoutIncident(probe.interruptions(), 0, 20))
                .containsExactly(
                        new Phase(Kind.BEFORE, 0, 4), new Phase(Kind.UNSERVED, 4, 7), new Phase(Kind.SERVED, 7, 20));
    }

    @Test
    void aFailoverWithoutAReplicaIsStuckUntilAServerAnswers() {
        List<StoryStep> steps = List.of(
                said("+elected-leader", "", 1),
                said("-failover-abort-no-good-slave", "", 2),
                said("+try-failover", "", 5),
                said("-sdown", "", 9));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .endsWith(new Phase(Kind.STUCK, 2, 9), new Phase(Kind.ANSWERS, 9, 20));
    }

    @Test
    void theOldestPhasesAreMergedIfTheLabelsDoNotFit() {
        List<Phase> phases = List.of(
                new Phase(Kind.HEALTHY, 0, 1),
                new Phase(Kind.OFF, 1, 2),
                new Phase(Kind.PROMOTED, 2, 3),
                new Phase(Kind.BACK, 3, 4));

        assertThat(Phase.fitting(phases, phase -> 10, 40)).isEqualTo(phases);
        assertThat(Phase.fitting(phases, phase -> 10, 39))
                .containsExactly(phases.get(0), new Phase(Kind.EARLIER, 1, 3), phases.get(3));
        assertThat(Phase.fitting(phases, phase -> 10, 29)).containsExactly(new Phase(Kind.BEFORE, 0, 3), phases.get(3));
    }

    @Test
    void theSilenceEndsWhenTheLastSilentNodeIsRemoved() {
        List<StoryStep> steps =
                List.of(step(StoryKind.SILENT, 1, 0), step(StoryKind.FORGOTTEN, 4, 1), step(StoryKind.FORGOTTEN, 6, 0));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .containsExactly(
                        new Phase(Kind.HEALTHY, 0, 1), new Phase(Kind.SILENT, 1, 6), new Phase(Kind.FORGOTTEN, 6, 20));
    }

    @Test
    void aReplicaThatReturnsDoesNotEndTheSilenceOfItsMaster() {
        List<StoryStep> steps = List.of(said("+sdown", "master shop 10.0.0.1 6379", 1), step(StoryKind.ANSWERS, 4, 0));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 20), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.SUSPECTED);
    }

    @Test
    void anOutageThatOnlyTheVerdictKnowsIsDrawnButOneThatTheStoryTellsIsNot() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(20_000_000, HealthState.OUTAGE, () -> 20_000_000);
        judged.note(30_000_000, HealthState.HEALTHY, () -> 30_000_000);
        List<Phase> told = List.of(
                new Phase(Kind.BEFORE, 0, 19_000_000),
                new Phase(Kind.REFUSED, 19_000_000, 28_000_000),
                new Phase(Kind.SERVED, 28_000_000, 40_000_000));

        assertThat(judged.overlay(List.of(new Phase(Kind.CALM, 0, 40_000_000))))
                .containsExactly(
                        new Phase(Kind.BEFORE, 0, 20_000_000),
                        new Phase(Kind.OUTAGE, 20_000_000, 30_000_000),
                        new Phase(Kind.SERVED, 30_000_000, 40_000_000));
        assertThat(judged.overlay(told)).isEqualTo(told);
        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 20_000_000, 28_000_000),
                        new Phase(Kind.SUSPECTED, 28_000_000, 30_000_000))))
                .contains(new Phase(Kind.OUTAGE, 20_000_000, 30_000_000));
        assertThat(judged.overlay(
                        List.of(new Phase(Kind.BEFORE, 0, 26_000_000), new Phase(Kind.SILENT, 26_000_000, 40_000_000))))
                .as("a later silence does not end the outage")
                .contains(new Phase(Kind.OUTAGE, 20_000_000, 30_000_000));
        assertThat(judged.overlay(List.of(
                        new Phase(Kind.HEALTHY, 0, 50_000_000), new Phase(Kind.SILENT, 50_000_000, 60_000_000))))
                .extracting(Phase::kind)
                .containsExactly(Kind.BEFORE, Kind.SILENT);
    }

    @Test
    void theBarIsNotGreenWhileAnotherCauseKeepsTheOutageGoing() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(20_000_000, HealthState.OUTAGE, () -> 20_000_000);

        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 0, 19_000_000),
                        new Phase(Kind.REFUSED, 19_000_000, 24_000_000),
                        new Phase(Kind.SERVED, 24_000_000, 30_000_000))))
                .extracting(Phase::kind)
                .containsExactly(Kind.BEFORE, Kind.REFUSED, Kind.OUTAGE);
    }

    @Test
    void aReplacedMasterThatStaysAwayDoesNotProlongTheNextFailure() {
        List<StoryStep> steps = List.of(
                about(StoryKind.SILENT, 1, FIRST_MASTER),
                about(StoryKind.PROMOTED, 2, FIRST_MASTER),
                about(StoryKind.SILENT, 3, SECOND_MASTER),
                step(StoryKind.NO_MAJORITY, 4, 1),
                about(StoryKind.ANSWERS, 5, SECOND_MASTER));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 9), steps)).last().isEqualTo(new Phase(Kind.ANSWERS, 5, 9));
    }

    private static StoryStep about(StoryKind kind, long micros, NodeId node) {
        return new StoryStep(
                kind,
                micros,
                micros,
                Optional.of(node),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                0,
                0,
                0);
    }

    @Test
    void aRepairEndsThePhaseInWhichNoFailoverIsPossible() {
        List<StoryStep> steps = List.of(
                about(StoryKind.SILENT, 1, FIRST_MASTER),
                step(StoryKind.NO_REPLICA, 2, 0),
                step(StoryKind.SLOTS_COVERED, 5, HashSlot.COUNT));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 9), steps)).last().isEqualTo(new Phase(Kind.SERVED, 5, 9));
    }

    @Test
    void anOutageStaysInItsIncidentWhenAnotherFollows() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(20_000_000, HealthState.OUTAGE, () -> 20_000_000);
        judged.note(30_000_000, HealthState.HEALTHY, () -> 30_000_000);
        judged.note(50_000_000, HealthState.OUTAGE, () -> 50_000_000);

        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 0, 10_000_000),
                        new Phase(Kind.PROMOTED, 10_000_000, 50_000_000),
                        new Phase(Kind.SILENT, 50_000_000, 60_000_000))))
                .contains(new Phase(Kind.OUTAGE, 20_000_000, 30_000_000));
    }

    @Test
    void theBarDoesNotClaimServiceWhileTheVerdictIsUnknown() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(30_000_000, HealthState.UNKNOWN, () -> 30_000_000);
        List<Phase> told = List.of(
                new Phase(Phase.Kind.HEALTHY, 0, 10_000_000),
                new Phase(Phase.Kind.REFUSED, 10_000_000, 20_000_000),
                new Phase(Phase.Kind.SERVED, 20_000_000, 50_000_000));

        assertThat(judged.overlay(told))
                .endsWith(
                        new Phase(Phase.Kind.SERVED, 20_000_000, 30_000_000),
                        new Phase(Phase.Kind.UNKNOWN, 30_000_000, 50_000_000));
    }

    @Test
    void theTimeBetweenTwoOutagesIsNotCalledBefore() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(10_000_000, HealthState.OUTAGE, () -> 10_000_000);
        judged.note(20_000_000, HealthState.HEALTHY, () -> 20_000_000);
        List<Phase> told = List.of(
                new Phase(Phase.Kind.BEFORE, 0, 22_000_000), new Phase(Phase.Kind.SILENT, 22_000_000, 30_000_000));

        assertThat(judged.overlay(told))
                .extracting(Phase::kind)
                .containsExactly(Phase.Kind.BEFORE, Phase.Kind.OUTAGE, Phase.Kind.BETWEEN, Phase.Kind.SILENT);
    }

    @Test
    void anOutageBeginsWhenItsMasterFallsSilent() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(16_000_000, HealthState.OUTAGE, () -> 10_000_000);
        judged.note(18_000_000, HealthState.AT_RISK, () -> 0);

        assertThat(judged.overlay(List.of(new Phase(Phase.Kind.BEFORE, 0, 50_000_000))))
                .contains(new Phase(Phase.Kind.OUTAGE, 10_000_000, 18_000_000));
    }

    @Test
    void theTimeBeforeAnIncidentKeepsTheFailuresThatItHad() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(SampleDeployment.BOOT, HealthState.OUTAGE, () -> SampleDeployment.BOOT);
        judged.note(SampleDeployment.BOOT + 1, HealthState.HEALTHY, () -> 0);
        Phase before = new Phase(Kind.BEFORE, SampleDeployment.START, SampleDeployment.END);

        assertThat(new EarlierOutages().within(before, failover, judged))
                .extracting(Phase::fromMicros)
                .contains(SampleDeployment.KILL, SampleDeployment.BOOT);
    }

    @Test
    void aFailoverIsPossibleAgainWhenAMajorityAnswers() {
        StoryStep noMajority = new StoryStep(
                StoryKind.NO_MAJORITY,
                2,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                1,
                2,
                0,
                0);
        List<StoryStep> steps = List.of(
                about(StoryKind.SILENT, 1, SampleDeployment.HOST01_6381),
                about(StoryKind.SILENT, 2, SampleDeployment.HOST02_6381),
                noMajority,
                about(StoryKind.ANSWERS, 16, SampleDeployment.HOST02_6381));

        assertThat(Phase.of(new Phase(Kind.HEALTHY, 0, 21), steps))
                .endsWith(new Phase(Kind.STUCK, 2, 16), new Phase(Kind.SILENT, 16, 21));
    }

    @Test
    void anOutageThatReachesIntoAnIncidentStaysWhenAnotherOneFollows() {
        JudgedOutage judged = new JudgedOutage();
        judged.note(5_000_000, HealthState.OUTAGE, () -> 5_000_000);
        judged.note(40_000_000, HealthState.HEALTHY, () -> 0);
        judged.note(50_000_000, HealthState.OUTAGE, () -> 50_000_000);

        assertThat(judged.overlay(List.of(
                        new Phase(Kind.BEFORE, 0, 10_000_000), new Phase(Kind.PROMOTED, 10_000_000, 60_000_000))))
                .contains(new Phase(Kind.OUTAGE, 10_000_000, 40_000_000));
    }

    @Test
    void aSuspicionEndsWhenTheSentinelForgetsTheRemovedReplica() {
        long second = 1_000_000;
        DeploymentSnapshot well = failover.snapshotAt(SampleDeployment.KILL - 1);
        RecordedTimeline timeline = new RecordedTimeline();
        for (int i = 0; i <= 30; i++) {
            timeline.append(new DeploymentSnapshot(
                    i * second, well.topology(), well.hosts(), well.nodes(), well.health(), ProbeReport.NONE));
        }
        NodeId sentinel = new NodeId("5".repeat(NodeId.LENGTH));
        timeline.append(new TraceEvent.SentinelPublished(
                10 * second, sentinel, "+sdown", "slave gone:6379 gone 6379 @ shop 10.0.0.2 6379"));
        timeline.append(
                new TraceEvent.SentinelPublished(15 * second, sentinel, "+reset-master", "master shop 10.0.0.2 6379"));

        assertThat(Phase.of(timeline, 14 * second).getLast().kind()).isEqualTo(Kind.SUSPECTED);
        assertThat(Phase.of(timeline, 30 * second))
                .endsWith(
                        new Phase(Kind.SUSPECTED, 10 * second, 15 * second),
                        new Phase(Kind.FORGOTTEN, 15 * second, 30 * second));
    }

    @Test
    void aLongOutageIsWiderThanAShortWait() {
        PhaseScale scale = PhaseScale.of(
                List.of(new Phase(Kind.OFF, 0, 5_000_000), new Phase(Kind.SPLIT, 5_000_000, 70_000_000)),
                phase -> 50,
                600);

        assertThat(scale.width(1)).isGreaterThan(scale.width(0));
    }
}
