package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.scene.StepPace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While playback rests at a step of a Sentinel failover, its caption tells nothing that the picture does not show yet. */
class ExplainedSentinelsTest {
    private static final long SECOND = 1_000_000;

    private final Narrator narrator = new Narrator(Locale.ENGLISH);

    private static Timeline failover(long seed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", Scenario.of(LabOptions.SENTINELS, seed)));
        lab.runFor(5 * SECOND);
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(30 * SECOND);
        return lab.timeline();
    }

    private Narrator.Line line(Timeline timeline, String words) {
        return narrator.explained(timeline, 0).stream()
                .filter(line -> line.sentence().text().contains(words))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theFirstSuspicionNamesOneSentinel(long seed) {
        Timeline timeline = failover(seed);
        long micros = line(timeline, "SDOWN").timeMicros();

        assertThat(narrator.say(timeline, micros, Optional.of(new StepPace.Step(micros, 0)))
                        .now())
                .matches("S[23]: master A seems down.*");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theRecordedMasterIsDrawnAsAMaster(long seed) {
        Timeline timeline = failover(seed);
        DeploymentSnapshot shown =
                timeline.snapshotAt(line(timeline, "is recorded as").timeMicros());

        assertThat(shown.topology().masters()).anyMatch(master -> shown.answers(master.id()));
    }
}
