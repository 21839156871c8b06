package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.chaos.StorySentence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * For random faults, each sentence about availability agrees with what a client can write at that moment.
 */
@Tag("slow")
class TrueAvailabilityTest {
    private static final int SEEDS = 20;
    private static final long SAMPLE_MICROS = 250_000;
    /** The client waits this long. Random faults delay packets and disks by less. */
    private static final int PATIENT_SAMPLES = 8;

    /** A sentence may be so late: the window asks five times a second, and the answer of a busy node misses one poll. */
    private static final int LATE_SAMPLES = 2;

    private static final long FAULTS_FOR_MICROS = 20_000_000;
    private static final LabOptions LAB = new LabOptions(3, 3, 1, 7000, 2_000);
    /** One for each shard. */
    private static final List<String> KEYS = List.of("hello", "name", "foo");

    /** What sentences claim about the number of shards that take a write. */
    private static final Map<String, IntPredicate> CLAIMS = Map.of(
            "All slots are served", shards -> shards == KEYS.size(),
            "All 16,384 slots answer again", shards -> shards == KEYS.size(),
            "All 16,384 slots stop answering", shards -> shards == 0,
            "16,384 slots are not served", shards -> shards == 0,
            "5,461 slots are not served", shards -> shards < KEYS.size(),
            "no node serves", shards -> shards < KEYS.size(),
            "but refuses writes", shards -> shards < KEYS.size());

    private record Sample(long micros, String said, Set<String> written) {}

    @Test
    void sentencesAboutAvailabilityMatchTheWritesOfAClient() {
        Set<String> tried = new HashSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            List<Sample> samples = run(seed);
            for (int i = 0; i + PATIENT_SAMPLES < samples.size(); i++) {
                List<Sample> run = samples.subList(i, i + LATE_SAMPLES + 1);
                for (String claim : CLAIMS.keySet()) {
                    if (run.stream().allMatch(sample -> sample.said().contains(claim))) {
                        tried.add(claim);
                        assertThat(run.stream()
                                        .mapToInt(sample -> sample.written().size())
                                        .anyMatch(CLAIMS.get(claim)))
                                .as("seed %d: %s", seed, run)
                                .isTrue();
                    }
                }
            }
        }
        assertThat(tried)
                .contains("All slots are served", "All 16,384 slots answer again", "All 16,384 slots stop answering");
    }

    private static List<Sample> run(long seed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", withFaults(seed)));
        Narrator narrator = new Narrator(Locale.ENGLISH);
        List<Sample> samples = new ArrayList<>();
        for (long end = lab.nowMicros() + FAULTS_FOR_MICROS + 10_000_000;
                lab.nowMicros() < end;
                lab.runFor(SAMPLE_MICROS)) {
            String story = narrator.lines(lab.timeline(), 0).stream()
                    .map(Narrator.Line::sentence)
                    .reduce((earlier, later) -> later)
                    .map(StorySentence::text)
                    .orElse("");
            String large = narrator.say(lab.timeline(), lab.nowMicros(), Optional.empty())
                    .whole();
            samples.add(new Sample(lab.nowMicros(), large + " | " + story, write(lab)));
        }
        return samples;
    }

    /** Offers each key to every node. The set grows as they acknowledge. */
    private static Set<String> write(VirtualLab lab) {
        Set<String> written = new HashSet<>();
        long deadline = lab.nowMicros() + PATIENT_SAMPLES * SAMPLE_MICROS;
        for (LabNode node : lab.nodes().stream()
                .filter(one -> one.state() == ProcessState.RUNNING)
                .toList()) {
            for (String key : KEYS) {
                lab.gateway()
                        .send(node.address(), NodeCommand.of("SET", key, "1"))
                        .thenAccept(reply -> {
                            if (reply.isOk() && lab.nowMicros() <= deadline) {
                                written.add(key);
                            }
                        });
            }
        }
        return written;
    }

    private static Scenario withFaults(long seed) {
        Scenario quiet = Scenario.of(LAB, seed).withWrites(50);
        VirtualLab formed = VirtualLab.form(new VirtualLab.Options("formed", quiet));
        ChaosPlan plan = ChaosPlan.draw(
                new NodeRandom(seed),
                new ChaosPlan.Targets(
                        List.of("host01", "host02", "host03"),
                        formed.nodes().stream().map(LabNode::id).toList(),
                        1),
                FAULTS_FOR_MICROS,
                TimeUnit.MILLISECONDS.toMicros(LAB.nodeTimeoutMillis()));
        long start = formed.nowMicros() - VirtualClock.START_MICROS + 1;
        return quiet.with(plan.steps().stream()
                .flatMap(step -> step.faults().stream()
                        .map(fault -> new Scenario.Moment(start + step.atMicros(), new Happening.Injected(fault))))
                .toList());
    }
}
