package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.Condition;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.ScenarioText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A power cut is silent, and a kill is not. */
class PowerCutTest {
    private static final long LIMIT = 120_000_000;

    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options("lab", LabOptions.DEFAULT, 7));

    private VirtualExperiment play(String lines) {
        VirtualExperiment played = VirtualExperiment.play(Experiment.read(lines, 1), lab, LIMIT);
        assertThat(played.problem()).isEmpty();
        assertThat(played.result()).isPresent();
        return played;
    }

    @ParameterizedTest
    @CsvSource({"kill, true", "power off, false"})
    void onlyAKillClosesTheLinkOfTheReplica(String fault, boolean isLinkDown) {
        play(fault + " host02\nwait 2");

        assertThat(Condition.LINK_DOWN.holds(lab.timeline(), 0, lab.nowMicros()))
                .isEqualTo(isLinkDown);
        assertThat(lab.latest().hosts().get(1).state()).isEqualTo(ProcessState.KILLED);
    }

    @Test
    void aReplicaTakesOverAndTheHostComesBack() {
        VirtualExperiment played = play("""
                redis-cli -h {3.ip} -p {3.port} ping
                power off host02
                until promoted
                boot host02
                redis-cli -h {3.ip} -p {3.port} ping
                until healed
                """);

        assertThat(played.run().typed()).extracting(ExperimentRun.Typed::output).containsExactly("PONG", "PONG");
        assertThat(ScenarioText.read(ScenarioText.write(lab.scenario()))).isEqualTo(lab.scenario());
    }
}
