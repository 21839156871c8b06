package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Paces the <i>Explain steps</i> mode: the displayed moment pauses at each story step, long enough to read it. Times are microseconds. Not thread-safe. */
public final class StepPace {
    /** The wall time for reading a sentence and its reason. */
    public static final long REST_MICROS = 5_000_000;

    /** The displayed moment speeds up when it lags more than this, because a lab on real sockets does not pause. */
    private static final long MAX_LAG_MICROS = 1_000_000;

    private static final int HURRY = 4;

    /** @param place the index among the steps of the same microsecond, from 0 */
    public record Step(long timeMicros, int place) {}

    private long shownMicros;
    private Step told;
    private long restMicros;

    /** Starts at a time of the deployment's clock. Earlier steps count as already shown. */
    public StepPace(long fromMicros) {
        shownMicros = fromMicros;
        told = new Step(fromMicros - 1, Integer.MAX_VALUE);
    }

    /** The step at which playback is paused now, if any. */
    public Optional<Step> resting() {
        return restMicros > 0 ? Optional.of(told) : Optional.empty();
    }

    /** The time of the last step shown. Earlier steps are no longer needed. */
    public long toldMicros() {
        return told.timeMicros();
    }

    /**
     * Advances by the elapsed wall time, and returns the moment to show.
     *
     * @param steps supplies the times of the steps from {@link #toldMicros} on, in order
     * @param reachMicros the moment that would be shown without pauses
     */
    public long advance(Supplier<List<Long>> steps, long reachMicros, long elapsedWallMicros) {
        restMicros = Math.max(0, restMicros - elapsedWallMicros);
        if (restMicros > 0) {
            return shownMicros;
        }
        Optional<Step> next = next(steps.get());
        boolean hurries = next.isPresent() && reachMicros - shownMicros > MAX_LAG_MICROS;
        shownMicros = hurries ? Math.min(reachMicros, shownMicros + HURRY * elapsedWallMicros) : reachMicros;
        if (next.isPresent() && next.get().timeMicros() <= shownMicros) {
            told = next.get();
            shownMicros = told.timeMicros();
            restMicros = REST_MICROS;
        }
        return shownMicros;
    }

    private Optional<Step> next(List<Long> times) {
        if (times.stream().filter(time -> time == told.timeMicros()).count() - 1 > told.place()) {
            return Optional.of(new Step(told.timeMicros(), told.place() + 1));
        }
        return times.stream()
                .filter(time -> time > told.timeMicros())
                .findFirst()
                .map(time -> new Step(time, 0));
    }
}
