package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.timeline.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** For random faults, the timeline agrees with what a client can write, both live and in retrospect. */
@Tag("slow")
class TrueTimelineTest {
    private static final int SEEDS = Integer.getInteger("timeline.seeds", 4);
    private static final long SAMPLE_MICROS = 250_000;
    private static final long FAULTS_FOR_MICROS = 60_000_000;
    private static final long CALM_FOR_MICROS = 40_000_000;

    /** The bar may be 1.5 s late: it leaves out the second in which a client looks for its new master. */
    private static final int LATE_SAMPLES = 6;

    static Stream<Arguments> runs() {
        return LongStream.rangeClosed(1, SEEDS)
                .boxed()
                .flatMap(seed -> Stream.of(
                        Arguments.of(LabOptions.SENTINELS, seed),
                        Arguments.of(new LabOptions(3, 3, 1, 7000, 2_000), seed)));
    }

    /** @param acknowledgements grows as nodes answer */
    private record Sample(long micros, List<Phase> phases, List<LabNode> acknowledgements) {}

    @ParameterizedTest(name = "{index}: seed {1}")
    @MethodSource("runs")
    void theBarIsNeverHealthyWhileNoNodeTakesAWrite(LabOptions options, long seed) {
        VirtualLab lab = VirtualLab.form(
                new VirtualLab.Options("test", Scenario.of(options, seed).withWrites(50)));
        List<Sample> samples = play(lab, options, seed);

        for (int i = LATE_SAMPLES; i < samples.size() - LATE_SAMPLES; i++) {
            if (samples.subList(i - LATE_SAMPLES, i + LATE_SAMPLES).stream()
                    .allMatch(sample -> sample.acknowledgements().isEmpty())) {
                long micros = samples.get(i).micros();
                for (Sample later : samples.subList(i, samples.size())) {
                    assertThat(later.phases())
                            .as("at %d, about %d", later.micros(), micros)
                            .noneMatch(phase -> phase.fromMicros() < micros
                                    && micros <= phase.toMicros()
                                    && phase.kind().looksWell());
                }
            }
        }
        samples.forEach(sample -> assertPromotedAtAPromotion(lab, sample));
        assertThat(samples.getLast().phases().getLast().kind().looksWell())
                .as("at the end: %s", samples.getLast().phases())
                .isTrue();
    }

    @Test
    void aPlannedFailoverAfterAllAreBackIsNoPartOfTheFailure() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), 1));
        lab.runFor(10_000_000);
        List.of("host01", "host02", "host03").forEach(host -> lab.inject(new Fault.KillHost(host)));
        lab.runFor(10_000_000);
        lab.inject(new Fault.HealAll());
        lab.runFor(15_000_000);
        ClusterNode replica = lab.latest().topology().nodes().stream()
                .filter(ClusterNode::isReplica)
                .findFirst()
                .orElseThrow();

        lab.gateway().send(replica.address(), NodeCommand.of("CLUSTER", "FAILOVER"));
        lab.runFor(10_000_000);

        assertThat(FailoverStory.whole(lab.timeline(), lab.nowMicros())
                        .orElseThrow()
                        .steps())
                .extracting(StoryStep::kind)
                .containsSubsequence(StoryKind.ALL_RETURNED, StoryKind.PROMOTED)
                .doesNotContain(StoryKind.RETURNED_AS_REPLICA);
        assertThat(Phase.of(lab.timeline(), lab.nowMicros()).getLast().kind()).isEqualTo(Phase.Kind.BACK);
    }

    private static void assertPromotedAtAPromotion(VirtualLab lab, Sample sample) {
        long late = LATE_SAMPLES * SAMPLE_MICROS;
        sample.phases().stream()
                .filter(phase -> phase.kind() == Phase.Kind.PROMOTED)
                .limit(1)
                .forEach(phase -> assertThat(
                                lab.timeline().events(phase.fromMicros() - late, phase.fromMicros() + late))
                        .as("%s", sample.phases())
                        .anyMatch(TraceEvent.Promoted.class::isInstance));
    }

    private static List<Sample> play(VirtualLab lab, LabOptions options, long seed) {
        List<ChaosPlan.Step> steps = new ArrayList<>(ChaosPlan.draw(
                        new NodeRandom(seed),
                        new ChaosPlan.Targets(
                                List.of("host01", "host02", "host03"),
                                lab.nodes().stream().map(LabNode::id).toList(),
                                1),
                        FAULTS_FOR_MICROS,
                        TimeUnit.MILLISECONDS.toMicros(options.nodeTimeoutMillis()))
                .steps());
        List<Sample> samples = new ArrayList<>();
        for (long since = 0; since < FAULTS_FOR_MICROS + CALM_FOR_MICROS; since += SAMPLE_MICROS) {
            while (!steps.isEmpty() && steps.getFirst().atMicros() <= since) {
                for (Fault fault : steps.removeFirst().faults()) {
                    lab.inject(fault);
                }
            }
            lab.runFor(SAMPLE_MICROS);
            samples.add(new Sample(lab.nowMicros(), Phase.of(lab.timeline(), lab.nowMicros()), write(lab)));
        }
        return samples;
    }

    /** Offers a key to every node. The list gets those that acknowledge it within a second. */
    private static List<LabNode> write(VirtualLab lab) {
        List<LabNode> acknowledgements = new ArrayList<>();
        long deadline = lab.nowMicros() + 4 * SAMPLE_MICROS;
        for (LabNode node : lab.nodes()) {
            if (node.state() == ProcessState.RUNNING) {
                lab.gateway()
                        .send(node.address(), NodeCommand.of("SET", "hello", "1"))
                        .thenAccept(reply -> {
                            if (reply.isOk() && lab.nowMicros() <= deadline) {
                                acknowledgements.add(node);
                            }
                        });
            }
        }
        return acknowledgements;
    }
}
