package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.ChaosViewModel;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Viewport;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Picture, timeline and story of a simulated lab tell the same, and all of it. */
class OneStoryTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7000, 2_000);

    private VirtualLab lab;

    private void start(LabOptions options, long seed) {
        lab = VirtualLab.form(
                new VirtualLab.Options("test", Scenario.of(options, seed).withWrites(50)));
        lab.runFor(5 * SECOND);
    }

    private List<Phase.Kind> phases() {
        return Phase.of(lab.timeline(), lab.nowMicros()).stream()
                .map(Phase::kind)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aMasterIsDrawnAsSuspectedWhenTheTimelineSaysSo(long seed) {
        start(CLUSTER, seed);
        NodeId master = lab.nodes().getFirst().id();
        lab.inject(new Fault.KillHost("host01"));
        for (int i = 0; i < 80; i++) {
            lab.runFor(SECOND / 20);
            Phase.Kind phase = phases().getLast();
            if (phase == Phase.Kind.OFF || phase == Phase.Kind.SUSPECTED) {
                Moment moment = Moment.of(lab, lab.nowMicros(), new ShardHistory(lab.timeline()).at(lab.nowMicros()));
                String note = new LiveScene(moment, Focus.NONE, new Viewport(900, 450, Locale.ENGLISH, true, false))
                        .actor(master)
                        .orElseThrow()
                        .note()
                        .toString();
                assertThat(note.contains("suspected"))
                        .as("%s in %s", note, phase)
                        .isEqualTo(phase == Phase.Kind.SUSPECTED);
            }
        }
    }

    private void play(Fault fault, int seconds) {
        lab.inject(fault);
        lab.runFor(seconds * SECOND);
    }

    private ClusterNode replica() {
        return lab.latest().topology().nodes().stream()
                .filter(ClusterNode::isReplica)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theTimelineTurnsRedForAMasterButNotForAReplica() {
        LabOptions plain = LabOptions.of(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 2_000, 5));
        for (LabOptions options : List.of(CLUSTER, LabOptions.SENTINELS, plain)) {
            start(options, 1);
            ClusterNode replica = replica();
            play(options == CLUSTER ? new Fault.KillNode(replica.id()) : new Fault.KillHost("host03"), 8);
            assertThat(Phase.of(lab.timeline(), lab.nowMicros()))
                    .hasSizeGreaterThan(1)
                    .noneMatch(phase -> phase.colour() == Token.DANGER);

            play(new Fault.KillNode(replica.masterId().orElseThrow()), 1);
            assertThat(Phase.of(lab.timeline(), lab.nowMicros()).getLast().colour())
                    .isEqualTo(Token.DANGER);
        }
    }

    private List<String> story() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(lab));
        LabControl control = new LabControl(moment, Runnable::run, (fault, reason) -> {});
        return new ChaosViewModel(moment, control, Locale.ENGLISH)
                .report().get().story().stream().map(StorySentence::text).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatMovesToAnotherMasterIsInTheStory(boolean hadIncident) {
        start(CLUSTER, 1);
        assertThat(story()).isEmpty();
        ClusterNode replica = replica();
        if (hadIncident) {
            play(new Fault.KillNode(replica.id()), 5);
            play(new Fault.HealAll(), 50);
        }
        NodeId home = replica.masterId().orElseThrow();
        NodeId other = lab.latest().topology().masters().stream()
                .map(ClusterNode::id)
                .filter(master -> !master.equals(home))
                .findFirst()
                .orElseThrow();
        for (NodeId master : List.of(other, home)) {
            lab.gateway().send(replica.address(), NodeCommand.of("CLUSTER", "REPLICATE", master.value()));
            lab.runFor(5 * SECOND);
        }

        NodeNames names = NodeNames.of(lab.latest());

        assertThat(story())
                .filteredOn(line -> line.contains("is now a replica"))
                .containsExactly(
                        names.of(replica.id()) + " is now a replica of " + names.of(other),
                        names.of(replica.id()) + " is now a replica of " + names.of(home));
        assertThat(phases().getLast().looksWell()).isTrue();
    }

    @Test
    void writesThatRestartedMastersHaveLostAreExplained() {
        start(CLUSTER, 1);
        lab.runFor(30 * SECOND + SECOND / 2);
        List.of("host01", "host02", "host03").forEach(host -> play(new Fault.KillHost(host), 0));
        lab.runFor(3 * SECOND);
        play(new Fault.BootHost("host02"), 4);
        play(new Fault.HealAll(), 15);
        lab.verifyWrites();
        lab.runFor(3 * SECOND);

        assertThat(lab.latest().probe().lost().orElseThrow()).isPositive();
        assertThat(story())
                .filteredOn(line -> line.contains("not on disk yet"))
                .singleElement()
                .asString()
                .contains("A", "B", "C");
    }

    @Test
    void theDiskIsNotBlamedForWritesThatAReplacedMasterHasLost() {
        start(CLUSTER, 1);
        play(new Fault.Partition(List.of("host01")), 8);
        play(new Fault.KillHost("host01"), 2);
        play(new Fault.HealAll(), 15);
        lab.verifyWrites();
        lab.runFor(3 * SECOND);

        assertThat(lab.latest().probe().lost().orElseThrow()).isPositive();
        assertThat(story()).isNotEmpty().noneMatch(line -> line.contains("disk"));
    }

    @Test
    void aFailureEndsWhenItsKilledServerIsRemoved() {
        start(LabOptions.of(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 2_000, 5)), 1);
        ClusterNode replica = replica();
        play(new Fault.KillNode(replica.id()), 8);

        lab.removeNode(replica.address());
        lab.runFor(3 * SECOND);

        assertThat(phases().getLast()).isEqualTo(Phase.Kind.FORGOTTEN);
    }
}
