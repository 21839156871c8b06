package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.observe.ChangeDetector;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

/** A master and its replica, without Sentinels. */
class PlainPairTest {
    private static final NodeAddress FIRST = new NodeAddress("10.0.0.1", 6_379, 0);
    private static final NodeAddress SECOND = new NodeAddress("10.0.0.2", 6_379, 0);
    private static final ClusterNode MASTER = server(FIRST, Optional.empty());
    private static final ClusterNode REPLICA = server(SECOND, Optional.of(MASTER.id()));
    private static final ClusterNode PROMOTED = server(SECOND, Optional.empty());
    private static final Finding SPLIT = new ReplicationFinding.SplitMasters(List.of(MASTER.id(), PROMOTED.id()));

    private final RecordedTimeline timeline = new RecordedTimeline();

    private static ClusterNode server(NodeAddress address, Optional<NodeId> master) {
        NodeFlag role = master.isEmpty() ? NodeFlag.MASTER : NodeFlag.REPLICA;
        return ClusterNode.of(AddressId.of(address), address, role, master, SlotSet.EMPTY);
    }

    private static DeploymentSnapshot at(long micros, ClusterNode... servers) {
        Map<NodeId, NodeStatus> answers = new LinkedHashMap<>();
        for (ClusterNode server : servers) {
            answers.put(
                    server.id(),
                    new NodeStatus(
                            server.id(),
                            ProcessState.UNKNOWN,
                            true,
                            micros,
                            0,
                            0,
                            0,
                            0,
                            OptionalLong.empty(),
                            true,
                            "",
                            false));
        }
        return new DeploymentSnapshot(
                micros,
                new ClusterTopology(Shape.REPLICATION, List.of(servers)),
                List.of(),
                answers,
                ClusterHealth.UNKNOWN,
                ProbeReport.NONE);
    }

    private List<String> story(DeploymentSnapshot... polls) {
        DeploymentSnapshot last = DeploymentSnapshot.EMPTY;
        Testimony testimony = new Testimony();
        for (DeploymentSnapshot poll : polls) {
            ChangeDetector.between(last, poll).forEach(timeline::append);
            timeline.append(testimony.judge(poll));
            last = poll;
        }
        return new StoryFormatter(Locale.ENGLISH)
                .sentences(FailoverStory.latest(timeline, last.timeMicros()), last, timeline).stream()
                        .map(StorySentence::text)
                        .toList();
    }

    @Test
    void storyHeadlineAndPictureNameASplitBrain() {
        String sentence = "Split brain: 10.0.0.1 and 10.0.0.2 both accept writes";
        DeploymentSnapshot split = at(4, MASTER, PROMOTED);
        List<String> story = story(at(1, MASTER, REPLICA), at(2, MASTER, PROMOTED), at(3, MASTER, PROMOTED), split);
        HealthVerdict standing = new HealthVerdict(
                Health.of(List.of(SPLIT), Health.Circumstances.DEFAULT),
                AlarmSuppression.NONE,
                false,
                OptionalLong.empty());
        Moment moment = new Moment(
                timeline.snapshotAt(4),
                2,
                List.of(),
                LastingFaults.NONE,
                ShardNumbering.EMPTY,
                Set.of(),
                Map.of(),
                false,
                List.of(SPLIT),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
        Viewport screen = new Viewport(1280, 520, Locale.ENGLISH, false, false);

        assertThat(story).containsExactly(sentence);
        assertThat(new HealthWords(Locale.ENGLISH, ZoneOffset.UTC).reason(standing, NodeNames.of(split)))
                .isEqualTo(sentence);
        assertThat(new LiveScene(moment, Focus.NONE, screen).actors())
                .extracting(actor -> actor.note().text())
                .containsExactly("split brain", "split brain");
    }

    @Test
    void anOldMasterThatComesBackBesideItsSuccessorIsASplitBrain() {
        DeploymentSnapshot away = at(2, PROMOTED);
        Map<NodeId, NodeStatus> answers = new LinkedHashMap<>(away.nodes());
        answers.put(
                MASTER.id(),
                new NodeStatus(
                        MASTER.id(),
                        ProcessState.UNKNOWN,
                        false,
                        1,
                        0,
                        0,
                        0,
                        0,
                        OptionalLong.empty(),
                        false,
                        "",
                        false));
        DeploymentSnapshot back = at(3, MASTER, PROMOTED);
        DeploymentSnapshot replaced =
                new DeploymentSnapshot(2, back.topology(), List.of(), answers, away.health(), away.probe());
        Testimony testimony = new Testimony();
        assertThat(Testimony.judgeAlone(back).stretches())
                .as("strangers")
                .extracting(Stretch::service)
                .containsOnly(Service.SERVED);

        assertThat(story(at(1, MASTER, REPLICA), replaced, back, at(4, MASTER, PROMOTED), at(5, MASTER, PROMOTED)))
                .last()
                .asString()
                .startsWith("Split brain");
        testimony.judge(at(1, MASTER, REPLICA));
        assertThat(testimony.judge(replaced).stretches())
                .noneMatch(stretch -> stretch.service() instanceof Service.Contested);
        List<Stretch> stretches = List.of();
        for (int poll = 0; poll < 3; poll++) {
            Question question = Question.at(Span.at(back.timeMicros() + poll));
            stretches = testimony
                    .judge(back, Map.of(MASTER.id(), question, PROMOTED.id(), question))
                    .stretches();
        }
        assertThat(stretches).singleElement().extracting(Stretch::service).isInstanceOf(Service.Contested.class);
    }

    @Test
    void aServerThatIsGoneKeepsItsNameInTheStory() {
        assertThat(story(at(1, MASTER, REPLICA), at(2, MASTER, PROMOTED), at(3, MASTER)))
                .singleElement()
                .isEqualTo("10.0.0.2 has replaced 10.0.0.1");
    }

    @Test
    void aDeadMasterAndASplitBrainHaveAButton() {
        assertThat(new FindingActions(at(1, MASTER, REPLICA).topology(), Optional.empty())
                        .of(new ServiceFinding.NoMaster(List.of(REPLICA.id()))))
                .contains(new FindingAction.Wizard(WizardKind.FAILOVER, Optional.of(MASTER.id()), "action.FAILOVER"));
        ClusterTopology split = at(1, MASTER, PROMOTED).topology();
        NodeStatus full = new NodeStatus(
                MASTER.id(), ProcessState.UNKNOWN, true, 1, 100, 0, 0, 0, OptionalLong.empty(), true, "", false);
        ClusterObservation seen = new ClusterObservation(
                List.of(new NodeView(MASTER.id(), split)),
                Map.of(),
                Map.of(MASTER.id(), new ServerState(Optional.empty(), Optional.empty(), Optional.of(full), false)),
                Map.of(),
                Map.of());
        assertThat(new FindingActions(split, Optional.of(seen)).of(SPLIT))
                .as("the emptier master follows")
                .contains(new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(PROMOTED.id()), "action.follow"));
    }

    @Test
    void aSurveyFromBeforeAPromotionIsOutOfDate() {
        assertThat(SurveyResult.isAlike(at(1, MASTER, REPLICA), at(2, MASTER, REPLICA)))
                .isTrue();
        assertThat(SurveyResult.isAlike(at(1, MASTER, REPLICA), at(2, MASTER, PROMOTED)))
                .isFalse();
    }

    @Test
    void aStuckFailoverEndsWhenAllServersAreWellAlthoughNoEventSaysSo() {
        NodeId sentinel = AddressId.of(new NodeAddress("10.0.0.3", 26_379, 0));
        timeline.append(at(1, MASTER, REPLICA));
        for (String event : List.of("+sdown", "-failover-abort-no-good-slave")) {
            timeline.append(new TraceEvent.SentinelPublished(10_000_000, sentinel, event, "master shop 10.0.0.1 6379"));
        }
        assertThat(Phase.of(timeline, 19_000_000).getLast().kind()).isEqualTo(Phase.Kind.STUCK);

        timeline.append(at(20_000_000, MASTER, REPLICA));

        assertThat(Phase.of(timeline, 30_000_000).getLast())
                .isEqualTo(new Phase(Phase.Kind.BACK, 20_000_000, 30_000_000));
    }
}
