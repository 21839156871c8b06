package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.MomentWriter;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under random faults, the verdict agrees with what the lab's client gets. Each of these seeds once showed a false statement. */
class RandomFaultsTest {
    private static final long POLL_MICROS = 200_000;

    /** A poll sees the cause of a refusal a little later than the client. */
    private static final int MAX_POLLS_BEHIND = 4;

    private final HealthJudge judge = new HealthJudge();
    private final HealthWords words = new HealthWords(Locale.ENGLISH, ZoneOffset.UTC);
    private int pollsBehind;
    private int pollsInOutage;

    @ParameterizedTest
    @ValueSource(ints = {14, 47, 77})
    void inACluster(int seed) {
        play(new LabOptions(3, 3, 1, 7000, 2_000), seed);
    }

    @ParameterizedTest
    @ValueSource(ints = {18, 24, 27, 51})
    void withSentinels(int seed) {
        play(LabOptions.SENTINELS, seed);
    }

    private void play(LabOptions options, int seed) {
        Random random = new Random(seed * 7_919L);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("random", options, seed));
        for (int fault = 0; fault < 7; fault++) {
            lab.inject(anyFault(lab, random));
            for (int polls = 5 + random.nextInt(70); polls > 0; polls--) {
                lab.runFor(POLL_MICROS);
                compare(lab);
            }
        }
        assertThat(pollsInOutage).isPositive();
    }

    private static Fault anyFault(VirtualLab lab, Random random) {
        String host = "host0" + (1 + random.nextInt(3));
        NodeId node = lab.nodes().get(random.nextInt(lab.nodes().size())).id();
        return switch (random.nextInt(10)) {
            case 0, 1 -> new Fault.KillHost(host);
            case 2 -> new Fault.BootHost(host);
            case 3 -> new Fault.PauseHost(host);
            case 4 -> new Fault.Partition(List.of(host));
            case 5 -> new Fault.KillNode(node);
            case 6 -> new Fault.FullDisk(host);
            default -> new Fault.HealAll();
        };
    }

    private void compare(VirtualLab lab) {
        DeploymentSnapshot now = lab.latest();
        HealthVerdict verdict = HealthJudge.verdict(
                judge.diagnose(now, lab, true, Map.of()), now, Optional.empty(), AlarmSuppression.NONE);
        String headline = words.reason(verdict, NodeNames.of(now));
        String sentence = new MomentWriter(Locale.ENGLISH)
                .write(lab.timeline(), lab.nowMicros())
                .whole();
        boolean looksWell =
                verdict.health().state() != HealthState.OUTAGE || sentence.matches("\\w+ is the master\\..*");
        pollsInOutage += lab.hasOutage() ? 1 : 0;
        pollsBehind = lab.hasOutage() && looksWell ? pollsBehind + 1 : 0;

        assertThat(pollsBehind).as(headline + " / " + sentence).isLessThanOrEqualTo(MAX_POLLS_BEHIND);
        assertThat(headline).doesNotContain("and Split", "and Master", "address that it announces");
    }
}
