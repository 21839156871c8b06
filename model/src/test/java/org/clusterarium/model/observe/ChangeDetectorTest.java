package org.clusterarium.model.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class ChangeDetectorTest {
    private static final NodeId MASTER = new NodeId("a".repeat(40));
    private static final NodeId REPLICA = new NodeId("b".repeat(40));
    private static final String WELL = """
            %s 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383
            %s 10.0.0.2:6379@16379 myself,slave %s 0 0 1 connected
            """.formatted(MASTER.value(), REPLICA.value(), MASTER.value());

    private static DeploymentSnapshot at(long micros, boolean masterAnswers, String view) {
        ClusterTopology topology = ClusterNodesParser.parse(view);
        return new DeploymentSnapshot(
                micros,
                topology,
                List.of(),
                Map.of(MASTER, status(MASTER, masterAnswers), REPLICA, status(REPLICA, true)),
                healthOf(topology, masterAnswers),
                ProbeReport.NONE,
                Map.of(REPLICA, topology));
    }

    /** Whoever answers serves its slots. */
    private static ClusterHealth healthOf(ClusterTopology topology, boolean masterAnswers) {
        SlotSet served = topology.nodes().stream()
                .filter(node -> masterAnswers || node.id().equals(REPLICA))
                .map(ClusterNode::slots)
                .reduce(SlotSet.EMPTY, SlotSet::plus);
        return new ClusterHealth(true, served, 1);
    }

    @Test
    void theEndOfAChainTakesThePlaceOfTheMasterAtItsTop() {
        String middle = "c".repeat(40);
        String above = MASTER.value() + " 10.0.0.1:6379@0 master - 0 0 0 connected\n" + middle
                + " 10.0.0.3:6379@0 slave " + MASTER.value() + " 0 0 0 connected\n";
        String last = REPLICA.value() + " 10.0.0.2:6379@0 ";

        assertThat(ChangeDetector.inLab(
                        servers(1, above + last + "slave " + middle + " 0 0 0 connected"),
                        servers(2, above + last + "master - 0 0 0 connected")))
                .containsExactly(new TraceEvent.Promoted(2, REPLICA, MASTER, 0));
    }

    private static NodeStatus status(NodeId id, boolean answers) {
        return status(id, answers, 1);
    }

    private static NodeStatus status(NodeId id, boolean answers, long asOfMicros) {
        return new NodeStatus(
                id, ProcessState.UNKNOWN, answers, asOfMicros, 0, 0, 0, 0, OptionalLong.empty(), true, "", false);
    }

    @Test
    void aFailoverOfServersOfOthersIsAStoryFromTheFirstSignOn() {
        List<DeploymentSnapshot> seen = List.of(
                at(1_000_000, true, WELL),
                at(2_000_000, false, WELL),
                at(3_000_000, false, WELL.replace("master -", "master,fail? -")),
                at(4_000_000, false, WELL.replace("master -", "master,fail -")),
                at(5_000_000, false, """
                        %s 10.0.0.1:6379@16379 master,fail - 0 0 1 connected
                        %s 10.0.0.2:6379@16379 myself,master - 0 0 2 connected 0-16383
                        """.formatted(MASTER.value(), REPLICA.value())));
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(seen.getFirst());
        for (int i = 1; i < seen.size(); i++) {
            ChangeDetector.between(seen.get(i - 1), seen.get(i)).forEach(timeline::append);
            timeline.append(seen.get(i));
        }

        FailoverStory story = FailoverStory.latest(timeline, 6_000_000).orElseThrow();
        assertThat(story.startMicros()).isEqualTo(2_000_000);
        assertThat(story.steps())
                .extracting(StoryStep::kind)
                .containsExactly(StoryKind.SILENT, StoryKind.PFAIL, StoryKind.FAIL_AGREED, StoryKind.PROMOTED);
        assertThat(FailoverStory.latest(timeline, 1_500_000)).isEqualTo(Optional.empty());
    }

    @Test
    void aFailFlagCanEndBeforeThePollReachesItsNodeButNotByARestartOfTheObserver() {
        DeploymentSnapshot failed = at(1, false, WELL.replace("master -", "master,fail -"));
        DeploymentSnapshot observerAway = new DeploymentSnapshot(
                1,
                failed.topology(),
                List.of(),
                Map.of(MASTER, status(MASTER, false), REPLICA, status(REPLICA, false)),
                failed.health(),
                ProbeReport.NONE,
                failed.views());

        assertThat(ChangeDetector.between(failed, at(2, false, WELL)))
                .contains(new TraceEvent.Failed(2, MASTER, REPLICA, false, 0, 1));
        assertThat(ChangeDetector.between(observerAway, at(2, false, WELL)))
                .noneMatch(TraceEvent.Failed.class::isInstance);
    }

    /** Sentinels list it as a replica from the failover on. */
    @Test
    void aDeadMasterIsAReplicaWhenItIsBack() {
        String replaced = """
                %s 10.0.0.1:6379@16379 slave %s 0 0 2 connected
                %s 10.0.0.2:6379@16379 myself,master - 0 0 2 connected
                """.formatted(MASTER.value(), REPLICA.value(), REPLICA.value());

        assertThat(ChangeDetector.between(at(1, false, WELL), at(2, false, replaced)))
                .noneMatch(TraceEvent.BecameReplica.class::isInstance);
        assertThat(ChangeDetector.between(at(2, false, replaced), at(3, true, replaced)))
                .containsExactly(
                        new TraceEvent.Answering(3, MASTER, true), new TraceEvent.BecameReplica(3, MASTER, REPLICA));
    }

    @Test
    void aMasterThatIsBackIsAReplicaAsSoonAsItSaysSo() {
        String byOthers = """
                %s 10.0.0.1:6379@16379 master - 0 0 1 connected
                %s 10.0.0.2:6379@16379 myself,master - 0 0 2 connected 0-16383
                """.formatted(MASTER.value(), REPLICA.value());
        String byAll = byOthers.replace("@16379 master -", "@16379 slave " + REPLICA.value());
        DeploymentSnapshot back = at(1, true, byOthers);
        DeploymentSnapshot follows = new DeploymentSnapshot(
                2,
                back.topology(),
                List.of(),
                back.nodes(),
                back.health(),
                ProbeReport.NONE,
                Map.of(MASTER, ClusterNodesParser.parse(byAll)));

        assertThat(ChangeDetector.between(back, follows))
                .containsExactly(new TraceEvent.BecameReplica(2, MASTER, REPLICA));
        assertThat(ChangeDetector.between(follows, at(3, true, byAll))).isEmpty();
    }

    @Test
    void aNodeThatIsAskedForTheFirstTimeDoesNotAnswerAgain() {
        ClusterTopology topology = ClusterNodesParser.parse(WELL);
        DeploymentSnapshot first = new DeploymentSnapshot(
                1,
                topology,
                List.of(),
                Map.of(MASTER, status(MASTER, true), REPLICA, status(REPLICA, false, 0)),
                healthOf(topology, true),
                ProbeReport.NONE,
                Map.of(MASTER, topology));
        assertThat(ChangeDetector.between(first, at(2, true, WELL))).isEmpty();
    }

    @Test
    void aMasterThatAnswersButDoesNotServeItsSlotsSaysThatTheClusterIsDown() {
        DeploymentSnapshot well = at(1, true, WELL);
        DeploymentSnapshot refusing = new DeploymentSnapshot(
                2,
                well.topology(),
                List.of(),
                well.nodes(),
                new ClusterHealth(false, SlotSet.EMPTY, 1),
                ProbeReport.NONE,
                well.views());

        assertThat(ChangeDetector.between(well, refusing))
                .containsExactly(new TraceEvent.ClusterStateChanged(2, MASTER, false));
        assertThat(ChangeDetector.between(refusing, at(3, true, WELL)))
                .containsExactly(new TraceEvent.ClusterStateChanged(3, MASTER, true));
        assertThat(ChangeDetector.between(refusing, at(3, false, WELL)))
                .containsExactly(new TraceEvent.Answering(3, MASTER, false));
    }

    /** In a lab as well: its nodes tell of elections only. */
    @Test
    void aReplicaThatSentinelsPromoteIsANewMaster() {
        String before = """
                %s 10.0.0.1:6379@0 master - 0 0 0 connected
                %s 10.0.0.2:6379@0 slave %s 0 0 0 connected
                """.formatted(MASTER.value(), REPLICA.value(), MASTER.value());
        String after = """
                %s 10.0.0.1:6379@0 slave %s 0 0 0 connected
                %s 10.0.0.2:6379@0 master - 0 0 0 connected
                """.formatted(MASTER.value(), REPLICA.value(), REPLICA.value());
        TraceEvent promoted = new TraceEvent.Promoted(2, REPLICA, MASTER, 0);

        assertThat(ChangeDetector.between(servers(1, before), servers(2, after)))
                .containsExactly(promoted);
        assertThat(ChangeDetector.inLab(servers(1, before), servers(2, after))).containsExactly(promoted);
        assertThat(ChangeDetector.inLab(at(1, true, WELL), at(2, true, WELL.replace("master", "slave"))))
                .isEmpty();
    }

    /** Sentinels list it as a replica of its successor while it is away, and take some seconds to make it one. */
    @Test
    void aMasterThatComesBackBesideItsSuccessorHasTakenNobodysPlace() {
        String away = """
                %s 10.0.0.1:6379@0 slave %s 0 0 0 connected
                %s 10.0.0.2:6379@0 master - 0 0 0 connected
                """.formatted(MASTER.value(), REPLICA.value(), REPLICA.value());
        String back = away.replace("slave " + REPLICA.value(), "master -");

        assertThat(ChangeDetector.between(servers(1, away), servers(2, true, back)))
                .containsExactly(new TraceEvent.Answering(2, MASTER, true));
    }

    private static DeploymentSnapshot servers(long micros, String view) {
        return servers(micros, false, view);
    }

    private static DeploymentSnapshot servers(long micros, boolean masterAnswers, String view) {
        return at(micros, masterAnswers, view)
                .with(new ClusterTopology(
                        Shape.REPLICATION, ClusterNodesParser.parse(view).nodes()));
    }

    @Test
    void aSilenceBeginsWithTheFirstQuestionThatGotNoAnswer() {
        assertThat(ChangeDetector.between(at(8, true, WELL), at(9, false, WELL), Map.of(MASTER, 4L)))
                .containsExactly(new TraceEvent.Answering(4, MASTER, false));
    }

    @Test
    void nothingHappensBetweenEqualSnapshots() {
        assertThat(ChangeDetector.between(at(1, true, WELL), at(2, true, WELL))).isEmpty();
        assertThat(ChangeDetector.between(DeploymentSnapshot.EMPTY, at(2, false, WELL)))
                .isEmpty();
        assertThat(ChangeDetector.between(at(1, false, WELL), at(2, true, WELL)))
                .containsExactly(new TraceEvent.Answering(2, MASTER, true));
    }

    @Test
    void theStoryOfAHangingSentinelBeginsAtItsLastAnswerAndIsShownAtThePollThatMissesIt() {
        SentinelReport sentinel = new SentinelReport(
                new NodeAddress("10.0.0.9", 26379, 0), Optional.empty(), "", true, 2_000_000, false, "", List.of());
        DeploymentSnapshot waiting = at(3_000_000, true, WELL).with(new SentinelReports(List.of(sentinel)));
        DeploymentSnapshot timedOut =
                at(6_000_000, true, WELL).with(new SentinelReports(List.of(sentinel.asUnreachable())));
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(waiting);
        ChangeDetector.between(waiting, timedOut).forEach(timeline::append);
        timeline.append(timedOut);

        FailoverStory story = FailoverStory.latest(timeline, 6_000_000).orElseThrow();

        assertThat(story.startMicros()).isBetween(2_000_000L, 2_500_000L);
        assertThat(story.steps()).extracting(StoryStep::kind).containsExactly(StoryKind.SILENT);
        assertThat(ShownMoments.afterStops(timeline, story.startMicros())).isEqualTo(6_000_000);
    }

    @Test
    void aKillInALabIsShownAtTheFirstPollWithoutTheNode() {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(at(1_000_000, true, WELL));
        timeline.append(new TraceEvent.FaultInjected(2_000_000, new Fault.KillNode(MASTER)));
        timeline.append(at(2_005_000, true, WELL));
        timeline.append(new TraceEvent.ProcessChanged(2_010_000, MASTER, ProcessState.KILLED));
        timeline.append(at(2_030_000, false, WELL));

        assertThat(ShownMoments.afterStops(timeline, 2_000_000)).isEqualTo(2_030_000);
        assertThat(ShownMoments.afterStops(timeline, 2_010_000)).isEqualTo(2_030_000);
        assertThat(ShownMoments.afterStops(timeline, 1_500_000)).isEqualTo(1_500_000);
    }

    @Test
    void aNewRoleIsShownAtTheFirstPollThatHasIt() {
        String promoted = WELL.replace("slave " + MASTER.value(), "master -");
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(at(1_000_000, true, WELL));
        timeline.append(new TraceEvent.Promoted(2_000_000, REPLICA, MASTER, 1));
        timeline.append(at(2_005_000, true, WELL));
        timeline.append(at(2_200_000, true, promoted));

        assertThat(ShownMoments.afterChanges(timeline, 2_000_000)).isEqualTo(2_200_000);
        assertThat(ShownMoments.afterChanges(timeline, 1_500_000)).isEqualTo(1_500_000);
    }

    @Test
    void aMasterThatLeavesALoopOfReplicasHasReplacedNoOtherServer() {
        ClusterTopology pair = new ClusterTopology(
                Shape.REPLICATION, ClusterNodesParser.parse(WELL).nodes());
        RecordedTimeline past = new RecordedTimeline();
        past.append(at(1_000_000, true, WELL).with(pair));
        past.append(at(2_000_000, true, WELL)
                .with(pair.with(pair.nodes().stream()
                        .map(node -> node.isMaster() ? node.asReplicaOf(REPLICA) : node)
                        .toList())));

        assertThat(ChangeDetector.isOwnRoleAgain(new TraceEvent.Promoted(3_000_000, MASTER, REPLICA, 0), past))
                .isTrue();
        assertThat(ChangeDetector.isOwnRoleAgain(new TraceEvent.Promoted(3_000_000, REPLICA, MASTER, 0), past))
                .isFalse();
    }

    @Test
    void aRestartedObserverHasGotNoAnswerFromAMasterThatIsStillSilent() {
        DeploymentSnapshot suspected = at(1, false, WELL.replace("master -", "master,fail? -"));

        assertThat(ChangeDetector.between(suspected, at(2, false, WELL)))
                .noneMatch(TraceEvent.Suspected.class::isInstance);
        assertThat(ChangeDetector.between(suspected, at(2, true, WELL)))
                .contains(new TraceEvent.Suspected(2, MASTER, REPLICA, false));
    }

    @Test
    void aSilentServerThatReturnsUnderItsIpAddressAnswersAgain() {
        String named = MASTER.value() + " db.example:6379@0 master - 0 0 0 connected\n";
        String listed = REPLICA.value() + " 10.0.0.1:6379@0 master - 0 0 0 connected\n";
        TraceEvent back = new TraceEvent.Answering(2, MASTER, true);

        assertThat(ChangeDetector.between(servers(1, named), servers(2, listed)))
                .contains(back);
        assertThat(ChangeDetector.between(servers(1, named), servers(2, listed.replace("6379", "6380"))))
                .doesNotContain(back);
    }
}
