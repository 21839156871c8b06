package org.clusterarium.app.engine.monitor.lab;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.virtual.VirtualLab;

/** Advances the time of a simulated lab at the speed that the user chooses. It works in short slices, so that other tasks can run in between. */
final class SimulationPace implements SimulationClock {
    /** Maximum real time of one slice. No caller waits longer, unless a single event takes longer. */
    private static final long SLICE_NANOS = 20_000_000;
    /** Virtual time that is simulated between two checks of the real clock. */
    private static final long CHUNK_MICROS = 5_000;
    /** A search for the next event gives up after ten virtual minutes. */
    private static final long SEARCH_MICROS = 600_000_000;

    private final AtomicReference<Goal> goal = new AtomicReference<>(new Goal(1, Long.MAX_VALUE, lab -> false));
    /** Virtual time that is due at the chosen speed, but not simulated yet. */
    private double owedMicros;

    /**
     * How fast to run, and when to pause.
     *
     * @param untilMicros pauses when the lab's clock reaches this time; if negative, a duration that {@link SimulationPace#advance} turns into a time
     * @param isReached pauses when this is true; checked after each event
     */
    private record Goal(double speed, long untilMicros, Predicate<VirtualLab> isReached) {}

    private static final Goal PAUSED = new Goal(0, Long.MAX_VALUE, lab -> false);

    @Override
    public double speed() {
        return Objects.requireNonNull(goal.get()).speed();
    }

    @Override
    public void run(double speed) {
        goal.set(speed > 0 ? new Goal(speed, Long.MAX_VALUE, lab -> false) : PAUSED);
    }

    @Override
    public void step() {
        searchFor(new Change(lab -> lab.timeline().activityCount()).or(new Change(SimulationPace::stepsWithoutBus)));
    }

    /** Counts tenths of a second in a lab without a cluster bus. Its timeline has no messages at which a step could end. */
    private static long stepsWithoutBus(VirtualLab lab) {
        boolean hasBus = lab.timeline().snapshotAt(lab.nowMicros()).topology().has(Capability.BUS);
        return hasBus ? 0 : lab.nowMicros() / STEP_MICROS;
    }

    @Override
    public void runToNextEvent() {
        searchFor(new Change(lab -> lab.timeline().eventCount()));
    }

    /** Becomes true when a counter differs from its value at the first test. */
    private static final class Change implements Predicate<VirtualLab> {
        private final java.util.function.ToLongFunction<VirtualLab> count;
        private long first = -1;

        Change(java.util.function.ToLongFunction<VirtualLab> count) {
            this.count = count;
        }

        @Override
        public boolean test(VirtualLab lab) {
            long now = count.applyAsLong(lab);
            if (first < 0) {
                first = now;
            }
            return now != first;
        }
    }

    private void searchFor(Predicate<VirtualLab> what) {
        // a negative limit is relative: it counts from the simulated time at which the search begins
        goal.set(new Goal(AS_FAST_AS_POSSIBLE, -SEARCH_MICROS, what));
    }

    @Override
    public void runTo(long micros) {
        goal.set(new Goal(AS_FAST_AS_POSSIBLE, micros, lab -> false));
    }

    /**
     * Advances the simulation by the time that is due.
     *
     * @param elapsedNanos real time since the last call
     */
    void advance(VirtualLab lab, long elapsedNanos) {
        Goal now = Objects.requireNonNull(goal.get());
        if (now.untilMicros() < 0) {
            Goal relative = now;
            now = new Goal(now.speed(), lab.nowMicros() - now.untilMicros(), now.isReached());
            goal.compareAndSet(relative, now);
        }
        owedMicros = now.speed() == AS_FAST_AS_POSSIBLE
                ? Double.MAX_VALUE
                : owedMicros + now.speed() * TimeUnit.NANOSECONDS.toMicros(elapsedNanos);
        long sliceEnd = System.nanoTime() + SLICE_NANOS;
        while (owedMicros >= 1 && goal.get() == now) {
            long left = now.untilMicros() - lab.nowMicros();
            long step = (long) Math.min(Math.min(owedMicros, CHUNK_MICROS), Math.max(0, left));
            owedMicros -= step;
            if (left <= 0 || lab.tryRunUntil(now.isReached(), step)) {
                owedMicros = 0;
                goal.compareAndSet(now, PAUSED);
                return;
            }
            if (System.nanoTime() >= sliceEnd) {
                // if this computer is too slow, drop the remaining time instead of catching up later
                owedMicros = 0;
            }
        }
    }
}
