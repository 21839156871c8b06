package org.clusterarium.views.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.timeline.Phase.Kind;
import org.clusterarium.views.words.Messages;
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

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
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

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 9), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.ELECTION, Kind.STUCK);
    }

    @Test
    void theLossOfTheNextMasterBeginsAnotherIncident() {
        List<StoryStep> steps = List.of(
                said("+try-failover", "", 1),
                said("+switch-master", "", 2),
                said("+sdown", "master shop 10.0.0.2 6379", 9));

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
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

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.SUSPECTED, Kind.PROMOTED);
    }

    private static List<Phase> labels(Phase whole, List<StoryStep> steps) {
        return new PhaseLabels(new RecordedTimeline(), List.of()).of(whole, steps);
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

        assertThat(labels(new Phase(Kind.BEFORE, 0, 20), steps))
                .containsExactly(new Phase(Kind.BEFORE, 0, 5), new Phase(Kind.SUSPECTED, 5, 20));
    }

    @Test
    void aFailoverWithoutAReplicaIsStuckUntilAServerAnswers() {
        List<StoryStep> steps = List.of(
                said("+elected-leader", "", 1),
                said("-failover-abort-no-good-slave", "", 2),
                said("+try-failover", "", 5),
                said("-sdown", "", 9));

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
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

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
                .containsExactly(
                        new Phase(Kind.HEALTHY, 0, 1), new Phase(Kind.SILENT, 1, 6), new Phase(Kind.FORGOTTEN, 6, 20));
    }

    @Test
    void aReplicaThatReturnsDoesNotEndTheSilenceOfItsMaster() {
        List<StoryStep> steps = List.of(said("+sdown", "master shop 10.0.0.1 6379", 1), step(StoryKind.ANSWERS, 4, 0));

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 20), steps))
                .extracting(Phase::kind)
                .containsExactly(Kind.HEALTHY, Kind.SUSPECTED);
    }

    @Test
    void aReplacedMasterThatStaysAwayDoesNotProlongTheNextFailure() {
        List<StoryStep> steps = List.of(
                about(StoryKind.SILENT, 1, FIRST_MASTER),
                about(StoryKind.PROMOTED, 2, FIRST_MASTER),
                about(StoryKind.SILENT, 3, SECOND_MASTER),
                step(StoryKind.NO_MAJORITY, 4, 1),
                about(StoryKind.ANSWERS, 5, SECOND_MASTER));

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 9), steps)).last().isEqualTo(new Phase(Kind.ANSWERS, 5, 9));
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

        assertThat(labels(new Phase(Kind.HEALTHY, 0, 21), steps))
                .endsWith(new Phase(Kind.STUCK, 2, 16), new Phase(Kind.SILENT, 16, 21));
    }

    @Test
    void aLongOutageIsWiderThanAShortWait() {
        PhaseScale scale = PhaseScale.of(
                List.of(
                        new Phase(Kind.OFF, 0, 5_000_000),
                        new Phase(Kind.SPLIT, Phase.Clients.HARMED, 5_000_000, 70_000_000, false)),
                phase -> 50,
                600);

        assertThat(scale.width(1)).isGreaterThan(scale.width(0));
    }

    @Test
    void sentinelsHaveTheirOwnTermsForAFailure() {
        Messages chinese = Messages.of(Phase.class, "Timeline", Locale.SIMPLIFIED_CHINESE);
        DeploymentSnapshot cluster = failover.snapshotAt(SampleDeployment.END);
        DeploymentSnapshot watched = cluster.with(
                new ClusterTopology(Shape.REPLICATION, cluster.topology().nodes()));

        assertThat(chinese.get(Kind.SUSPECTED.textKey(cluster))).isEqualTo("疑似下线");
        assertThat(chinese.get(Kind.SUSPECTED.textKey(watched))).isEqualTo("主观下线");
        assertThat(chinese.get(Kind.FAILED.textKey(watched))).isEqualTo("客观下线");
    }
}
