package org.clusterarium.app.engine.monitor.lab;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A second run of a simulation, without observers. It stays at the moment that is shown, so that a branch can start there at once instead of simulating the whole
 * past again. Thread-safe.
 */
final class StandbyRun implements AutoCloseable {
    /** Virtual time simulated per step. A caller that wants the run waits for one such step at most. */
    static final long STEP_MICROS = 100_000;
    /** Maximum lag behind the requested moment. A cluster of a hundred nodes catches up with it in some hundredths of a second. */
    private static final long BEHIND_MICROS = 500_000;

    private static final long NO_RUN = Long.MIN_VALUE / 2;

    private final Supplier<CompletionStage<Scenario>> scenario;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(Thread.ofPlatform()
            .daemon()
            .name("standby-run")
            .priority(Thread.MIN_PRIORITY)
            .factory());
    private final AtomicBoolean isCatchingUp = new AtomicBoolean();
    private volatile long reachedMicros = NO_RUN;
    private volatile boolean closed;
    private @Nullable VirtualRun run;

    /** @param scenario supplies everything that has happened in the simulation so far */
    StandbyRun(Supplier<CompletionStage<Scenario>> scenario) {
        this.scenario = scenario;
    }

    /**
     * Moves the run to a moment in the background. Returns at once.
     *
     * @param elapsedMicros since the start of the simulation, not later than its current time
     */
    void stayAt(long elapsedMicros) {
        boolean isElsewhere = reachedMicros > elapsedMicros || reachedMicros < elapsedMicros - BEHIND_MICROS;
        if (isElsewhere && !closed && isCatchingUp.compareAndSet(false, true)) {
            // if the simulation has ended, this never completes, which does no harm
            scenario.get()
                    .thenAcceptAsync(past -> catchUp(past, elapsedMicros), thread)
                    .whenComplete((done, failure) -> {
                        isCatchingUp.set(false);
                        if (failure != null) {
                            giveUp(failure);
                        }
                    });
        }
    }

    private void catchUp(Scenario past, long until) {
        ensureRun(past, until);
        boolean isOnTheWay = true;
        while (isOnTheWay && !closed) {
            isOnTheWay = step(until);
        }
    }

    /** Stops keeping a standby run after a failure. If memory is short, a retry with the next frame would fail too; branches then take longer to start. */
    private synchronized void giveUp(Throwable failure) {
        LoggerFactory.getLogger(StandbyRun.class).debug("No run is kept ready", failure);
        close();
        run = null;
    }

    private synchronized void ensureRun(Scenario past, long until) {
        VirtualRun current = run;
        if (current == null || current.elapsedMicros() > until || !current.continueAs(past)) {
            run = null;
            current = VirtualRun.of(past);
            current.form();
            run = current;
            reachedMicros = current.elapsedMicros();
        }
    }

    private synchronized boolean step(long until) {
        VirtualRun current = run;
        if (current == null || current.elapsedMicros() >= until) {
            return false;
        }
        current.runFor(Math.min(STEP_MICROS, until - current.elapsedMicros()));
        reachedMicros = current.elapsedMicros();
        return true;
    }

    /** Returns the elapsed time of the run; far below 0 while there is none. */
    long reachedMicros() {
        return reachedMicros;
    }

    /**
     * Hands over the run if it can continue as the given branch.
     *
     * @param atMicros the branch point, since the start of the simulation
     */
    synchronized Optional<VirtualRun> take(Scenario future, long atMicros) {
        VirtualRun current = run;
        if (current == null || current.elapsedMicros() > atMicros || !current.continueAs(future)) {
            return Optional.empty();
        }
        run = null;
        reachedMicros = NO_RUN;
        return Optional.of(current);
    }

    @Override
    public void close() {
        closed = true;
        thread.shutdown();
    }
}
