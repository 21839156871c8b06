package org.clusterarium.app.engine.monitor.lab;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;

/**
 * Keeps two background copies of a simulation, so that the user can quickly continue from an earlier moment (a branch). A run cannot go back in time.
 * One copy follows the moment that is shown. The other waits at the last fault, because users mostly go back into the last failover. Thread-safe.
 */
final class StandbyRuns implements AutoCloseable {
    private final StandbyRun follower;
    private final StandbyRun atFault;

    /** @param scenario supplies everything that has happened in the simulation so far */
    StandbyRuns(Supplier<CompletionStage<Scenario>> scenario) {
        follower = new StandbyRun(scenario);
        atFault = new StandbyRun(scenario);
    }

    /**
     * Moves the runs in the background. Returns at once. Times are microseconds since the start of the simulation.
     *
     * @param shownMicros not later than its current time
     * @param faultMicros of the last fault until then; empty if that is too long ago to branch from
     */
    void stayAt(long shownMicros, OptionalLong faultMicros) {
        faultMicros.ifPresent(atFault::stayAt);
        // leave a follower that is too far ahead while a run waits at the fault: restarting it would only take CPU time
        // from that run
        if (faultMicros.isEmpty() || follower.reachedMicros() <= shownMicros) {
            follower.stayAt(shownMicros);
        }
    }

    /**
     * Hands over the most advanced run that can continue as the given branch.
     *
     * @param atMicros the branch point, since the start of the simulation
     */
    Optional<VirtualRun> take(Scenario future, long atMicros) {
        boolean isFollowerAhead = follower.reachedMicros() >= atFault.reachedMicros();
        StandbyRun first = isFollowerAhead ? follower : atFault;
        StandbyRun second = isFollowerAhead ? atFault : follower;
        return first.take(future, atMicros).or(() -> second.take(future, atMicros));
    }

    /**
     * Returns a run of the branch shortly before its branch point. Without a standby run, the whole past is simulated again on the caller's thread.
     *
     * @param restMicros how much virtual time may remain until the branch point
     * @param progress receives the progress in percent; an exception from it aborts the attempt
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
