package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;

/** Somebody looks at a simulation, now here and now there, and wants another future. */
class StandbyRunTest {
    private static final long SECOND = 1_000_000;
    private static final Scenario QUIET = Scenario.of(new LabOptions(3, 3, 1, 7000, 2_000), 5);
    private static final Scenario.Moment DEATH =
            new Scenario.Moment(8 * SECOND, new Happening.Injected(new Fault.KillHost("host02")));

    private final AtomicReference<Scenario> scenario = new AtomicReference<>(QUIET);

    @Test
    void theStandbyRunFollowsTheMomentShownWithAllItsEvents() {
        try (StandbyRun standby = new StandbyRun(() -> CompletableFuture.completedFuture(scenario.get()))) {
            assertThat(awaitedAt(standby, QUIET, 7 * SECOND)).isEqualTo(7 * SECOND);

            scenario.set(QUIET.with(List.of(DEATH)));
            assertThat(awaitedAt(standby, scenario.get(), 12 * SECOND)).isEqualTo(12 * SECOND);
        }
    }

    @Test
    void goingBackInTimeStartsARunFromThatMoment() {
        try (StandbyRun standby = new StandbyRun(() -> CompletableFuture.completedFuture(scenario.get()))) {
            await(standby, 12 * SECOND);
            assertThat(standby.take(QUIET, 9 * SECOND)).as("it is too old").isEmpty();
            assertThat(awaitedAt(standby, QUIET, 9 * SECOND)).isEqualTo(9 * SECOND);
        }
    }

    @Test
    void aRunWaitsAtTheLastFaultForUsersWhoGoBack() {
        Scenario failover = QUIET.with(List.of(DEATH));
        try (StandbyRuns standby = new StandbyRuns(() -> CompletableFuture.completedFuture(failover))) {
            Await.until("both are there", () -> {
                standby.stayAt(14 * SECOND, OptionalLong.of(8 * SECOND));
                return standby.isAt(14 * SECOND) && standby.isAt(8 * SECOND);
            });
            standby.stayAt(10 * SECOND, OptionalLong.of(8 * SECOND));

            assertThat(standby.take(failover, 10 * SECOND).map(VirtualRun::elapsedMicros))
                    .hasValue(8 * SECOND);
            assertThat(standby.take(failover, 14 * SECOND).map(VirtualRun::elapsedMicros))
                    .hasValue(14 * SECOND);
        }
    }

    /** The window asks with every frame. */
    @Test
    void aFailedRunIsNotRepeated() {
        AtomicInteger asked = new AtomicInteger();
        try (StandbyRun standby = new StandbyRun(() -> {
            asked.incrementAndGet();
            return CompletableFuture.failedFuture(new IllegalStateException("no room"));
        })) {
            standby.stayAt(7 * SECOND);
            standby.stayAt(8 * SECOND);
            assertThat(asked).hasValue(1);
        }
    }

    /** Asks for it again and again, as the window does with every frame. */
    private static void await(StandbyRun standby, long micros) {
        Await.until("the run is on its way", () -> {
            standby.stayAt(micros);
            return standby.reachedMicros() == micros;
        });
    }

    /** Takes the run when it has come there, and says how old it is. */
    private static long awaitedAt(StandbyRun standby, Scenario future, long micros) {
        await(standby, micros);
        Optional<VirtualRun> taken = standby.take(future, micros);
        assertThat(standby.take(future, micros)).as("it was given away").isEmpty();
        return taken.orElseThrow().elapsedMicros();
    }
}
