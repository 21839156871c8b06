package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Paces the <i>Explain steps</i> mode: the displayed moment pauses at each story step, long enough to read it. Times are microseconds. Not thread-safe. */
public final class StepPace {
    /** The wall time for reading a sentence and its reason. */
    public static final long PAUSE_MICROS = 5_000_000;

    /** The displayed moment speeds up when it lags more than this, because a lab on real sockets does not pause. */
    private static final long MAX_LAG_MICROS = 1_000_000;

    private static final int CATCH_UP_SPEED = 4;

    /** @param index the index among the steps of the same microsecond, from 0 */
    public record Step(long timeMicros, int index) {}

    private long shownMicros;
    private Step lastStep;
    private long remainingPauseMicros;

    /** Starts at a time of the deployment's clock. Earlier steps count as already shown. */
    public StepPace(long fromMicros) {
        shownMicros = fromMicros;
        lastStep = new Step(fromMicros - 1, Integer.MAX_VALUE);
    }

    /** The step at which playback is paused now, if any. */
    public Optional<Step> pausedStep() {
        return remainingPauseMicros > 0 ? Optional.of(lastStep) : Optional.empty();
    }

    /** Ends the pause at the current step early. */
    public void endPause() {
        remainingPauseMicros = 0;
    }

    /** The time of the last step shown. Earlier steps are no longer needed. */
    public long lastStepMicros() {
        return lastStep.timeMicros();
    }

    /**
     * Advances by the elapsed wall time, and returns the moment to show.
     *
     * @param steps supplies the times of the steps from {@link #lastStepMicros} on, in order
     * @param targetMicros the moment that would be shown without pauses
     */
    public long advance(Supplier<List<Long>> steps, long targetMicros, long elapsedWallMicros) {
        remainingPauseMicros = Math.max(0, remainingPauseMicros - elapsedWallMicros);
        if (remainingPauseMicros > 0) {
            return shownMicros;
        }
        Optional<Step> next = next(steps.get());
        boolean hurries = next.isPresent() && targetMicros - shownMicros > MAX_LAG_MICROS;
        shownMicros = hurries ? Math.min(targetMicros, shownMicros + CATCH_UP_SPEED * elapsedWallMicros) : targetMicros;
        if (next.isPresent() && next.get().timeMicros() <= shownMicros) {
            lastStep = next.get();
            shownMicros = lastStep.timeMicros();
            remainingPauseMicros = PAUSE_MICROS;
        }
        return shownMicros;
    }

    private Optional<Step> next(List<Long> times) {
        long stepsAtSameTime =
                times.stream().filter(time -> time == lastStep.timeMicros()).count();
        if (stepsAtSameTime - 1 > lastStep.index()) {
            return Optional.of(new Step(lastStep.timeMicros(), lastStep.index() + 1));
        }
        return times.stream()
                .filter(time -> time > lastStep.timeMicros())
                .findFirst()
                .map(time -> new Step(time, 0));
    }
}
