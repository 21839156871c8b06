package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Hearsay;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.SceneNews;
import org.clusterarium.views.scene.SentinelMessages;
import org.clusterarium.views.scene.Sprite;
import org.clusterarium.views.scene.Viewport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a still picture of a simulated lab says about news, views and replication. */
class NewsSceneTest {
    private static final long SECOND = 1_000_000;

    private VirtualLab lab = form(new LabOptions(3, 3, 1, 7000, 2_000));

    private static VirtualLab form(LabOptions shape) {
        VirtualLab formed = VirtualLab.form(new VirtualLab.Options("news", shape, 3));
        formed.setProbePaused(true);
        formed.runFor(SECOND);
        return formed;
    }

    private LiveScene scene(Timeline past, long micros, String choice, double width) {
        PictureChoice chosen = PictureChoice.read(choice.replace(';', '\n'), 1);
        Moment moment = Moment.of(lab, micros, new ShardHistory(past).at(micros));
        return new LiveScene(
                moment,
                Hearsay.of(new NewsHistory(past), moment, chosen),
                Focus.NONE.showing(chosen, 1),
                new Viewport(width, 440, Locale.ENGLISH, true, true));
    }

    private LiveScene scene(String choice) {
        return scene(lab.timeline(), lab.nowMicros(), choice, 920);
    }

    private static List<Figure.Text> texts(LiveScene scene) {
        return Stream.concat(scene.figures().stream(), scene.labels().stream())
                .flatMap(figure -> figure instanceof Figure.Text text ? Stream.of(text) : Stream.empty())
                .toList();
    }

    private static String words(LiveScene scene) {
        return texts(scene).stream().map(Figure.Text::text).collect(Collectors.joining(" "));
    }

    private static Actor actor(LiveScene scene, String name) {
        return scene.actors().stream()
                .filter(actor -> actor.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void play(Fault fault, int seconds) {
        lab.inject(fault);
        lab.runFor(seconds * SECOND);
    }

    private long first(Class<? extends TraceEvent> kind, long fromMicros) {
        return lab.timeline().events(fromMicros, Long.MAX_VALUE).stream()
                .filter(kind::isInstance)
                .findFirst()
                .orElseThrow()
                .timeMicros();
    }

    @Test
    void theRingSaysWhoHasToldWhomOfAFailure() {
        play(new Fault.KillHost("host02"), 6);

        LiveScene scene = scene("layout ring;news failure B;message 1");

        assertThat(words(scene))
                .contains("News: B has failed 4 of 4 know it")
                .containsPattern("Reports at \\w+: [AC], [AC]; 2 of 3 masters")
                .containsPattern("1 ([AC]) tells \\w+ by P[IO]NG: \\1 suspects B too: a majority")
                .containsPattern("2 \\w+ tells \\w+ by FAIL: B has failed")
                .containsPattern("Message 1: P[IO]NG from .* Gossip about [^:]*B[^:]*: PFAIL");
        assertThat(scene.figures())
                .filteredOn(figure -> figure instanceof Figure.Stroke line && line.hasHead())
                .hasSameSizeAs(scene.news().followed().orElseThrow().arrows());
    }

    @Test
    void newsThatIsOverIsNotCalledUnknown() {
        play(new Fault.KillHost("host02"), 6);
        play(new Fault.HealAll(), 10);

        assertThat(words(scene("layout ring;news failure B")))
                .contains("0 of 5 still believe it", "no longer believe it");
    }

    @Test
    void whatWasSaidBeforeTheFirstPollIsNoNews() {
        play(new Fault.KillHost("host02"), 6);
        RecordedTimeline late = new RecordedTimeline();
        NewsHistory history = new NewsHistory(late);
        lab.timeline().beliefs(Long.MIN_VALUE, Long.MAX_VALUE).forEach(late::append);
        assertThat(history.until(Long.MAX_VALUE)).isNotEmpty();
        late.append(lab.latest());

        assertThat(history.until(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void aLineOfThePanelOpensItsMessage() {
        play(new Fault.KillHost("host02"), 6);
        LiveScene scene = scene("layout ring;news failure B");
        Figure.Text line = texts(scene).stream()
                .filter(text -> text.text().contains("by FAIL"))
                .findFirst()
                .orElseThrow();

        assertThat(scene.news().arrowAt(line.box().middleX(), line.box().middleY()))
                .contains(2);
        assertThat(scene.news().card(2)).contains("Message 2: FAIL from", "The failed node: B");
    }

    @Test
    void theLatestNewsIsAboutTheMasterAndLeavesThePictureOfTheHosts() {
        play(new Fault.KillHost("host02"), 6);
        assertThat(words(scene(""))).contains("News: B2 is the new master · 4 of 4 know it");
        assertThat(words(scene("news none"))).doesNotContain("News");

        lab.runFor(10 * SECOND);

        assertThat(scene("").news().followed()).isEmpty();
        assertThat(words(scene("layout ring"))).contains("B2 is the new master");
        assertThat(scene("").news().offers())
                .extracting(SceneNews.Offer::text)
                .containsSubsequence("B2 is the new master", "B has failed", "B does not answer")
                .contains("A2 has failed");
    }

    @Test
    void eachSideOfAPartitionHasItsOwnWorld() {
        play(new Fault.Partition(List.of("host01")), 7);

        LiveScene minority = scene("seen by A;epochs");
        LiveScene majority = scene("seen by B;epochs");

        assertThat(minority.ownerOf(0)).contains(actor(minority, "A").id());
        assertThat(actor(minority, "A2").kind()).isEqualTo(Actor.Kind.REPLICA);
        assertThat(actor(minority, "B").note().text()).isEqualTo("suspected");
        assertThat(majority.ownerOf(0)).contains(actor(majority, "A2").id());
        assertThat(actor(majority, "A").role().text()).isEqualTo("failed");
        assertThat(words(majority)).contains("Seen by B", "epoch 7");
        assertThat(words(minority)).doesNotContain("epoch 7");
        assertThat(minority.layout().spots()).isEqualTo(majority.layout().spots());
    }

    @Test
    void aNodeThatHasNotHeardOfANewOneSeesAGhost() {
        CompletableFuture<NodeAddress> added = lab.startNode("host03").toCompletableFuture();
        lab.runFor(SECOND / 2);
        NodeAddress first = lab.nodes().getFirst().address();
        lab.gateway()
                .send(added.join(), NodeCommand.of("CLUSTER", "MEET", first.host(), Integer.toString(first.port())));
        for (int poll = 0; poll < 10 && scene("").news().followed().isEmpty(); poll++) {
            lab.runFor(SECOND / 5);
        }

        // the views are those of the latest poll
        lab.runFor(SECOND / 5);
        NewsSpread join = scene("").news().followed().orElseThrow();
        String unaware =
                scene("").actor(join.unaware().getFirst()).orElseThrow().name();

        assertThat(join.arrows().getFirst().carrier().orElseThrow())
                .isInstanceOfSatisfying(
                        Carrier.Bus.class, bus -> assertThat(bus.type()).isEqualTo(BusMessageType.MEET));
        assertThat(scene("seen by " + unaware)
                        .actor(join.news().subject())
                        .orElseThrow()
                        .kind())
                .isEqualTo(Actor.Kind.UNKNOWN);
        assertThat(scene("seen by A").actor(join.news().subject()).orElseThrow().kind())
                .isEqualTo(Actor.Kind.MASTER);
    }

    @Test
    void withoutReportsTheViewsGiveTheBadgesAndNoArrowClaimsACarrier() {
        play(new Fault.Partition(List.of("host01")), 7);
        RecordedTimeline polled = new RecordedTimeline();
        lab.timeline().snapshots(Long.MIN_VALUE, Long.MAX_VALUE).forEach(polled::append);

        LiveScene scene = scene(polled, lab.nowMicros(), "layout ring", 920);

        assertThat(words(scene))
                .contains("News: A2 is the new master 4 of 6 know it", "do not tell which message", "do not know it");
        assertThat(scene.figures()).noneMatch(figure -> figure instanceof Figure.Stroke line && line.hasHead());
    }

    @Test
    void aRecordingKeepsTheNews() throws IOException {
        play(new Fault.KillHost("host02"), 6);
        StringBuilder file = new StringBuilder();
        RecordingCodec.write(Recording.of("news", lab.timeline(), lab.timeline().startMicros(), lab.nowMicros()), file);

        Timeline read = RecordingCodec.read(new StringReader(file.toString())).timeline();

        assertThat(read.beliefs(0, Long.MAX_VALUE))
                .isNotEmpty()
                .isEqualTo(lab.timeline().beliefs(0, Long.MAX_VALUE));
    }

    @Test
    void theRingOfAnObserverIsFullWhenItSuspects() {
        long paused = lab.nowMicros();
        lab.inject(new Fault.PauseHost("host02"));
        lab.runFor(4 * SECOND);
        TraceEvent.Suspected suspicion = lab.timeline().events(paused, Long.MAX_VALUE).stream()
                .flatMap(event -> event instanceof TraceEvent.Suspected it ? Stream.of(it) : Stream.empty())
                .filter(it -> it.subject().equals(actor(scene(""), "B").id()))
                .findFirst()
                .orElseThrow();

        LiveScene before = scene(lab.timeline(), suspicion.timeMicros() - 1, "", 920);

        assertThat(actor(before, "B").timer()).isEmpty();
        Actor.Timer ring = before.actor(suspicion.by()).orElseThrow().timer().orElseThrow();
        assertThat(suspicion.timeMicros() - ring.fromMicros() - ring.lengthMicros())
                .isBetween(0L, 110_000L);
    }

    @Test
    void aSentinelIsFoundThroughTheChannelOfAServer() {
        lab = form(LabOptions.SENTINELS);
        CompletableFuture<NodeAddress> added = lab.startSentinel("host03").toCompletableFuture();
        lab.runFor(SECOND / 2);
        NodeAddress master = lab.nodes().getFirst().address();
        lab.gateway()
                .send(
                        added.join(),
                        NodeCommand.of(
                                "SENTINEL",
                                "MONITOR",
                                "mymaster",
                                master.host(),
                                Integer.toString(master.port()),
                                "2"));
        lab.runFor(4 * SECOND);

        assertThat(words(scene("layout ring;news sentinel")))
                .contains(
                        "News: there is a Sentinel S4 3 of 3 know it",
                        "S4 tells S1 by hello",
                        "Published on the hello channel of A",
                        "The master is A");
        assertThat(LongStream.range(0, 100)
                        .mapToObj(tenth -> lab.nowMicros() - tenth * SECOND / 10)
                        .flatMap(micros -> SentinelMessages.at(lab.timeline(), micros, micros).stream())
                        .map(Particle::kind))
                .contains(MessageKind.HELLO, MessageKind.INFO);
    }

    @Test
    void writesAndAFullSyncTravelOnTheArrows() {
        lab.setProbePaused(false);
        lab.runFor(SECOND);
        assertThat(replication(lab.nowMicros()).sprites()).isNotEmpty().noneMatch(Sprite::hasText);
        play(new Fault.KillHost("host02"), 6);
        long booted = lab.nowMicros();
        play(new Fault.BootHost("host02"), 6);

        assertThat(replication(first(TraceEvent.Synchronised.class, booted) + SECOND)
                        .sprites())
                .flatMap(Sprite::figures)
                .anyMatch(figure ->
                        figure instanceof Figure.Text text && text.text().equals("full sync"));
        lab.setProbePaused(true);
        lab.runFor(3 * SECOND);
        assertThat(replication(lab.nowMicros()).sprites()).isEmpty();
    }

    private Motion replication(long micros) {
        Motion motion = new Motion(scene(lab.timeline(), micros, "", 920), micros);
        motion.addReplication(true);
        return motion;
    }

    @Test
    void aMessageEndsAtTheCut() {
        play(new Fault.Partition(List.of("host01")), 3);
        LiveScene scene = scene("");
        double cut = scene.layout().groups().get(1).box().left();
        Motion motion = new Motion(scene, lab.nowMicros());
        Particle far = new Particle(
                MessageKind.PING,
                actor(scene, "A").id(),
                actor(scene, "C").id(),
                0,
                0.88,
                0,
                false,
                Optional.empty(),
                Optional.empty());

        motion.addMessage(far);

        assertThat(motion.messages().get(far).middleX()).isBetween(cut - 30, cut);
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 560, 920, 1260})
    void noTextOfTheRingLeavesThePictureOrTouchesACaption(int width) {
        play(new Fault.KillHost("host02"), 6);

        LiveScene scene = scene(lab.timeline(), lab.nowMicros(), "layout ring;news failure B;message 1", width);

        assertThat(words(scene)).contains("4 of 4 know it");
        for (Figure.Text text : texts(scene)) {
            assertThat(text.box().left()).isPositive();
            assertThat(text.box().right()).isLessThan(width);
            assertThat(scene.labels())
                    .as(text.text())
                    .noneMatch(label -> !label.equals(text) && label.box().overlap(text.box()) > 0);
        }
    }
}
