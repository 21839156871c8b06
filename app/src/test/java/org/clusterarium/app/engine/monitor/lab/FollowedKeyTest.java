package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Sprite;
import org.clusterarium.views.scene.Switch;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.timeline.Phase;
import org.junit.jupiter.api.Test;

/** The picture and the large sentence follow one key through the nodes of a simulation. The key {@code hello} belongs to A on host01. */
class FollowedKeyTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7000, 2_000);

    private VirtualLab lab = form(Scenario.of(CLUSTER, 5).withWrites(50));

    private static VirtualLab form(Scenario scenario) {
        return VirtualLab.form(new VirtualLab.Options("test", scenario));
    }

    /** Lets time go by, and returns each sentence that was shown. */
    private List<String> watch(int seconds) {
        Set<String> said = new LinkedHashSet<>();
        for (int tenth = 0; tenth < 10 * seconds; tenth++) {
            lab.runFor(SECOND / 10);
            said.add(new Narrator(Locale.ENGLISH)
                    .say(lab.timeline(), lab.nowMicros(), Optional.empty())
                    .whole());
        }
        return List.copyOf(said);
    }

    /** The words that stand on each node. */
    private Map<String, String> tags() {
        long now = lab.nowMicros();
        Moment moment = Moment.of(lab, now, new ShardHistory(lab.timeline()).at(now));
        LiveScene scene = new LiveScene(moment, Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, true));
        Motion motion = new Motion(scene, now);
        motion.addFollowedKey();
        return motion.sprites().stream()
                .filter(Sprite::hasText)
                .collect(Collectors.toMap(
                        tag -> scene.layout()
                                .nodeAt(tag.box().middleX(), tag.box().top())
                                .flatMap(scene::actor)
                                .orElseThrow()
                                .name(),
                        tag -> ((Figure.Text) tag.figures().getLast()).text()));
    }

    private void play(String lines) {
        assertThat(VirtualExperiment.play(Experiment.read(lines, 1), lab, 60 * SECOND)
                        .result())
                .isPresent();
    }

    @Test
    void aWriteBouncesIsAcknowledgedAndReachesTheReplica() {
        KeyClient.send(lab, "set hello 3");

        assertThat(watch(6))
                .containsExactly(
                        "The client sends SET hello 3 to B. The key hello belongs to slot 866.",
                        "B answered MOVED: slot 866 belongs to A. A node never forwards a command.",
                        "A acknowledged SET hello 3. A master does not wait for its replicas.",
                        "A acknowledged SET hello 3. A and A2 have this write.");
        assertThat(tags()).isEqualTo(Map.of("A", "hello = 3", "A2", "hello = 3"));
        assertThat(KeyClient.suggestion(lab)).isEqualTo("SET hello 4");
    }

    @Test
    void aWriteThatTheReplicaHasSurvivesItsMaster() {
        KeyClient.send(lab, "SET hello 3");
        watch(1);
        lab.inject(new Fault.KillHost("host01"));

        assertThat(watch(8))
                .noneMatch(sentence -> sentence.contains("lost"))
                .last()
                .asString()
                .startsWith("A2 is the master");
        assertThat(tags()).containsEntry("A2", "hello = 3");
    }

    @Test
    void aWriteThatAnotherClientHasOverwrittenIsNotLost() {
        KeyClient.send(lab, "SET hello 3");
        watch(1);
        play("redis-cli -h {1.ip} -p {1.port} mset hello 99\nwait 2");

        lab.inject(new Fault.KillHost("host01"));

        assertThat(watch(8)).noneMatch(sentence -> sentence.contains("is lost"));
        assertThat(tags()).containsEntry("A2", "hello = 99");
    }

    @Test
    void theReasonOfALossStaysWhenTheOldMasterLeadsAgain() {
        lab.inject(new Fault.Partition(List.of("host01")));
        lab.runFor(1);
        KeyClient.send(lab, "SET hello 4");
        lab.runFor(SECOND / 2);
        play("kill host01\nuntil promoted\nuntil writes go on\nconnect\nboot host01\nuntil healed");
        play("redis-cli -h {1.ip} -p {1.port} cluster failover takeover\nwait 3");

        KeyTrail trail = KeyTrail.at(lab.timeline(), lab.nowMicros()).orElseThrow();
        NodeId acknowledgedBy = trail.write().orElseThrow().acknowledgedBy();
        assertThat(lab.latest().topology().slotsOf(acknowledgedBy).isEmpty()).isFalse();
        assertThat(trail.loss().orElseThrow().master()).isNotEqualTo(acknowledgedBy);
    }

    @Test
    void theSentinelsFailoverOfAMasterThatIsCutOffIsReported() {
        lab = form(Scenario.of(new LabOptions(3, 1, 2, 6_379, 2_000, "redis-7.0", 3), 3));
        lab.inject(new Fault.Partition(List.of("host01")));

        List<String> said = watch(8);

        assertThat(said.getFirst()).isEqualTo("host01 is cut off from the other hosts.");
        assertThat(said)
                .anyMatch(sentence -> sentence.matches("S\\d.*"))
                .last()
                .asString()
                .startsWith("Split brain");
    }

    @Test
    void theTimelineOfAMasterThatIsShutDownIsNotHealthy() {
        play("redis-cli -h {1.ip} -p {1.port} shutdown nosave\nwait 1");

        assertThat(Phase.of(lab.timeline(), lab.nowMicros()).getLast().colour()).isEqualTo(Token.DANGER);
    }

    @Test
    void aHostOnAPhoneHasItsButton() {
        lab = form(Scenario.of(new LabOptions(6, 3, 1, 7_000, 2_000), 1));
        long now = lab.nowMicros();
        Moment moment = Moment.of(lab, now, new ShardHistory(lab.timeline()).at(now));

        LiveScene scene = new LiveScene(moment, Focus.NONE, new Viewport(374, 230, Locale.ENGLISH, true, false));

        assertThat(scene.switches())
                .filteredOn(button -> button.kind() == Switch.Kind.KILL)
                .hasSize(6);
    }

    @Test
    void aWriteThatTheReplicaMissesIsLostWithItsMaster() {
        KeyClient.send(lab, "SET hello 3");
        watch(5);
        lab.inject(new Fault.Partition(List.of("host01")));
        lab.runFor(1);
        KeyClient.send(lab, "SET hello 4");
        lab.runFor(SECOND / 2);
        lab.inject(new Fault.KillHost("host01"));

        assertThat(watch(8)).last().isEqualTo("SET hello 4 is lost. A acknowledged it, but A2 took over without it.");
        assertThat(tags()).isEqualTo(Map.of("A", "hello = 4", "A2", "lost: hello = 4"));

        KeyClient.send(lab, "GET hello");
        assertThat(watch(6)).last().isEqualTo("A2 answered: hello is 3.");
    }

    @Test
    void anOldMasterOfSentinelsAcknowledgesAWriteAndLosesIt() {
        lab = form(Scenario.of(new LabOptions(3, 1, 2, 6379, 2_000, "redis-7.0", 3), 3)
                .withWrites(50));
        play("cut off host01\nuntil two masters\nwait 3\nredis-cli -h {1.ip} -p {1.port} set cart 3");
        assertThat(watch(1)).last().isEqualTo("A acknowledged SET cart 3. Only A has this write.");

        lab.inject(new Fault.HealPartition());

        assertThat(watch(25)).last().asString().startsWith("SET cart 3 is lost. A acknowledged it, but A");
        assertThat(tags().values()).containsExactly("lost: cart = 3");

        lab.runFor(120 * SECOND);
        assertThat(watch(1)).as("old news").noneMatch(sentence -> sentence.contains("is lost"));
    }

    @Test
    void aKeyThatMovesOrThatAnotherClientDeletesIsNotLost() {
        play("""
                redis-cli -h {1.ip} -p {1.port} set hello 3
                redis-cli -h {3.ip} -p {3.port} cluster setslot 866 importing {1.id}
                redis-cli -h {1.ip} -p {1.port} cluster setslot 866 migrating {3.id}
                redis-cli -h {1.ip} -p {1.port} migrate {3.ip} {3.port} hello 0 5000
                """);
        KeyClient.send(lab, "GET hello");
        assertThat(watch(6)).anyMatch(sentence -> sentence.startsWith("A answered ASK: slot 866 is moving to B."));
        assertThat(tags())
                .as("a replica tells nothing of a slot that is imported")
                .isEqualTo(Map.of("B", "hello = 3"));

        play("redis-cli -h {3.ip} -p {3.port} cluster setslot 866 node {3.id}\nwait 3");
        assertThat(tags()).isEqualTo(Map.of("B", "hello = 3", "B2", "hello = 3"));

        play("redis-cli -h {3.ip} -p {3.port} flushall");
        assertThat(watch(2)).noneMatch(sentence -> sentence.contains("lost"));
        assertThat(tags()).isEmpty();
    }

    @Test
    void aFormerOwnerIsNoLongerAskedForTheKey() {
        play("redis-cli -h {1.ip} -p {1.port} set hello 3\nwait 1");
        play("""
redis-cli -h {3.ip} -p {3.port} cluster setslot 866 importing {1.id}
redis-cli -h {1.ip} -p {1.port} migrate {3.ip} {3.port} hello 0 5000
redis-cli -h {3.ip} -p {3.port} cluster setslot 866 node {3.id}
wait 3
""");
        assertThat(tags()).containsEntry("B", "hello = 3");
        String before = errorsOfFirstNode();

        watch(5);

        assertThat(errorsOfFirstNode()).isEqualTo(before);
    }

    private String errorsOfFirstNode() {
        var reply = lab.gateway()
                .send(lab.nodes().getFirst().address(), NodeCommand.of("INFO", "errorstats"))
                .toCompletableFuture();
        lab.runFor(SECOND);
        return reply.resultNow().text().orElseThrow();
    }

    @Test
    void aCommandWithoutAnAnswerIsNotCalledAcknowledged() {
        NodeCommand write = NodeCommand.of("SET", "hello", "4");
        lab.follower().orElseThrow().note(lab.nodes().getFirst().address(), write, new CompletableFuture<>());

        assertThat(watch(4))
                .noneMatch(sentence -> sentence.contains("acknowledged"))
                .endsWith("A has not answered SET hello 4 yet.");
    }

    @Test
    void theScenarioRepeatsThePathOfTheKey() {
        lab.runFor(1);
        KeyClient.send(lab, "SET hello 3");
        List<String> first = watch(6);

        lab = form(ScenarioText.read(ScenarioText.line(lab.scenario())));
        lab.runFor(1);

        assertThat(watch(6)).isEqualTo(first);
    }

    @Test
    void theClientTakesOnlyCommandsWhoseKeyThePictureCanFollow() {
        assertThat(List.of("set a b", "GET 'a b'", "del a")).allMatch(KeyClient::accepts);
        assertThat(List.of("", "AUTH secret", "SET a b EX 1", "GET 'a", "SET a " + "b".repeat(65)))
                .noneMatch(KeyClient::accepts);
    }
}
