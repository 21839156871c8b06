package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

/** Story and headline tell of simulated masters that answer, but refuse writes. */
class RefusalStoryTest {
    private static final long SECOND = 1_000_000;

    private final VirtualLab lab =
            VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), 5));

    @Test
    void theHeadlineCountsTheMastersAndTheirSlots() {
        set("A", "maxmemory", "1");
        assertThat(headline()).isEqualTo("Master A refuses writes: memory is full (5,461 of 16,384 slots)");

        set("B", "maxmemory", "1");
        set("C", "maxmemory", "1");
        assertThat(headline()).isEqualTo("3 masters refuse writes: memory is full (all slots)");
    }

    @Test
    void aLabWhoseClientHasLostItsRightsIsNotHealthy() {
        send("A", NodeCommand.of("ACL", "SETUSER", "default", "-@write"));

        assertThat(headline()).startsWith("Master A accepts no writes: the ACL refuses them");
    }

    @Test
    void oneReplicaIsTooFewWhereTwoAreWanted() {
        set("A", "min-replicas-to-write", "1");
        assertThat(story()).isEmpty();

        set("A", "min-replicas-to-write", "2");
        set("A", "min-replicas-to-write", "0");
        assertThat(story()).containsExactly("No writes on A: too few replicas", "A accepts writes again");
    }

    @Test
    void notAllIsBackWhileAMasterRefusesWrites() {
        set("A", "maxmemory", "1");
        lab.inject(new Fault.KillNode(node("B2").id()));
        lab.runFor(SECOND);
        lab.inject(new Fault.HealAll());
        lab.runFor(10 * SECOND);
        assertThat(story()).contains("No writes on A: memory is full").noneMatch(line -> line.startsWith("All nodes"));

        set("A", "maxmemory", "0");
        assertThat(story()).endsWith("A accepts writes again", "All nodes are back and in sync");
    }

    @Test
    void aSlotThatLosesItsOwnerBeginsAStory() {
        send("A", NodeCommand.of("CLUSTER", "DELSLOTS", "0"));

        assertThat(story()).anyMatch(line -> line.endsWith("stop answering"));
    }

    @Test
    void aTroubleAfterAllWasWellHasAStoryOfItsOwn() {
        set("A", "min-replicas-to-write", "2");
        set("A", "min-replicas-to-write", "0");
        lab.runFor(10 * SECOND);
        set("B", "min-replicas-to-write", "2");

        assertThat(story()).containsExactly("No writes on B: too few replicas");
    }

    @Test
    void aTroubleLongAfterARepairedFaultHasAStoryOfItsOwn() {
        lab.inject(new Fault.KillHost("host02"));
        lab.runFor(8 * SECOND);
        lab.inject(new Fault.HealAll());
        lab.runFor(70 * SECOND);
        assertThat(story()).contains("host02 killed");

        set("A", "min-replicas-to-write", "2");

        assertThat(story()).containsExactly("No writes on A: too few replicas");
    }

    private ClusterNode node(String name) {
        NodeNames names = NodeNames.of(lab.latest());
        return lab.latest().topology().nodes().stream()
                .filter(node -> names.of(node.id()).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void set(String name, String option, String value) {
        send(name, NodeCommand.of("CONFIG", "SET", option, value));
    }

    private void send(String name, NodeCommand command) {
        CompletableFuture<NodeReply> reply =
                lab.gateway().send(node(name).address(), command).toCompletableFuture();
        lab.runFor(5 * SECOND);
        assertThat(reply).isCompletedWithValueMatching(NodeReply::isOk);
    }

    private List<String> story() {
        return new StoryFormatter(Locale.ENGLISH)
                .sentences(FailoverStory.latest(lab.timeline(), lab.nowMicros()), lab.latest()).stream()
                        .map(StorySentence::text)
                        .toList();
    }

    private String headline() {
        Diagnosis made = new HealthJudge().diagnose(lab.latest(), lab, true, Map.of());
        HealthVerdict standing = HealthJudge.verdict(made, lab.latest(), Optional.empty(), AlarmSuppression.NONE);
        return new HealthWords(Locale.ENGLISH, ZoneOffset.UTC).reason(standing, NodeNames.of(lab.latest()));
    }
}
