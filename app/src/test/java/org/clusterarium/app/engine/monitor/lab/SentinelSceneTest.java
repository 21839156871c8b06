package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.SentinelMessages;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.topology.TopologyViewModel;
import org.junit.jupiter.api.Test;

/** A viewer who kills the master of a simulation sees each step of the Sentinels in turn. */
class SentinelSceneTest {
    private static final long SECOND = 1_000_000;
    private static final long FRAME = 20_000;
    private static final Viewport SCREEN = new Viewport(920, 420, Locale.ENGLISH, true, false);

    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options("watched", LabOptions.SENTINELS, 5));
    private final MomentViewModel moment = new MomentViewModel();
    private final TopologyViewModel picture = new TopologyViewModel(moment, new SelectionViewModel());
    /** For how many frames each kind of message was seen, in the order in which they appeared. */
    private final Map<MessageKind, Integer> messages = new LinkedHashMap<>();

    private final Set<String> labels = new LinkedHashSet<>();
    private double fullestTimer;
    private long maxLeaders;

    @Test
    void suspicionAgreementElectionAndOrdersFollowEachOther() {
        lab.runFor(3 * SECOND);
        long killed = lab.nowMicros();
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(20 * SECOND);
        moment.deployment().set(Optional.of(lab));

        for (long now = killed; now < lab.nowMicros(); now += FRAME) {
            look(now);
        }
        // an election takes a millisecond
        labels.clear();
        lab.timeline()
                .events(killed, lab.nowMicros())
                .forEach(event -> read(event.timeMicros()
                        + (event instanceof TraceEvent.SentinelPublished published
                                ? ShownMoments.lagMicros(published.event())
                                : 0)));

        assertThat(messages.keySet())
                .contains(MessageKind.PING, MessageKind.PONG)
                .filteredOn(kind -> !kind.isGossip())
                .containsExactly(
                        MessageKind.IS_DOWN,
                        MessageKind.DOWN,
                        MessageKind.AUTH_REQUEST,
                        MessageKind.AUTH_ACK,
                        MessageKind.PROMOTE,
                        MessageKind.FOLLOW);
        assertThat(messages.values()).as("long enough to be read").allMatch(frames -> frames * FRAME >= 650_000);
        assertThat(labels)
                .containsSubsequence(
                        "A is down (sdown)",
                        "odown: 2 Sentinels agree",
                        "Sentinel, candidate",
                        "2 of 2 votes",
                        "Sentinel, leader");
        assertThat(labels).contains("names A as master");
        assertThat(labels).anyMatch(label -> label.matches("names A[23] as master"));
        assertThat(maxLeaders).isEqualTo(1);
        assertThat(fullestTimer).as("the ring of down-after-milliseconds").isGreaterThan(0.8);
    }

    @Test
    void onlyASentinelThatIsDrawnAsTheLeaderPromotesAReplica() {
        lab.runFor(3 * SECOND);
        long killed = lab.nowMicros();
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(20 * SECOND);
        moment.deployment().set(Optional.of(lab));

        for (long clock = killed; clock < lab.nowMicros(); clock += FRAME / 4) {
            long shown = SlowMotion.moment(lab.timeline(), clock);
            for (Particle message : SentinelMessages.at(lab.timeline(), shown, clock)) {
                if (message.kind() == MessageKind.PROMOTE) {
                    moment.seek(shown);
                    labels.add(picture.scene(SCREEN)
                            .actor(message.from())
                            .orElseThrow()
                            .role()
                            .text());
                }
            }
        }

        assertThat(labels).containsExactly("Sentinel, leader");
    }

    @Test
    void aQuestionDoesNotCrossACut() {
        lab.runFor(3 * SECOND);
        long cut = lab.nowMicros();
        lab.inject(new Fault.Partition(List.of("host01")));
        lab.runFor(10 * SECOND);
        NodeId alone = lab.latest().sentinels().all().stream()
                .filter(one -> lab.latest().hosts().getFirst().has(one.address()))
                .findFirst()
                .orElseThrow()
                .key();

        assertThat(LongStream.iterate(cut, now -> now < lab.nowMicros(), now -> now + FRAME)
                        .boxed()
                        .flatMap(now -> SentinelMessages.at(lab.timeline(), now, now).stream()))
                .filteredOn(message ->
                        message.kind() == MessageKind.IS_DOWN && message.to().equals(alone))
                .anyMatch(message -> message.fadeOut() > 0)
                .allMatch(message -> message.progress() < 0.6);
    }

    @Test
    void aReplicaThatSentinelsNameAsMasterDoesNotLookWell() {
        lab.runFor(3 * SECOND);
        ClusterNode master = lab.latest().topology().masters().getFirst();
        ClusterNode other = lab.latest().topology().replicasOf(master.id()).getFirst();
        DeploymentSnapshot swapped = lab.latest()
                .with(lab.latest()
                        .topology()
                        .with(List.of(master.asReplicaOf(other.id()), other.asMaster(master.slots()))));
        Moment shown = new Moment(
                swapped,
                lab.nowMicros(),
                List.of(),
                LastingFaults.NONE,
                moment.shards(),
                Set.of(),
                Map.of(),
                true,
                List.of(new SentinelFinding.MasterIsReplica("mymaster", master.id(), other.id())),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());

        assertThat(new LiveScene(shown, Focus.NONE, SCREEN)
                        .actor(master.id())
                        .orElseThrow()
                        .note()
                        .text())
                .isEqualTo("named as master, refuses writes");
    }

    private void read(long now) {
        moment.seek(now);
        LiveScene scene = picture.scene(SCREEN);
        scene.actors()
                .forEach(actor ->
                        labels.addAll(List.of(actor.role().text(), actor.note().text())));
        maxLeaders = Math.max(
                maxLeaders,
                scene.actors().stream()
                        .filter(actor -> actor.role().text().endsWith("leader"))
                        .count());
    }

    private void look(long now) {
        read(now);
        Motion motion = picture.motion(message -> "");
        motion.messages().keySet().stream()
                .map(Particle::kind)
                .distinct()
                .forEach(kind -> messages.merge(kind, 1, Integer::sum));
        if (motion.messages().keySet().stream().anyMatch(message -> message.kind() == MessageKind.FOLLOW)) {
            assertThat(moment.snapshot().get().topology().masters())
                    .as("masters while REPLICAOF travels")
                    .anyMatch(master -> moment.snapshot().get().answers(master.id()));
        }
        motion.sprites().stream()
                .flatMap(sprite -> sprite.figures().stream())
                .forEach(figure -> fullestTimer =
                        Math.max(fullestTimer, figure instanceof Figure.Ring ring ? ring.fraction() : 0));
    }
}
