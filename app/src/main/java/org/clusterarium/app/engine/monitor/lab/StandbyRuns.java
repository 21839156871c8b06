package org.clusterarium.app.engine.monitor.lab;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;

/**
 * The runs from which another future can turn off soon. A run cannot go back in time, and users mostly go back into the last failover. So one run follows
 * the moment that is shown, and another one waits at the last fault. Any thread may call it.
 */
final class StandbyRuns implements AutoCloseable {
    private final StandbyRun follower;
    private final StandbyRun atFault;

    /** @param scenario all that has happened in the simulation until the moment of the call */
    StandbyRuns(Supplier<CompletionStage<Scenario>> scenario) {
        follower = new StandbyRun(scenario);
        atFault = new StandbyRun(scenario);
    }

    /**
     * Follows in the background. Returns at once. Times are microseconds since the beginning of the simulation.
     *
     * @param shownMicros not later than its present
     * @param faultMicros of the last fault until then; empty if that is too long ago to turn off from there
     */
    void stayAt(long shownMicros, OptionalLong faultMicros) {
        faultMicros.ifPresent(atFault::stayAt);
        // to begin again would only take the processor from the other run
        if (faultMicros.isEmpty() || follower.reachedMicros() <= shownMicros) {
            follower.stayAt(shownMicros);
        }
    }

    /**
     * Gives the oldest run away that can become that future.
     *
     * @param atMicros after the beginning of the simulation, where the future turns off
     */
    Optional<VirtualRun> take(Scenario future, long atMicros) {
        boolean isFollowerOlder = follower.reachedMicros() >= atFault.reachedMicros();
        StandbyRun first = isFollowerOlder ? follower : atFault;
        StandbyRun second = isFollowerOlder ? atFault : follower;
        return first.take(future, atMicros).or(() -> second.take(future, atMicros));
    }

    /**
     * A run of that future shortly before the moment where it turns off. Without a run that waits, the whole past is simulated again on the caller's thread.
     *
     * @param restMicros so much of the way may be left
     * @param progress is told how much of the way is done, in percent; what it throws ends the attempt
     */
    VirtualRun bringTo(Scenario future, long atMicros, long restMicros, IntConsumer progress) {
        VirtualRun run = take(future, atMicros).orElseGet(() -> {
            VirtualRun fresh = VirtualRun.of(future);
            fresh.form();
            return fresh;
        });
        long from = run.elapsedMicros();
        long until = atMicros - restMicros;
        while (run.elapsedMicros() < until) {
            progress.accept((int) (100 * (run.elapsedMicros() - from) / (until - from)));
            run.runFor(Math.min(StandbyRun.STEP_MICROS, until - run.elapsedMicros()));
        }
        return run;
    }

    /** Whether a run waits at this moment. */
    boolean isAt(long elapsedMicros) {
        return follower.reachedMicros() == elapsedMicros || atFault.reachedMicros() == elapsedMicros;
    }

    @Override
    public void close() {
        follower.close();
        atFault.close();
    }
}
