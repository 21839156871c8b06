package org.clusterarium.app.engine.operation.run;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Reason;
import org.jspecify.annotations.Nullable;

/**
 * How far an operation has come: adds up what its runners tell, one after the other. An attempt is the work of one runner. {@link #at} may be called from
 * any thread, all else only by the code that prepares or runs an attempt.
 */
final class RunProgress implements OperationListener {
    private static final double NANOS_PER_MILLI = 1e6;

    private final Supplier<OperationState> state;
    private final OperationListener listener;
    private volatile @Nullable Progress latest;
    /** The progress of earlier attempts, if the last one began by itself. */
    private @Nullable Progress earlier;

    /** What was known when the last attempt began. */
    private @Nullable Progress first;

    private volatile boolean runs;
    private volatile long runningSinceNanos;
    private volatile Past past = new Past(0, 0);

    /** What the attempts before have taken and moved. */
    private record Past(long nanos, long keys) {}

    /**
     * @param state of the operation while no attempt runs
     * @param listener hears of all attempts that follow each other by themselves as of one
     */
    RunProgress(Supplier<OperationState> state, OperationListener listener) {
        this.state = state;
        this.listener = listener;
    }

    /** The next attempt is one that a person has asked for. */
    void startsAnew() {
        earlier = null;
    }

    /** The next attempt goes on with the last one by itself. */
    void goesOn() {
        Progress last = latest;
        earlier = last == null ? null : toTell(last);
    }

    /** An attempt begins. */
    void begins() {
        first = latest;
        runningSinceNanos = System.nanoTime();
        runs = true;
    }

    /** The attempt is over, and the operation has its new state. */
    void ends() {
        Progress last = latest;
        long keys = last == null || last == first ? 0 : last.keys();
        past = new Past(past.nanos() + System.nanoTime() - runningSinceNanos, past.keys() + keys);
        runs = false;
    }

    @Override
    public void progressed(Progress progress) {
        latest = progress;
        listener.progressed(toTell(progress));
    }

    /** Tells what is waited for between two attempts; empty for nothing any more. */
    void awaits(Optional<Reason> awaited) {
        Progress last = latest;
        if (last != null && !last.awaited().equals(awaited)) {
            progressed(last.awaiting(awaited));
        }
    }

    private Progress toTell(Progress progress) {
        Progress before = earlier;
        return before == null ? progress : progress.after(before);
    }

    /**
     * Where the operation stands. Cheap.
     *
     * @param problem why it stopped, or could not go on, if no step tells; empty for nothing
     */
    OperationProgress at(OperationPace pace, Optional<Reason> problem) {
        Progress last = latest;
        boolean isRunning = runs;
        // only now: an attempt that is over has left its state
        OperationState now = state.get();
        long runsForNanos = isRunning ? System.nanoTime() - runningSinceNanos : 0;
        long elapsed = TimeUnit.NANOSECONDS.toMillis(past.nanos() + runsForNanos);
        int all = now.operation().plan().movedSlots().size();
        if (last == null) {
            int known = now.steps(StepStatus.DONE).stream()
                    .flatMap(step -> step.move().stream())
                    .mapToInt(move -> move.slots().size())
                    .sum();
            return new OperationProgress(
                    now,
                    known,
                    all,
                    Map.of(),
                    0,
                    0,
                    elapsed,
                    OptionalLong.empty(),
                    pace,
                    false,
                    Optional.empty(),
                    problem);
        }
        int done = Math.min(all, last.slots() + last.foundSlots());
        long keys = past.keys() + (isRunning ? last.keys() : 0);
        return new OperationProgress(
                isRunning ? last.state() : now,
                done,
                all,
                last.slotsByStep(),
                keys,
                isRunning ? last.travelling() : 0,
                elapsed,
                isRunning ? remaining(last, all - done, runsForNanos) : OptionalLong.empty(),
                pace,
                isRunning && last.waitsForPerson(),
                last.awaited(),
                problem);
    }

    private static OptionalLong remaining(Progress last, int left, long runsForNanos) {
        double moved = last.slots() + last.travelling();
        return moved == 0 || last.waitsForPerson()
                ? OptionalLong.empty()
                : OptionalLong.of(Math.round(runsForNanos / moved * (left - last.travelling()) / NANOS_PER_MILLI));
    }
}
