package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.scenario.RedisCores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VirtualTimeTest {
    private static final long SECOND = 1_000_000;

    private final Simulation simulation = new Simulation(1, Latency.LAN, new RedisCores(2_000));
    private final VirtualTime time = new VirtualTime(simulation, 1);
    private final List<String> log = new ArrayList<>();

    @AfterEach
    void end() {
        time.close();
    }

    @Test
    void tasksThatCanGoOnRunFromTheOldest() {
        CompletableFuture<String> reply = new CompletableFuture<>();
        time.start("first", () -> {
            time.pause(Duration.ofSeconds(1));
            note("first " + time.await(reply));
        });
        time.start("second", () -> note("second " + time.await(reply)));
        time.after(Duration.ofSeconds(2), () -> reply.complete("answered"));

        simulation.runFor(5 * SECOND);

        assertThat(log).containsExactly("2 first answered", "2 second answered");
    }

    @Test
    void aSleepHoldsTheProgramButNotTheWorld() {
        time.start("pauses", () -> {
            time.pause(Duration.ofSeconds(2));
            note("task");
        });
        time.after(Duration.ofSeconds(3), () -> note("timer"));
        simulation.after(SECOND, () -> time.sleep(6 * SECOND));
        simulation.after(4 * SECOND, () -> note("world"));

        simulation.runFor(10 * SECOND);

        assertThat(log).containsExactly("4 world", "7 timer", "7 task");
    }

    @Test
    void anInterruptEndsAPause() {
        Time.Task sleeper = time.start("sleeper", () -> time.pause(Duration.ofHours(1)));
        time.start("closer", () -> {
            sleeper.awaitEnd(Duration.ofSeconds(1));
            note("runs: " + sleeper.isRunning());
            sleeper.interrupt();
            sleeper.awaitEnd(Duration.ofSeconds(1));
            note("runs: " + sleeper.isRunning());
        });

        simulation.runFor(5 * SECOND);

        assertThat(log).containsExactly("1 runs: true", "1 runs: false");
    }

    @Test
    void aFailedTaskFailsTheSimulation() {
        time.start("broken", () -> {
            throw new IllegalStateException("defect");
        });

        assertThatThrownBy(() -> simulation.runFor(SECOND)).hasRootCauseMessage("defect");
    }

    @Test
    void closingUnwindsTheTasksThatWait() {
        time.start("waits", () -> {
            try {
                time.await(new CompletableFuture<>());
                note("answered");
            } finally {
                note("ended");
            }
        });
        simulation.runFor(SECOND);

        time.close();

        assertThat(log).containsExactly("1 ended");
    }

    private void note(String event) {
        log.add(Duration.ofNanos(time.nanoTime()).toSeconds() + " " + event);
    }
}
