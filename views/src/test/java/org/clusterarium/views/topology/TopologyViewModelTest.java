package org.clusterarium.views.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.Scenes;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class TopologyViewModelTest {
    private static final Viewport SCREEN = Scenes.small(Locale.ENGLISH);

    private final TopologyViewModel topology =
            Scenes.at(new SampleDeployment(SampleDeployment.END), SampleDeployment.START);
    private final SelectionViewModel selection = topology.selection();

    private Motion motionAt(long micros) {
        topology.moment().seek(micros);
        topology.scene(SCREEN);
        return topology.motion(message -> "");
    }

    private List<Object> frameAt(long micros) {
        Motion motion = motionAt(micros);
        LiveScene scene = topology.scene(SCREEN);
        return List.of(scene.figures(), scene.labels(), motion.overlay(), motion.sprites());
    }

    @Test
    void scrubbingBackAndForthGivesTheSameFrames() {
        List<Long> moments = LongStream.iterate(
                        SampleDeployment.KILL - 1_000_000, at -> at < SampleDeployment.BOOT, at -> at + 333_331)
                .boxed()
                .toList();
        List<List<Object>> forth = moments.stream().map(this::frameAt).toList();
        List<List<Object>> back = moments.reversed().stream().map(this::frameAt).toList();

        assertThat(back.reversed()).isEqualTo(forth);
        assertThat(moments).anyMatch(at -> motionAt(at).messages().size() > 10);
    }

    @Test
    void theSceneIsNotMadeAgainWhileNothingHappens() {
        motionAt(SampleDeployment.START + 3_000_000);
        LiveScene scene = topology.scene(SCREEN);
        topology.moment().play(1);
        topology.moment().pulse(120_000);

        assertThat(topology.scene(SCREEN)).isSameAs(scene);
    }

    @Test
    void theLegendFiltersMessages() {
        long voting = SampleDeployment.ELECTION + 100_000;
        assertThat(kinds(motionAt(voting))).contains(MessageKind.AUTH_REQUEST, MessageKind.PING);

        topology.toggle(MessageKind.PING);
        assertThat(kinds(motionAt(voting))).contains(MessageKind.AUTH_REQUEST).doesNotContain(MessageKind.PING);

        topology.toggle(MessageKind.PING);
        assertThat(kinds(motionAt(voting))).contains(MessageKind.PING);
    }

    /** A vote comes back at once; a viewer could not read question and answer in the same place. */
    @Test
    void theRequestForVotesGoesFirstAndThenTheVotesReturn() {
        assertThat(Scenes.texts(motionAt(SampleDeployment.ELECTION + 600_000)))
                .anyMatch(text -> text.startsWith("vote for"))
                .noneMatch(text -> text.startsWith("vote from"));
        assertThat(Scenes.texts(motionAt(SampleDeployment.ELECTION + 1_200_000)))
                .anyMatch(text -> text.startsWith("vote from"))
                .noneMatch(text -> text.startsWith("vote for"));
    }

    @Test
    void noPromotionAppearsBeforeItsVotesHaveArrived() {
        MomentViewModel moment = topology.moment();
        moment.slowsElections().set(true);
        moment.seek(SampleDeployment.ELECTION - 200_000);
        moment.play(1);
        List<String> seen = new ArrayList<>();
        List<Long> moments = new ArrayList<>();
        for (int frame = 0; frame < 250; frame++) {
            moment.pulse(20_000);
            moments.add(moment.timeMicros().get());
            seen.addAll(stages());
        }

        assertThat(seen).containsOnly("1 request", "2 vote", "3 promoted").isSorted();
        assertThat(moments).isSorted().endsWith(SampleDeployment.ELECTION + 4_800_000);
    }

    @Test
    void aPauseAtThePromotionShowsNoTravellingVote() {
        topology.moment().slowsElections().set(true);
        topology.moment().seek(SampleDeployment.ELECTION);
        assertThat(stages()).containsOnly("1 request");

        topology.moment().seek(SampleDeployment.ELECTION + 600_000);
        assertThat(stages()).containsOnly("3 promoted");
    }

    private List<String> stages() {
        boolean isPromoted = topology.scene(SCREEN).actors().stream()
                .anyMatch(actor -> actor.note().text().equals("promoted"));
        Stream<String> travelling = Scenes.texts(topology.motion(message -> "")).stream()
                .filter(text -> text.startsWith("vote f"))
                .map(text -> text.startsWith("vote for") ? "1 request" : "2 vote");
        return Stream.concat(travelling, isPromoted ? Stream.of("3 promoted") : Stream.empty())
                .toList();
    }

    @Test
    void aClickOnAMessageReportsWhatItIs() {
        Motion motion = motionAt(SampleDeployment.ELECTION + 500_000);
        Map.Entry<Particle, Box> request = motion.messages().entrySet().stream()
                .filter(one -> one.getKey().kind() == MessageKind.AUTH_REQUEST)
                .findFirst()
                .orElseThrow();
        MessageCard words = new MessageCard(Messages.of(TopologyView.class, "Topology", Locale.ENGLISH));

        assertThat(motion.messageAt(
                        request.getValue().middleX(), request.getValue().middleY(), 6))
                .contains(request.getKey());
        assertThat(words.describe(request.getKey(), topology.moment().timeline().orElseThrow()))
                .contains("host01:6382 →", "asks for votes", "bytes");
        assertThat(motion.messageAt(1, 1, 6)).isEmpty();
    }

    private static List<MessageKind> kinds(Motion motion) {
        return motion.messages().keySet().stream()
                .map(Particle::kind)
                .distinct()
                .toList();
    }

    @Test
    void messagesToADeadHostNeverArrive() {
        assertThat(motionAt(SampleDeployment.KILL + 2_000_000).messages().keySet())
                .filteredOn(particle -> particle.to().equals(SampleDeployment.HOST02_6381))
                .isNotEmpty()
                .allSatisfy(particle -> assertThat(particle.progress() == 1)
                        .as("it breaks at the node")
                        .isEqualTo(particle.fadeOut() > 0))
                .anyMatch(particle -> particle.fadeOut() > 0);
    }

    @Test
    void reducedMotionShowsFlowsInThePlaceOfMessages() {
        topology.reduceMotion().set(true);
        Motion motion = motionAt(SampleDeployment.START + 5_000_000);

        assertThat(motion.sprites()).isEmpty();
        assertThat(motion.overlay()).isNotEmpty();
    }

    @Test
    void arrowKeysGoToTheNeighbour() {
        motionAt(SampleDeployment.START + 5_000_000);

        topology.moveSelection(1, 0);
        assertThat(selection.node().get()).contains(SampleDeployment.HOST01_6381);
        topology.moveSelection(1, 0);
        assertThat(selection.node().get()).contains(SampleDeployment.HOST02_6381);
        topology.moveSelection(0, 1);
        assertThat(selection.node().get()).contains(SampleDeployment.HOST02_6382);
        topology.moveSelection(-1, 0);
        assertThat(selection.node().get()).contains(SampleDeployment.HOST01_6382);
        topology.moveSelection(-1, 0);
        assertThat(selection.node().get()).contains(SampleDeployment.HOST01_6382);
    }

    @Test
    void aHostWhoseFailureIsPredictedIsMarked() {
        LiveScene plain = topology.scene(SCREEN);

        selection.whatIfHosts().set(Set.of("host02"));

        assertThat(topology.scene(SCREEN).figures()).isNotEqualTo(plain.figures());
    }
}
