package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Optional;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;

/** How long a step repeats an attempt before it fails. */
final class Deadline {
    private final StepIo io;
    private final Duration timeout;

    /** Counted from the beginning of the step. */
    private Duration end;

    Deadline(StepIo io, Duration timeout) {
        this.io = io;
        this.timeout = timeout;
        end = io.elapsed().plus(timeout);
    }

    /** Counts the timeout from now, because the step has made progress. */
    void restart() {
        end = io.elapsed().plus(timeout);
    }

    long secondsLeft() {
        return end.minus(io.elapsed()).toSeconds();
    }

    boolean isOver() {
        return io.elapsed().compareTo(end) >= 0;
    }

    /**
     * Waits 100 ms for the next attempt, at a safe point.
     *
     * @throws RefusedException with this reason if the time is over
     */
    void retry(Reason why) {
        retry(StepIo.POLL_INTERVAL, why);
    }

    /**
     * Waits for {@code pause} before the next attempt, at a safe point.
     *
     * @throws RefusedException with this reason if the time is over
     */
    void retry(Duration pause, Reason why) {
        if (isOver()) {
            throw new RefusedException(StepObstacle.AFTER, why, end.toSeconds());
        }
        io.sleep(pause, Optional.of(why));
    }
}
