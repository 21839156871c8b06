package org.clusterarium.views.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.SentinelMessages;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.words.FindingWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the window makes of the events of real Sentinels. */
class RealSentinelsTest {
    private static final long AT = SampleSentinels.AT;
    private static final long FRAME = 20_000;
    private static final String MASTER = "master shop 10.0.0.1 6379";

    private final RecordedTimeline timeline = new RecordedTimeline();
    private final Testimony testimony = new Testimony();
    private long now = AT;

    RealSentinelsTest() {
        timeline.append(SampleSentinels.snapshot());
    }

    private void publish(long micros, int sentinel, String event, String text) {
        timeline.append(new TraceEvent.SentinelPublished(micros, SampleSentinels.id(sentinel), event, text));
    }

    @Test
    void thePresentWaitsUntilTheOrderToTakeOverHasArrived() {
        long ordered = AT + 100_000;
        publish(AT + 10_000, 1, "+sdown", MASTER);
        publish(AT + 20_000, 1, "+try-failover", MASTER);
        publish(
                ordered,
                1,
                "+failover-state-send-slaveof-noone",
                "slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379");
        MomentViewModel moment = new MomentViewModel();
        moment.slowsElections().set(true);
        moment.deployment().set(Optional.of(new RealServers()));

        int framesWithOrder = 0;
        for (; now < AT + 8_000_000; now += FRAME) {
            moment.pulse(FRAME);
            if (SentinelMessages.at(timeline, now, now).stream().anyMatch(one -> one.kind() == MessageKind.PROMOTE)) {
                framesWithOrder++;
                assertThat(moment.timeMicros().get()).isLessThanOrEqualTo(ordered);
            }
        }

        assertThat(framesWithOrder).isPositive();
        assertThat(moment.timeMicros().get()).as("back at the present").isEqualTo(now - FRAME);
    }

    @Test
    void aSentinelThatHasLostRunningSentinelsIsCutOffAndPreventsNoFailover() {
        publish(AT + 1, 1, "+sdown", MASTER);
        for (int other = 2; other <= 3; other++) {
            publish(
                    AT + other,
                    1,
                    "+sdown",
                    "sentinel %s 10.0.0.%d 26379 @ shop 10.0.0.1 6379"
                            .formatted(SampleSentinels.id(other).value(), other));
        }

        assertThat(FailoverStory.since(timeline, AT + 1, AT + 10).steps())
                .extracting(StoryStep::kind)
                .contains(StoryKind.SENTINEL_CUT_OFF)
                .doesNotContain(StoryKind.TOO_FEW_SENTINELS);
    }

    @Test
    void theTimelineDoesNotStayGreenWhenSentinelsDieAfterTheMasterIsBack() {
        NodeId master = AddressId.of(new NodeAddress("10.0.0.1", 6379, 0));
        timeline.append(new TraceEvent.Answering(AT + 1_000_000, master, false));
        timeline.append(new TraceEvent.Answering(AT + 4_000_000, master, true));
        assertThat(Phase.of(timeline, AT + 8_000_000).getLast().kind()).isEqualTo(Phase.Kind.BACK);

        timeline.append(new TraceEvent.Answering(AT + 9_000_000, SampleSentinels.id(2), false));

        assertThat(Phase.of(timeline, AT + 12_000_000).getLast().kind()).isEqualTo(Phase.Kind.SILENT);
    }

    @Test
    void aMasterThatDoesNotAnswerSendsNoPongAlthoughTheSentinelsHaveNotNoticed() {
        NodeId master = AddressId.of(new NodeAddress("10.0.0.1", 6379, 0));
        assertThat(pongSenders(AT + 2_000_000)).contains(master);

        NodeStatus silent = status(master, false);
        DeploymentSnapshot before = SampleSentinels.snapshot();
        timeline.append(new DeploymentSnapshot(
                        AT + 4_000_000,
                        before.topology(),
                        List.of(),
                        Map.of(master, silent),
                        before.health(),
                        before.probe())
                .with(before.sentinels()));

        assertThat(pongSenders(AT + 4_000_000)).isNotEmpty().doesNotContain(master);
    }

    @Test
    void aReplacedMasterThatTakesWritesAgainIsASplitBrainInTheStory() {
        publish(AT + 1, 1, "-sdown", "slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379");
        for (long micros : List.of(AT + 2, AT + 3, AT + 4)) {
            poll(micros, master("10.0.0.1"), master("10.0.0.2"));
        }

        assertThat(FailoverStory.since(timeline, AT + 1, AT + 10).steps())
                .extracting(StoryStep::kind)
                .containsOnlyOnce(StoryKind.SPLIT_BRAIN);
    }

    @Test
    void theHeadlineNamesASilentSentinel() {
        List<Finding> silent = List.of(new SentinelFinding.Silent(SampleSentinels.id(2)));

        assertThat(new FindingWords(Locale.ENGLISH, any -> "S2", 10).brief(silent, silent))
                .contains("Sentinel S2 does not answer");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, true"})
    void aMasterThatFollowsItsSuccessorAtOnceMakesNoSplitBrain(int pollsWithTwoMasters, boolean isSplit) {
        ClusterNode former = master("10.0.0.1");
        ClusterNode successor = master("10.0.0.2");
        timeline.append(new TraceEvent.Promoted(AT + 1, successor.id(), former.id(), 0));
        for (int i = 1; i <= pollsWithTwoMasters; i++) {
            poll(AT + i, former, successor);
        }
        poll(AT + 300_000, former.asReplicaOf(successor.id()), successor);

        assertThat(FailoverStory.since(timeline, AT + 1, AT + 3_000_000).steps())
                .filteredOn(step -> step.kind() == StoryKind.SPLIT_BRAIN)
                .hasSize(isSplit ? 1 : 0);
    }

    private static ClusterNode master(String host) {
        NodeAddress address = new NodeAddress(host, 6379, 0);
        return ClusterNode.of(AddressId.of(address), address, NodeFlag.MASTER, Optional.empty(), SlotSet.EMPTY);
    }

    private void poll(long micros, ClusterNode... servers) {
        DeploymentSnapshot sample = SampleSentinels.snapshot();
        Map<NodeId, NodeStatus> answering =
                Stream.of(servers).collect(Collectors.toMap(ClusterNode::id, server -> status(server.id(), true)));
        timeline.append(testimony.judge(
                new DeploymentSnapshot(
                                micros,
                                sample.topology().with(List.of(servers)),
                                List.of(),
                                answering,
                                sample.health(),
                                sample.probe())
                        .with(sample.sentinels()),
                answering.keySet().stream().collect(Collectors.toMap(id -> id, _ -> Question.at(Span.at(micros))))));
    }

    private static NodeStatus status(NodeId node, boolean answers) {
        return new NodeStatus(
                node, ProcessState.UNKNOWN, answers, AT, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
    }

    /** The servers whose pongs are drawn in the second after a moment. */
    private List<NodeId> pongSenders(long fromMicros) {
        return LongStream.iterate(fromMicros, at -> at < fromMicros + 1_000_000, at -> at + FRAME)
                .boxed()
                .flatMap(at -> SentinelMessages.at(timeline, at, at).stream())
                .filter(one -> one.kind() == MessageKind.PONG)
                .map(Particle::from)
                .toList();
    }

    private final class RealServers implements Deployment {
        @Override
        public String name() {
            return "shop";
        }

        @Override
        public DeploymentKind kind() {
            return DeploymentKind.REMOTE;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public long nowMicros() {
            return now;
        }

        @Override
        public Timeline timeline() {
            return timeline;
        }

        @Override
        public Optional<RemoteConnection> remote() {
            return new SampleRemote(ConnectionLabel.PROD).remote();
        }
    }

    @Test
    void theReasonForAChoiceWaitsForAReportFromAfterIt() {
        publish(AT + 1, 2, "+selected-slave", "slave 10.0.0.3:6379 10.0.0.3 6379 @ shop 10.0.0.1 6379");
        Supplier<Stream<ReplicaFitness.ReplicaComparison>> reasons =
                () -> FailoverStory.since(timeline, AT + 1, AT + 10).steps().stream()
                        .flatMap(step -> step.handicap().stream())
                        .map(StoryStep.RejectionReason::comparison);
        // a new poll can still hold the old report
        poll(AT + 2, master("10.0.0.1"));
        assertThat(reasons.get()).containsExactly(ReplicaFitness.ReplicaComparison.UNKNOWN);

        timeline.append(SampleSentinels.snapshot(AT + 3));
        assertThat(reasons.get()).containsExactly(ReplicaFitness.ReplicaComparison.PRIORITY);
    }

    @Test
    void aMasterAnswersAgainOnlyIfItWasDownAndThePollsAgree() {
        Supplier<Long> returns = () -> FailoverStory.since(timeline, AT + 1, AT + 10_000_000).steps().stream()
                .flatMap(step -> step.news().stream())
                .filter(news -> news.event().equals("-sdown"))
                .count();
        publish(AT + 1, 1, "+try-failover", "master mail 10.0.0.9 6379");
        publish(AT + 2, 1, "-sdown", "master mail 10.0.0.9 6379");
        assertThat(returns.get()).as("in a planned failover").isZero();

        publish(AT + 3, 1, "+sdown", MASTER);
        publish(AT + 4, 1, "-sdown", MASTER);
        assertThat(returns.get()).isOne();

        NodeId dead = AddressId.of(new NodeAddress("10.0.0.1", 6379, 0));
        DeploymentSnapshot well = SampleSentinels.snapshot();
        NodeStatus silent = new NodeStatus(
                dead, ProcessState.UNKNOWN, false, AT, 0, 0, 0, 0, OptionalLong.empty(), false, "", false);
        timeline.append(new DeploymentSnapshot(
                AT + 5_000_000, well.topology(), well.hosts(), Map.of(dead, silent), well.health(), well.probe()));
        publish(AT + 6_000_000, 2, "+sdown", MASTER);
        publish(AT + 7_000_000, 2, "-sdown", MASTER);
        assertThat(returns.get()).as("after a longer down-after-milliseconds").isOne();
    }
}
