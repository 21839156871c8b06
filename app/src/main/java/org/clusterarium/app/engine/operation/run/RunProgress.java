package org.clusterarium.app.engine.operation.run;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the progress of an operation over its attempts. An attempt is the work of one runner. {@link #at} and {@link #paceChanged} may be called from any thread,
 * the other methods only by the code that prepares or runs an attempt.
 */
final class RunProgress implements OperationListener {
    private static final double NANOS_PER_MILLI = 1e6;

    /** After this time without a moved key or slot, an estimate of the rest would be a guess. */
    private static final long STALL_NANOS = 5_000_000_000L;

    /** Slots arrive in batches, so a new pace shows only after this time. */
    private static final long NEW_PACE_NANOS = 1_000_000_000L;
    /** At first, many slots are open and few have arrived. An early estimate needs this share of the rest. */
    private static final double MIN_SAMPLE_SHARE = 0.1;
    /** A smaller share is enough after this time, when a slow start no longer dominates. */
    private static final long MIN_SAMPLE_NANOS = 30_000_000_000L;

    private final Supplier<OperationState> state;
    private final OperationListener listener;
    private final LongSupplier clock;
    private volatile @Nullable Progress latest;
    /** The progress of earlier attempts, if the current one started automatically. */
    private @Nullable Progress earlier;

    /** The latest progress at the time when the current attempt started. */
    private volatile @Nullable Progress atAttemptStart;

    private volatile boolean isAttemptRunning;
    private volatile boolean byServers;

    /** Whether {@link #byServers} held in any attempt. A dead source of the plan has no known method any more. */
    private volatile boolean wasByServers;

    private volatile boolean spansFailover;

    /** Whether {@link #at} has reported a stall that has not ended yet. */
    private volatile boolean hasStalled;

    private volatile long runningSinceNanos;
    private volatile long lastMoveNanos;
    private volatile long lastSlotNanos;
    private volatile Past past = new Past(0, 0);
    private volatile Baseline baseline = new Baseline(0, 0);

    /** Since when slots move at the present pace, and how many the attempt had moved by then. */
    private record Baseline(long nanos, double slots) {}

    /** Time spent and keys moved by the finished attempts. */
    private record Past(long nanos, long keys) {}

    /**
     * @param state supplies the operation's state while no attempt runs
     * @param listener sees attempts that follow each other automatically as a single one
     * @param clock monotonic, in nanoseconds
     */
    RunProgress(Supplier<OperationState> state, OperationListener listener, LongSupplier clock) {
        this.clock = clock;
        this.state = state;
        this.listener = listener;
    }

    /** The user requested the next attempt, so the listener's counts start from zero. */
    void resetCarryOver() {
        earlier = null;
    }

    /** The next attempt continues the last one automatically, so the listener's counts carry over. */
    void carryOver() {
        Progress last = latest;
        earlier = last == null ? null : withEarlier(last);
        spansFailover = true;
    }

    /** An attempt begins. */
    void attemptStarted() {
        atAttemptStart = latest;
        runningSinceNanos = clock.getAsLong();
        lastMoveNanos = runningSinceNanos;
        lastSlotNanos = runningSinceNanos;
        baseline = new Baseline(runningSinceNanos, 0);
        hasStalled = false;
        isAttemptRunning = true;
    }

    /** The speed so far says nothing about the rest any more. */
    void paceChanged() {
        Progress last = latest;
        baseline = new Baseline(
                clock.getAsLong(), last == null || last == atAttemptStart ? 0 : last.slots() + last.travelling());
    }

    /** The attempt is over, and the operation has its new state. */
    void attemptEnded() {
        Progress last = latest;
        long keys = last == null || last == atAttemptStart ? 0 : last.keys();
        past = new Past(past.nanos() + clock.getAsLong() - runningSinceNanos, past.keys() + keys);
        isAttemptRunning = false;
    }

    @Override
    public void progressed(Progress progress) {
        Progress last = latest;
        if (last != null && endsStall(last, progress)) {
            // the time of a stall, such as a paused simulation, says nothing about the rest
            baseline = new Baseline(clock.getAsLong(), progress.slots() + progress.travelling());
            hasStalled = false;
        }
        if (last == null || last.slots() != progress.slots() || last.travelling() != progress.travelling()) {
            lastSlotNanos = clock.getAsLong();
            lastMoveNanos = lastSlotNanos;
        } else if (last.keys() != progress.keys() || progress.slots() == 0 && !isMoving(last)) {
            lastMoveNanos = clock.getAsLong();
        }
        if (progress.slots() + progress.travelling() == 0 && progress.keys() == 0) {
            // the steps before the first move do not count for its speed
            baseline = new Baseline(clock.getAsLong(), 0);
        }
        latest = progress;
        listener.progressed(withEarlier(progress));
    }

    /** Servers that move slots themselves report nothing between their waves, which is no stall. */
    private boolean endsStall(Progress last, Progress next) {
        return hasStalled && !byServers && next.keys() > last.keys();
    }

    /** Reports what the operation waits for between two attempts; empty when the wait is over. */
    void awaits(Optional<Reason> awaited) {
        Progress last = latest;
        if (last != null && !last.awaited().equals(awaited)) {
            progressed(last.awaiting(awaited));
        }
    }

    private static boolean isMoving(Progress progress) {
        return progress.state().steps(StepStatus.BEGUN).stream()
                .anyMatch(step -> step.move().isPresent());
    }

    private Progress withEarlier(Progress progress) {
        Progress before = earlier;
        return before == null ? progress : progress.after(before);
    }

    /** Notes who moves the slots. A later attempt may use another method. */
    void movesWith(Function<SlotMove, MoveDriver> drivers) {
        byServers = state.get().operation().plan().moves().stream()
                .allMatch(move -> drivers.apply(move).isAtomic());
        if (byServers) {
            wasByServers = true;
        }
    }

    /**
     * The current progress. Cheap to call.
     *
     * @param problem why the operation stopped or could not resume, if no step reports it; otherwise empty
     */
    OperationProgress at(OperationPace pace, Optional<Reason> problem) {
        Progress last = latest;
        boolean isRunning = isAttemptRunning;
        // read after the running flag: a finished attempt has already stored its final state
        OperationState now = state.get();
        long runsForNanos = isRunning ? clock.getAsLong() - runningSinceNanos : 0;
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
                    byServers,
                    false,
                    Optional.empty(),
                    problem);
        }
        int done = Math.min(all, last.slots() + last.foundSlots());
        // servers that move slots themselves report no keys if they fail
        boolean isMiscounted = wasByServers && (spansFailover || now.result().mayMiscountKeys());
        long keys = isMiscounted ? 0 : past.keys() + (isRunning ? last.keys() : 0);
        boolean isStalled = isRunning
                && (done > 0 || isMoving(last))
                && done < all
                && !last.waitsForPerson()
                && clock.getAsLong() - lastMoveNanos > STALL_NANOS;
        if (isStalled) {
            hasStalled = true;
        }
        return new OperationProgress(
                isRunning ? last.state() : now,
                done,
                all,
                last.slotsByStep(),
                keys,
                isRunning ? last.travelling() : 0,
                elapsed,
                isRunning && !isStalled ? remaining(last, all - done) : OptionalLong.empty(),
                pace,
                byServers,
                isRunning && last.waitsForPerson(),
                last.awaited()
                        .or(() -> Optional.of(Reason.of(StepObstacle.NOTHING_MOVES))
                                .filter(any -> isStalled)),
                problem);
    }

    /**
     * Estimates by the slots since the baseline. Slots arrive in waves, so the time since the last wave counts as work on the rest. Empty if the open slots have
     * already taken longer than all slots before them, or than the estimate: they hold far more keys.
     */
    private OptionalLong remaining(Progress last, int left) {
        Baseline since = baseline;
        long lastWaveNanos = lastSlotNanos;
        long runsForNanos = lastWaveNanos - since.nanos();
        double moved = last.slots() + last.travelling() - since.slots();
        boolean isPaceNew = since.slots() > 0 && runsForNanos < NEW_PACE_NANOS;
        boolean isStarting = moved < left * MIN_SAMPLE_SHARE && runsForNanos < MIN_SAMPLE_NANOS;
        if (moved <= 0 || isPaceNew || isStarting || last.waitsForPerson()) {
            return OptionalLong.empty();
        }
        long openForNanos = clock.getAsLong() - lastWaveNanos;
        double nanos = runsForNanos / moved * (left - last.travelling()) - openForNanos;
        return nanos < 0 || openForNanos > runsForNanos
                ? OptionalLong.empty()
                : OptionalLong.of(Math.round(nanos / NANOS_PER_MILLI));
    }
}
