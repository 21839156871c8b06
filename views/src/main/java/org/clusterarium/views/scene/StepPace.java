package org.clusterarium.views.scene;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** <i>Explain steps</i>: the moment rests at each step of a story until it can have been read. Times are microseconds. For one thread. */
public final class StepPace {
    /** The wall time for reading a sentence and its reason. */
    public static final long REST_MICROS = 5_000_000;

    /** A lab on real sockets does not wait. The moment hurries if it is further behind. */
    private static final long MAX_LAG_MICROS = 1_000_000;

    private static final int HURRY = 4;

    /** @param place among the steps of the same microsecond, from 0 */
    public record Step(long timeMicros, int place) {}

    private long shownMicros;
    private Step told;
    private long restMicros;

    /** Begins at a moment of the deployment's clock. Earlier steps count as told. */
    public StepPace(long fromMicros) {
        shownMicros = fromMicros;
        told = new Step(fromMicros - 1, Integer.MAX_VALUE);
    }

    /** The step at which the moment rests now. */
    public Optional<Step> resting() {
        return restMicros > 0 ? Optional.of(told) : Optional.empty();
    }

    /** Steps before this time do not matter any more. */
    public long toldMicros() {
        return told.timeMicros();
    }

    /**
     * Lets wall time go by, and returns the moment to show.
     *
     * @param steps gives the times of the steps from {@link #toldMicros} on, in order
     * @param reachMicros the moment that would be shown without any rest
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
