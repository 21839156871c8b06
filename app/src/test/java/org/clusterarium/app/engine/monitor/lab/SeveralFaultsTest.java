package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.timeline.Mark;
import org.clusterarium.views.timeline.MarkKind;
import org.clusterarium.views.timeline.Phase;
import org.clusterarium.views.topology.ClientLine;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second fault or a repair comes while the first fault still has its effects. */
class SeveralFaultsTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions CLUSTER = new LabOptions(3, 3, 1, 7000, 2_000);

    private VirtualLab lab;

    private void start(LabOptions options, long seed) {
        lab = VirtualLab.form(
                new VirtualLab.Options("test", Scenario.of(options, seed).withWrites(50)));
        lab.runFor(5 * SECOND);
    }

    /** Injects a fault, and runs on for some seconds. Returns the time of the fault. */
    private long inject(Fault fault, int seconds) {
        long micros = lab.nowMicros();
        lab.inject(fault);
        lab.runFor(seconds * SECOND);
        return micros;
    }

    private List<StoryStep> storySince(long micros) {
        return FailoverStory.whole(lab.timeline(), lab.nowMicros()).orElseThrow().steps().stream()
                .filter(step -> step.timeMicros() >= micros)
                .toList();
    }

    private List<Phase> phases() {
        return Phase.of(lab.timeline(), lab.nowMicros());
    }

    @Test
    void aRepairBringsNoNewFailureAndTheClusterIsOkOnlyWhenItServes() {
        start(CLUSTER, 505);
        inject(new Fault.PauseHost("host01"), 8);
        inject(new Fault.KillHost("host02"), 8);
        inject(new Fault.KillHost("host03"), 8);

        List<StoryStep> story = storySince(inject(new Fault.HealAll(), 20));

        assertThat(story)
                .extracting(StoryStep::kind)
                .doesNotContain(StoryKind.FAIL_AGREED, StoryKind.NO_MAJORITY)
                .contains(StoryKind.CLUSTER_UP);
        assertThat(story)
                .filteredOn(step -> step.kind() == StoryKind.CLUSTER_UP)
                .allMatch(step -> lab.timeline()
                        .snapshotAt(step.timeMicros() + SECOND / 2)
                        .health()
                        .coveredSlots()
                        .equals(SlotSet.ALL));
    }

    @Test
    void anOutageKeepsItsStartWhenAnotherHostDies() {
        start(CLUSTER, 505);
        inject(new Fault.PauseHost("host01"), 8);
        long outage = inject(new Fault.KillHost("host02"), 25);
        inject(new Fault.KillHost("host03"), 5);

        assertThat(phases().getFirst().toMicros()).isEqualTo(outage);
    }

    @Test
    void aSecondSplitBrainOutlastsTheEndOfTheFirst() {
        start(LabOptions.SENTINELS, 391);
        inject(new Fault.Partition(List.of("host01")), 15);
        NodeId second = lab.latest().topology().nodes().stream()
                .filter(ClusterNode::isReplica)
                .findFirst()
                .orElseThrow()
                .id();
        String itsHost = lab.nodes().stream()
                .filter(node -> node.id().equals(second))
                .findFirst()
                .orElseThrow()
                .host()
                .name();
        inject(new Fault.Partition(List.of("host01", itsHost)), 40);

        assertThat(lab.latest().topology().masters()).hasSize(2);
        assertThat(phases().getLast().kind()).isEqualTo(Phase.Kind.SPLIT);
    }

    @Test
    void sentinelsThatACutSeparatesPromiseNoFailover() {
        start(LabOptions.SENTINELS, 1);
        inject(new Fault.KillHost("host01"), 1);
        assertThat(hindrances()).containsExactly(FailoverOutlook.Obstacle.NONE);

        inject(new Fault.Partition(List.of("host03")), 1);

        assertThat(hindrances()).containsExactly(FailoverOutlook.Obstacle.NO_QUORUM);
    }

    private List<FailoverOutlook.Obstacle> hindrances() {
        return new HealthJudge()
                .diagnose(lab.latest(), lab, true, Map.of()).findings().stream()
                        .filter(SentinelFinding.MasterDown.class::isInstance)
                        .map(down -> ((SentinelFinding.MasterDown) down).hindrance())
                        .toList();
    }

    @Test
    void notAllAreBackWhileAHostOfAnEarlierStoryIsOff() {
        start(new LabOptions(5, 5, 1, 7000, 2_000), 1);
        inject(new Fault.KillHost("host01"), 10);
        inject(new Fault.KillHost("host03"), 10);
        inject(new Fault.BootHost("host03"), 10);
        assertThat(phases()).extracting(Phase::kind).doesNotContain(Phase.Kind.BACK);

        inject(new Fault.BootHost("host01"), 10);
        assertThat(phases().getLast().kind()).isEqualTo(Phase.Kind.BACK);
    }

    @Test
    void anOldMasterThatReturnsWhileItsSuccessorIsDeadHasNotBeenPromoted() {
        start(LabOptions.SENTINELS, 4576);
        NodeId first = lab.latest().topology().masters().getFirst().id();
        inject(new Fault.KillHost("host01"), 25);
        NodeId successor = lab.latest().topology().masters().stream()
                .map(ClusterNode::id)
                .filter(lab.latest()::answers)
                .findFirst()
                .orElseThrow();
        String itsHost = lab.nodes().stream()
                .filter(node -> node.id().equals(successor))
                .findFirst()
                .orElseThrow()
                .host()
                .name();
        inject(new Fault.KillHost(itsHost), 8);

        List<StoryStep> story = storySince(inject(new Fault.BootHost("host01"), 30));

        assertThat(story)
                .filteredOn(step -> step.kind() == StoryKind.PROMOTED)
                .isNotEmpty()
                .noneMatch(step -> step.actor().equals(Optional.of(first)));
        assertThat(story).extracting(StoryStep::kind).doesNotContain(StoryKind.PROMOTED_EMPTY);
    }

    @Test
    void aSentinelThatReturnsAndLearnsOfAnOldFailoverBeginsNoPromotion() {
        start(LabOptions.SENTINELS, 7);
        inject(new Fault.KillHost("host01"), 20);
        assertThat(phases()).extracting(Phase::kind).contains(Phase.Kind.PROMOTED);
        List<String> hosts = lab.timeline().snapshotAt(lab.nowMicros()).topology().masters().stream()
                .flatMap(master -> lab.nodes().stream()
                        .filter(node -> node.id().equals(master.id()) && node.state() == ProcessState.RUNNING))
                .map(node -> node.host().name())
                .toList();
        inject(new Fault.KillHost(hosts.getFirst()), 15);
        long repair = inject(new Fault.HealAll(), 30);

        assertThat(phases().stream().filter(phase -> phase.fromMicros() >= repair))
                .extracting(Phase::kind)
                .containsExactly(Phase.Kind.SPLIT, Phase.Kind.BACK);
        assertThat(storySince(repair)).extracting(StoryStep::kind).containsOnlyOnce(StoryKind.SPLIT_BRAIN);
    }

    @Test
    void aFailureWithoutAMajorityIsNotSaidToBeNoticed() {
        start(CLUSTER, 505);
        inject(new Fault.KillHost("host02"), 1);
        inject(new Fault.KillHost("host03"), 8);

        assertThat(phases())
                .extracting(Phase::kind)
                .containsExactly(Phase.Kind.HEALTHY, Phase.Kind.EARLIER, Phase.Kind.STUCK);
    }

    @Test
    void aMasterThatBootsSoonAfterItWasReplacedMakesNoSplitBrainWhileItWasOff() {
        start(new LabOptions(3, 3, 1, 7000, 5_000), 3);
        inject(new Fault.KillHost("host01"), 1);
        while (phases().getLast().kind() != Phase.Kind.PROMOTED) {
            lab.runFor(SECOND);
        }
        inject(new Fault.BootHost("host01"), 10);

        assertThat(phases())
                .extracting(Phase::kind)
                .doesNotContain(Phase.Kind.SPLIT)
                .endsWith(Phase.Kind.BACK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"host01", "host02"})
    void withSentinelsAllAreBackWhenTheReplicasHaveTheirLinks(String host) {
        start(LabOptions.SENTINELS, 7);
        // with more keys, the last second that the AOF misses counts as no loss
        lab.runFor(20 * SECOND);
        inject(new Fault.KillHost(host), 2);
        long boot = inject(new Fault.BootHost(host), 10);

        assertThat(storySince(boot))
                .filteredOn(step -> step.kind() == StoryKind.ALL_RETURNED)
                .singleElement()
                .satisfies(step -> {
                    DeploymentSnapshot poll = lab.timeline()
                            .snapshots(step.timeMicros(), lab.nowMicros())
                            .getFirst();
                    assertThat(poll.topology().nodes())
                            .filteredOn(ClusterNode::isReplica)
                            .allMatch(replica -> poll.nodes().get(replica.id()).masterLinkUp());
                });
    }

    @Test
    void aFaultThatStopsNoNodeIsNoFailureThatWaitsToBeNoticed() {
        start(CLUSTER, 505);
        inject(new Fault.SlowLine("host01", 1_000, 2_000, 0), 8);

        assertThat(phases()).extracting(Phase::kind).containsExactly(Phase.Kind.HEALTHY, Phase.Kind.IMPAIRED);
    }

    @Test
    void theEventsOfSentinelsAreMarkedAndWritesToAReplacedMasterAreSaidToBeLost() {
        start(LabOptions.SENTINELS, 18);
        long cut = inject(new Fault.Partition(List.of("host01")), 15);

        assertThat(Mark.of(lab.timeline().events(cut, lab.nowMicros())))
                .extracting(Mark::kind)
                .containsSubsequence(MarkKind.SDOWN, MarkKind.ODOWN, MarkKind.VOTE, MarkKind.PROMOTED);
        Messages texts = Messages.of(ClientLine.class, "Topology", Locale.ENGLISH);
        ClientLine line = ClientLine.of(lab.timeline().snapshotAt(lab.nowMicros()), true, 0, texts)
                .orElseThrow();
        assertThat(line.wordings().getFirst()).startsWith("writes to A · ").endsWith("the latest ones will be lost");
    }

    @Test
    void writesToAReplacedMasterStayDoomedWhenASentinelJoinsThatNeverKnewIt() {
        start(LabOptions.SENTINELS, 18);
        inject(new Fault.Partition(List.of("host01")), 15);
        String name = lab.latest().sentinels().masterNames().getFirst();
        NodeAddress master = lab.latest()
                .sentinels()
                .leading(name)
                .orElseThrow()
                .master()
                .instance()
                .address();
        lab.startSentinel("host02")
                .thenAccept(added -> lab.gateway()
                        .send(added, NodeCommand.of("SENTINEL", "MONITOR", name, master.host(), master.port(), 2)));
        lab.runFor(15_000_000);

        assertThat(lab.latest().sentinels().opinions(name)).hasSize(4);
        Messages texts = Messages.of(ClientLine.class, "Topology", Locale.ENGLISH);
        assertThat(ClientLine.of(lab.latest(), true, 0, texts)
                        .orElseThrow()
                        .wordings()
                        .getFirst())
                .endsWith("the latest ones will be lost");
    }

    @Test
    void aCutThatCostsPlainReplicationNoWriteIsNoOutage() {
        start(LabOptions.of(new NewLab(NewLab.Kind.REPLICATION, true, 3, 1, 2, 0, 2_000, 5)), 1);
        inject(new Fault.Partition(List.of("host03")), 5);

        assertThat(phases()).extracting(Phase::kind).containsExactly(Phase.Kind.HEALTHY, Phase.Kind.IMPAIRED);
    }
}
