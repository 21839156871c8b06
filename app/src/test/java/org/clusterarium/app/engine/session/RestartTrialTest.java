package org.clusterarium.app.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What a rolling restart costs, with the plan and the runner that work on real servers. */
@Tag("slow")
class RestartTrialTest {
    private static final long SECOND = 1_000_000;
    private static final Scenario CLUSTER =
            Scenario.of(new LabOptions(3, 3, 1, 7_000, 5_000), 1).withWrites(150);

    @Test
    void mastersHandOverBeforeTheyAreRestartedSoThatNothingIsLost() {
        ForecastRun run = RestartTrial.play(CLUSTER, Optional.empty());
        assertThat(run.isRecovered()).isTrue();
        assertThat(run.lostWrites()).hasValue(0);
        assertThat(run.longestMicros())
                .as("far less than the death of a master, which takes longer than the node timeout")
                .isLessThan(2 * SECOND);
        assertThat(RestartTrial.play(CLUSTER, Optional.empty()))
                .as("equal seeds give equal runs")
                .isEqualTo(run);
    }

    @Test
    void theSameRunCanBeWatched() {
        Scenario story = RestartTrial.scenarioOf(CLUSTER, Optional.empty());
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("again", story));
        long end = story.moments().getLast().atMicros();
        lab.runTo(end + SECOND);
        assertThat(lab.latest().health().ok()).isTrue();
        assertThat(lab.timeline().events(0, Long.MAX_VALUE))
                .filteredOn(TraceEvent.Promoted.class::isInstance)
                .as("each master has handed over once")
                .hasSize(3);
    }

    @Test
    void sentinelsHandOverToo() {
        LabOptions watched = new LabOptions(3, 1, 2, 6_379, 5_000, "redis-7.0", 3);
        ForecastRun run = RestartTrial.play(Scenario.of(watched, 1).withWrites(50), Optional.empty());
        assertThat(run.isRecovered()).isTrue();
        assertThat(run.longestMicros()).isLessThan(5 * SECOND);
    }

    @Test
    void withoutReplicasThereIsNoSuchPlan() {
        assertThatThrownBy(() ->
                        RestartTrial.play(Scenario.of(new LabOptions(3, 3, 0, 7_000, 5_000), 1), Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("127.0.0.1");
    }

    @Test
    void theCommandLineAnswersToo(@TempDir Path folder) throws IOException {
        Commands commands = new Commands(folder);
        assertThat(commands.execute("sim", "forecast", "--rolling-restart", "--runs", "2", "--json"))
                .as(commands.said())
                .isZero();
        JsonNode answer = new ObjectMapper().readTree(commands.out());
        assertThat(answer.path("rollingRestart").booleanValue()).isTrue();
        assertThat(answer.path("notRecovered").intValue()).isZero();
        assertThat(commands.execute("sim", "forecast", "--rolling-restart", "--kill", "host01"))
                .isNotZero();
    }
}
