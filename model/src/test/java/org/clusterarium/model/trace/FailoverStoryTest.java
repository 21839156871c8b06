package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.Sample.M1;
import static org.clusterarium.model.Sample.M2;
import static org.clusterarium.model.Sample.M3;
import static org.clusterarium.model.Sample.R1;
import static org.clusterarium.model.Sample.R2;
import static org.clusterarium.model.Sample.R3;
import static org.clusterarium.model.trace.StoryKind.ALL_RETURNED;
import static org.clusterarium.model.trace.StoryKind.CLUSTER_DOWN;
import static org.clusterarium.model.trace.StoryKind.CLUSTER_UP;
import static org.clusterarium.model.trace.StoryKind.ELECTION_SCHEDULED;
import static org.clusterarium.model.trace.StoryKind.ELECTION_STARTED;
import static org.clusterarium.model.trace.StoryKind.FAIL_AGREED;
import static org.clusterarium.model.trace.StoryKind.FAIL_CLEARED;
import static org.clusterarium.model.trace.StoryKind.FAULT;
import static org.clusterarium.model.trace.StoryKind.NO_MAJORITY;
import static org.clusterarium.model.trace.StoryKind.NO_REPLICA;
import static org.clusterarium.model.trace.StoryKind.PFAIL;
import static org.clusterarium.model.trace.StoryKind.PFAIL_CLEARED;
import static org.clusterarium.model.trace.StoryKind.PROMOTED;
import static org.clusterarium.model.trace.StoryKind.REPAIR;
import static org.clusterarium.model.trace.StoryKind.RETURNED_AS_REPLICA;
import static org.clusterarium.model.trace.StoryKind.SLOTS_COVERED;
import static org.clusterarium.model.trace.StoryKind.SLOTS_LOST;
import static org.clusterarium.model.trace.StoryKind.SYNCHRONISED_FULLY;
import static org.clusterarium.model.trace.StoryKind.VOTE;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterarium.model.Sample;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Shard;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailoverStoryTest {
    private static final long KILL = 1_000_000;

    private final RecordedTimeline timeline = new RecordedTimeline();

    @BeforeEach
    void killHost02AndBringItBack() {
        timeline.append(Sample.snapshot(500_000, Sample.healthy()));
        timeline.append(new TraceEvent.FaultInjected(KILL, new Fault.KillHost("host02")));
        for (var dead : List.of(M2, R1)) {
            timeline.append(new TraceEvent.ProcessChanged(KILL + 10, dead, ProcessState.KILLED));
        }
        timeline.append(losing(KILL + 100_000, Sample.SLOTS2));
        timeline.append(new TraceEvent.Suspected(KILL + 5_020_000, M2, M1, true));
        timeline.append(new TraceEvent.Suspected(KILL + 5_100_000, M2, M3, true));
        timeline.append(new TraceEvent.Suspected(KILL + 5_150_000, R1, M3, true));
        timeline.append(new TraceEvent.Failed(KILL + 5_310_000, M2, M3, true, 2, 2));
        timeline.append(new TraceEvent.Failed(KILL + 5_311_000, M2, M1, true, 0, 2));
        timeline.append(new TraceEvent.Failed(KILL + 5_320_000, R1, M1, true, 2, 2));
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 5_330_000, M3, false));
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 5_340_000, M1, false));
        timeline.append(new TraceEvent.ElectionScheduled(KILL + 5_350_000, R2, 0, 500));
        timeline.append(new TraceEvent.ElectionStarted(KILL + 5_840_000, R2, 7));
        timeline.append(new TraceEvent.VoteGranted(KILL + 5_850_000, M1, R2, 7));
        timeline.append(new TraceEvent.VoteCounted(KILL + 5_851_000, R2, M1, 1, 2, 7));
        timeline.append(new TraceEvent.VoteCounted(KILL + 5_870_000, R2, M3, 2, 2, 7));
        timeline.append(new TraceEvent.Promoted(KILL + 5_870_000, R2, M2, 7));

        timeline.append(losing(KILL + 5_880_000, SlotSet.EMPTY).with(Sample.failedOver()));
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 5_881_000, M1, true));
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 5_890_000, M3, true));
        timeline.append(new TraceEvent.FaultInjected(KILL + 9_000_000, new Fault.BootHost("host02")));
        timeline.append(new TraceEvent.ProcessChanged(KILL + 9_001_000, M2, ProcessState.RUNNING));
        timeline.append(new TraceEvent.ProcessChanged(KILL + 9_002_000, R1, ProcessState.RUNNING));
        timeline.append(new TraceEvent.Failed(KILL + 9_100_000, M2, M1, false, 0, 2));
        timeline.append(new TraceEvent.BecameReplica(KILL + 9_110_000, M2, R2));
        timeline.append(new TraceEvent.Synchronised(KILL + 9_200_000, M2, R2, true, 12_000));
        timeline.append(new TraceEvent.Synchronised(KILL + 9_300_000, R1, M1, true, 9_000));
    }

    @Test
    void onlyMastersAreReportedAsSuspecters() {
        timeline.append(new TraceEvent.Suspected(KILL + 9_400_000, M3, Sample.R3, true));

        assertThat(story(Long.MAX_VALUE).steps())
                .filteredOn(step -> step.kind() == PFAIL)
                .extracting(step ->
                        List.of(step.actor().orElseThrow(), step.subject().orElseThrow()))
                .containsExactly(List.of(M1, M2), List.of(M3, M2), List.of(M3, R1));
    }

    @Test
    void eachThingIsReportedOnceInOrderWithTimesSinceTheFault() {
        FailoverStory story = story(Long.MAX_VALUE);
        assertThat(story.steps())
                .extracting(StoryStep::kind)
                .containsExactly(
                        FAULT,
                        SLOTS_LOST,
                        PFAIL,
                        PFAIL,
                        PFAIL,
                        FAIL_AGREED,
                        FAIL_AGREED,
                        CLUSTER_DOWN,
                        ELECTION_SCHEDULED,
                        ELECTION_STARTED,
                        VOTE,
                        VOTE,
                        PROMOTED,
                        SLOTS_COVERED,
                        CLUSTER_UP,
                        REPAIR,
                        FAIL_CLEARED,
                        RETURNED_AS_REPLICA,
                        SYNCHRONISED_FULLY,
                        SYNCHRONISED_FULLY,
                        ALL_RETURNED);
        assertThat(story.startMicros()).isEqualTo(KILL);
        assertThat(story.steps().get(2).sinceMicros()).isEqualTo(5_020_000);
        assertThat(step(SLOTS_COVERED).timeMicros()).isEqualTo(KILL + 5_880_000);
        assertThat(step(ALL_RETURNED).timeMicros()).isEqualTo(KILL + 9_300_000);
    }

    @Test
    void aStepSaysWhoDidWhatToWhomAndHowMany() {
        StoryStep agreed = step(FAIL_AGREED);
        assertThat(agreed.subject()).hasValue(M2);
        assertThat(agreed.actor()).hasValue(M3);
        assertThat(List.of(agreed.count(), agreed.needed())).containsExactly(2, 2);
        StoryStep promoted = step(PROMOTED);
        assertThat(promoted.actor()).hasValue(R2);
        assertThat(promoted.subject()).hasValue(M2);
        assertThat(List.of(promoted.count(), promoted.needed())).containsExactly(2, 2);
        assertThat(promoted.epoch()).isEqualTo(7);
        assertThat(step(ELECTION_SCHEDULED).durationMicros()).isEqualTo(500_000);
        assertThat(step(SLOTS_COVERED).count()).isEqualTo(16_384);
        assertThat(step(FAULT).fault()).hasValue(new Fault.KillHost("host02"));
        assertThat(step(ALL_RETURNED).count()).isEqualTo(2);
    }

    @Test
    void theStoryKnowsOnlyWhatHadHappenedAtTheMoment() {
        assertThat(FailoverStory.latest(timeline, KILL - 1)).isEmpty();
        assertThat(story(KILL).steps()).extracting(StoryStep::kind).containsExactly(FAULT);
        FailoverStory during = story(KILL + 5_840_000);
        assertThat(during.steps()).last().extracting(StoryStep::kind).isEqualTo(ELECTION_STARTED);
        assertThat(story(KILL + 9_299_999).steps()).extracting(StoryStep::kind).doesNotContain(ALL_RETURNED);
    }

    @Test
    void aFaultLongAgoIsStillFound() {
        assertThat(story(KILL + 86_400_000_000L).startMicros()).isEqualTo(KILL);
    }

    @Test
    void faultsOfOneBlowAreOneStoryAndLaterOnesAnother() {
        timeline.append(new TraceEvent.FaultInjected(KILL + 20_000_000, new Fault.KillNode(M1)));
        timeline.append(new TraceEvent.FaultInjected(KILL + 20_500_000, new Fault.KillNode(M3)));
        FailoverStory story = story(Long.MAX_VALUE);
        assertThat(story.startMicros()).isEqualTo(KILL + 20_000_000);
        assertThat(story.steps())
                .filteredOn(step -> step.kind() == FAULT)
                .extracting(StoryStep::fault)
                .containsExactly(Optional.of(new Fault.KillNode(M1)), Optional.of(new Fault.KillNode(M3)));
    }

    @Test
    void theStorySaysWhyNothingWillHappen() {
        timeline.append(Sample.snapshot(KILL + 10_000_000, Sample.healthy()));
        timeline.append(new TraceEvent.FaultInjected(KILL + 20_000_000, new Fault.KillNode(R1)));
        assertThat(story(Long.MAX_VALUE).steps()).extracting(StoryStep::kind).containsExactly(FAULT);

        timeline.append(new TraceEvent.FaultInjected(KILL + 20_100_000, new Fault.KillNode(M1)));
        assertThat(step(NO_REPLICA).subject()).hasValue(M1);
        assertThat(story(Long.MAX_VALUE).steps()).extracting(StoryStep::kind).doesNotContain(NO_MAJORITY);

        timeline.append(new TraceEvent.FaultInjected(KILL + 20_200_000, new Fault.KillNode(M2)));
        StoryStep lost = step(NO_MAJORITY);
        assertThat(List.of(lost.count(), lost.needed())).containsExactly(1, 2);
    }

    @Test
    void aReplicaThatHadJustMovedTakesBackTheWarningOfNoReplica() {
        timeline.append(Sample.snapshot(KILL + 10_000_000, Sample.healthy()));
        timeline.append(new TraceEvent.FaultInjected(KILL + 20_000_000, new Fault.KillNode(R1)));
        timeline.append(new TraceEvent.FaultInjected(KILL + 20_100_000, new Fault.KillNode(M1)));
        assertThat(step(NO_REPLICA).subject()).hasValue(M1);

        timeline.append(new TraceEvent.Promoted(KILL + 26_000_000, Sample.R3, M1, 8));

        assertThat(story(Long.MAX_VALUE).steps())
                .extracting(StoryStep::kind)
                .contains(PROMOTED)
                .doesNotContain(NO_REPLICA);
    }

    @Test
    void mastersThatAreMissedInTheSamePollAreCountedOnce() {
        timeline.append(judged(KILL + 20_000_000, SlotSet.ALL, new Service.Refused(Cause.LOST, Optional.of(M1)))
                .with(Sample.failedOver()));
        for (NodeId master : List.of(M1, M3, R2)) {
            timeline.append(new TraceEvent.Answering(KILL + 20_000_000, master, false));
        }
        assertThat(story(Long.MAX_VALUE).steps())
                .filteredOn(step -> step.kind() == NO_MAJORITY)
                .extracting(StoryStep::count)
                .containsExactly(0);
    }

    @Test
    void theSilenceOfAllServersSaysNothingAboutTheirMajorityOrTheirSlots() {
        long cut = KILL + 20_000_000;
        DeploymentSnapshot last = withLinks(cut + 1_000_000, true);
        Map<NodeId, NodeStatus> silent = new HashMap<>(last.nodes());
        silent.replaceAll((id, status) -> status.silent(ProcessState.UNKNOWN));
        silent.keySet().forEach(node -> timeline.append(new TraceEvent.Answering(cut, node, false)));

        timeline.append(last.withNodes(silent)
                .withStretches(List.of(new Stretch(Shard.CLUSTER, SlotSet.ALL, Service.UNKNOWN, Span.at(cut)))));

        assertThat(story(Long.MAX_VALUE).steps())
                .filteredOn(step -> step.timeMicros() >= cut)
                .extracting(StoryStep::kind)
                .contains(StoryKind.SILENT)
                .doesNotContain(NO_MAJORITY, NO_REPLICA, SLOTS_LOST);
    }

    @Test
    void aSignLongAfterTheFailureBelongsToTheSameOutage() {
        RecordedTimeline real = new RecordedTimeline();
        real.append(Sample.snapshot(500_000, Sample.healthy()));
        real.append(new TraceEvent.Answering(KILL, M2, false));
        NodeStatus silent =
                new NodeStatus(M2, ProcessState.UNKNOWN, false, 0, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
        real.append(new DeploymentSnapshot(
                KILL, Sample.healthy(), List.of(), Map.of(M2, silent), ClusterHealth.UNKNOWN, ProbeReport.NONE));
        real.append(new TraceEvent.Failed(KILL + 79_000_000, M2, M1, true, 2, 2));

        assertThat(FailoverStory.latest(real, Long.MAX_VALUE).orElseThrow().startMicros())
                .isEqualTo(KILL);
    }

    @Test
    void nodesBehindACutAreBackWhenTheirFailFlagIsCleared() {
        long cut = KILL + 20_000_000;
        timeline.append(new TraceEvent.FaultInjected(cut, new Fault.Partition(List.of("host02"))));
        List.of(M2, R1).forEach(node -> timeline.append(new TraceEvent.Failed(cut + 6_000_000, node, M1, true, 2, 2)));
        timeline.append(new TraceEvent.FaultInjected(cut + 8_000_000, new Fault.HealPartition()));
        List.of(M2, R1).forEach(node -> timeline.append(new TraceEvent.Failed(cut + 9_000_000, node, M1, false, 0, 2)));

        assertThat(story(cut + 8_500_000).steps()).extracting(StoryStep::kind).doesNotContain(ALL_RETURNED);
        assertThat(story(Long.MAX_VALUE).steps()).extracting(StoryStep::kind).endsWith(ALL_RETURNED);
    }

    @Test
    void aNewReplicaLongAfterTheRecoveryIsNoPartOfTheStory() {
        long pause = KILL + 20_000_000;
        timeline.append(new TraceEvent.FaultInjected(pause, new Fault.PauseNode(R3)));
        timeline.append(new TraceEvent.FaultInjected(pause + 5_500_000, new Fault.HealAll()));
        timeline.append(new TraceEvent.ProcessChanged(pause + 5_501_000, R3, ProcessState.RUNNING));
        timeline.append(new TraceEvent.BecameReplica(pause + 600_000_000, new NodeId("9".repeat(NodeId.LENGTH)), M1));
        assertThat(story(Long.MAX_VALUE).steps()).extracting(StoryStep::kind).endsWith(ALL_RETURNED);
    }

    @Test
    void aSuspicionThatPassesIsReported() {
        long pause = KILL + 20_000_000;
        timeline.append(new TraceEvent.FaultInjected(pause, new Fault.PauseNode(R3)));
        timeline.append(new TraceEvent.Suspected(pause + 5_000_000, R3, M1, true));
        timeline.append(new TraceEvent.FaultInjected(pause + 5_500_000, new Fault.HealAll()));
        timeline.append(new TraceEvent.ProcessChanged(pause + 5_501_000, R3, ProcessState.RUNNING));
        timeline.append(new TraceEvent.Suspected(pause + 5_600_000, R3, M1, false));
        FailoverStory story = story(Long.MAX_VALUE);
        assertThat(story.steps())
                .extracting(StoryStep::kind)
                .containsExactly(FAULT, PFAIL, REPAIR, ALL_RETURNED, PFAIL_CLEARED);
    }

    @Test
    void shardColoursAreTheSameWhenScrubbingBackAndForth() {
        ShardHistory history = new ShardHistory(timeline);
        int after = history.at(Long.MAX_VALUE).of(R2);
        assertThat(history.at(0).of(M2)).isEqualTo(after).isEqualTo(1);
        timeline.append(Sample.snapshot(KILL + 10_000_000, Sample.returned()));
        assertThat(history.at(Long.MAX_VALUE).of(M2)).isEqualTo(1);
    }

    private FailoverStory story(long now) {
        return FailoverStory.latest(timeline, now).orElseThrow();
    }

    private StoryStep step(StoryKind kind) {
        return story(Long.MAX_VALUE).steps().stream()
                .filter(step -> step.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSilentNodeThatIsRemovedEndsItsStoryAtTheFirstPollWithoutIt() {
        RecordedTimeline polls = new RecordedTimeline();
        ClusterTopology all = Sample.healthy();
        ClusterTopology rest = all.with(
                all.nodes().stream().filter(node -> !node.id().equals(R1)).toList());
        polls.append(Sample.snapshot(500_000, all));
        polls.append(new TraceEvent.Answering(KILL, R1, false));
        polls.append(Sample.snapshot(7_000_000, rest));
        polls.append(Sample.snapshot(9_000_000, rest));

        assertThat(FailoverStory.since(polls, KILL, 6_000_000).steps())
                .extracting(StoryStep::kind)
                .containsExactly(StoryKind.SILENT);
        assertThat(FailoverStory.since(polls, KILL, Long.MAX_VALUE).steps().getLast())
                .extracting(StoryStep::kind, StoryStep::timeMicros, StoryStep::subject)
                .containsExactly(StoryKind.FORGOTTEN, 7_000_000L, Optional.of(R1));
    }

    @Test
    void aReplicaThatAnswersAgainIsBackOnlyWhenAPollShowsItsLink() {
        RecordedTimeline polls = new RecordedTimeline();
        polls.append(withLinks(500_000, true));
        polls.append(new TraceEvent.Answering(KILL, R1, false));
        polls.append(new TraceEvent.Answering(5_000_000, R1, true));
        polls.append(withLinks(5_100_000, false));
        assertThat(FailoverStory.since(polls, KILL, 6_000_000).steps())
                .extracting(StoryStep::kind)
                .doesNotContain(StoryKind.ALL_RETURNED);

        polls.append(withLinks(11_000_000, true));

        assertThat(FailoverStory.since(polls, KILL, 12_000_000).steps().getLast())
                .extracting(StoryStep::kind, StoryStep::timeMicros)
                .containsExactly(StoryKind.ALL_RETURNED, 11_000_000L);
    }

    private static DeploymentSnapshot withLinks(long micros, boolean areUp) {
        DeploymentSnapshot poll = Sample.snapshot(micros, Sample.healthy());
        Map<NodeId, NodeStatus> nodes = new HashMap<>();
        poll.topology()
                .nodes()
                .forEach(node -> nodes.put(
                        node.id(),
                        new NodeStatus(
                                node.id(),
                                ProcessState.UNKNOWN,
                                true,
                                micros,
                                1,
                                1,
                                0,
                                1,
                                OptionalLong.empty(),
                                areUp,
                                "redis 7.2.0",
                                false)));
        return poll.withNodes(nodes);
    }

    private static DeploymentSnapshot serving(long micros, SlotSet slots) {
        return losing(micros, SlotSet.ALL.minus(slots));
    }

    private static DeploymentSnapshot losing(long micros, SlotSet slots) {
        return judged(micros, slots, new Service.Refused(Cause.LOST, Optional.of(M2)));
    }

    /** A poll from which on some slots have this service, and the others are served. */
    private static DeploymentSnapshot judged(long micros, SlotSet slots, Service service) {
        return Sample.snapshot(micros, Sample.healthy())
                .withStretches(Stream.of(
                                new Stretch(Shard.CLUSTER, slots, service, Span.at(micros)),
                                new Stretch(Shard.CLUSTER, SlotSet.ALL.minus(slots), Service.SERVED, Span.at(micros)))
                        .filter(stretch -> !stretch.slots().isEmpty())
                        .toList());
    }

    @Test
    void ourOwnLostRouteToOneMasterStopsNoSlots() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.ALL));
        polled.append(new TraceEvent.Answering(KILL, R2, false));
        polled.append(new TraceEvent.Answering(KILL, M2, false));
        polled.append(judged(KILL, Sample.SLOTS2, Service.UNKNOWN)
                .with(new ClusterHealth(true, SlotSet.ALL.minus(Sample.SLOTS2), 6)));

        assertThat(FailoverStory.latest(polled, 60 * KILL).orElseThrow().steps())
                .extracting(StoryStep::kind)
                .containsOnly(StoryKind.SILENT);
    }

    @Test
    void twoMastersAreASplitBrainOnlyFromTheMomentThatTheLedgerProves() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.ALL));
        polled.append(new TraceEvent.Promoted(KILL, R2, M2, 7));
        polled.append(judged(2 * KILL, Sample.SLOTS2, new Service.Contested(M2, R2)));

        assertThat(FailoverStory.since(polled, KILL, 2 * KILL - 1).steps())
                .noneMatch(step -> step.kind() == StoryKind.SPLIT_BRAIN);
        assertThat(FailoverStory.since(polled, KILL, 2 * KILL).steps().getLast())
                .extracting(StoryStep::kind, StoryStep::subject, StoryStep::actor)
                .containsExactly(StoryKind.SPLIT_BRAIN, Optional.of(M2), Optional.of(R2));
    }

    @Test
    void aLatePollOfALabIsDatedByTheEventOfItsMaster() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.ALL));
        polled.append(new TraceEvent.ClusterStateChanged(20, M2, false));
        polled.append(new TraceEvent.ClusterStateChanged(30, R2, false));
        Service down = new Service.Refused(Cause.CLUSTER_DOWN, Optional.of(M2));
        polled.append(serving(40, SlotSet.ALL)
                .withStretches(List.of(new Stretch(Shard.CLUSTER, SlotSet.ALL, down, new Span(10, 40)))));

        assertThat(Disruption.upTo(polled, 50))
                .extracting(Disruption::fromMicros)
                .containsExactly(20L);
    }

    @Test
    void aStoryThatBeginsInAnOutageTellsTheEndOfTheNextOne() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.EMPTY));
        polled.append(serving(KILL, SlotSet.ALL));
        polled.append(losing(2 * KILL, Sample.SLOTS2));
        polled.append(serving(3 * KILL, SlotSet.ALL));

        assertThat(FailoverStory.since(polled, 5, 4 * KILL).steps())
                .extracting(StoryStep::kind)
                .containsExactly(SLOTS_LOST, SLOTS_COVERED);
    }

    @Test
    void aRestartedMasterIsNotBackWhileItRefusesItsSlots() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.ALL));
        polled.append(new TraceEvent.Restarted(10, M2));

        polled.append(serving(10, SlotSet.ALL.minus(Sample.SLOTS2)));

        assertThat(FailoverStory.latest(polled, 20).orElseThrow().steps())
                .extracting(StoryStep::kind)
                .containsExactly(StoryKind.RESTARTED, SLOTS_LOST);
    }

    @Test
    void theResetOfARemovedNodeIsNoOutage() {
        RecordedTimeline told = new RecordedTimeline();
        told.append(serving(1, SlotSet.ALL));
        told.append(new TraceEvent.ClusterStateChanged(5_000_000, R1, false));
        assertThat(FailoverStory.since(told, KILL, 9_000_000).steps())
                .extracting(StoryStep::kind)
                .containsExactly(StoryKind.CLUSTER_DOWN);

        List<ClusterNode> others = Sample.healthy().nodes().stream()
                .filter(node -> !node.id().equals(R1))
                .toList();
        told.append(Sample.snapshot(5_500_000, Sample.healthy().with(others)));

        assertThat(FailoverStory.since(told, KILL, 9_000_000).steps()).isEmpty();
    }

    @Test
    void aNodeThatRefusesAfterAllHadRecoveredIsTold() {
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 9_400_000, M3, false));
        timeline.append(new TraceEvent.ClusterStateChanged(KILL + 9_900_000, M3, true));

        assertThat(story(Long.MAX_VALUE).steps())
                .extracting(StoryStep::kind)
                .containsSubsequence(
                        StoryKind.CLUSTER_DOWN, StoryKind.CLUSTER_UP, StoryKind.CLUSTER_DOWN, StoryKind.CLUSTER_UP);
    }

    @Test
    void everyLastingRiseOfTheServedSlotsIsTold() {
        RecordedTimeline polled = new RecordedTimeline();
        polled.append(serving(1, SlotSet.ALL));
        long micros = 10;
        for (SlotSet slots : List.of(SlotSet.EMPTY, Sample.SLOTS2, SlotSet.ALL.minus(Sample.SLOTS2), SlotSet.ALL)) {
            micros += KILL;
            polled.append(serving(micros, slots));
        }

        assertThat(FailoverStory.since(polled, 5, micros).steps())
                .extracting(StoryStep::count)
                .containsExactly(0, 5_462, 10_922, 16_384);
    }

    @Test
    void theEndOfAServerThatNeverJoinedBeginsNoStory() {
        timeline.append(withLinks(KILL + 90_000_000, true));
        timeline.append(new TraceEvent.ProcessChanged(
                KILL + 100_000_000, new NodeId("9".repeat(NodeId.LENGTH)), ProcessState.KILLED));
        assertThat(story(KILL + 101_000_000).startMicros()).isEqualTo(KILL);

        timeline.append(new TraceEvent.ProcessChanged(KILL + 102_000_000, M1, ProcessState.KILLED));
        assertThat(story(KILL + 103_000_000).startMicros()).isEqualTo(KILL + 102_000_000);
    }

    @Test
    void aNodeThatStopsBeforeAPollHasSeenItsRemovalBeginsNoStory() {
        RecordedTimeline told = new RecordedTimeline();
        told.append(serving(1, SlotSet.ALL));
        told.append(new TraceEvent.ProcessChanged(5_000_000, R1, ProcessState.KILLED));
        assertThat(FailoverStory.latestStartMicros(told, 9_000_000)).isPresent();

        List<ClusterNode> others = Sample.healthy().nodes().stream()
                .filter(node -> !node.id().equals(R1))
                .toList();
        told.append(Sample.snapshot(5_500_000, Sample.healthy().with(others)));

        assertThat(FailoverStory.latestStartMicros(told, 9_000_000)).isEmpty();
    }
}
