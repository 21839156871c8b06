package org.clusterarium.views.moment;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.scene.StepPace;

/** The state of the speed <i>Explain steps</i> in the window: the step at which the picture rests, and the simulation that must wait for it. Times are microseconds. */
public final class StepPlayback {
    /** The speed of a simulation while a step is explained. With speed 0 it would count as paused. */
    private static final double CRAWL_SPEED = 0.001;

    private final StepTimes steps;
    private StepPace pace;
    private boolean pausesAtNextStep;

    /** Supplies the times of the story steps that have an explanation. */
    public interface StepTimes {
        /** The step times from a moment on, in order, in microseconds of the deployment's clock. */
        List<Long> since(Timeline timeline, long micros);
    }

    StepPlayback(StepTimes steps, long fromMicros) {
        this.steps = steps;
        pace = new StepPace(fromMicros);
    }

    /** Goes on from another moment. Earlier steps count as shown. */
    void restartAt(long micros) {
        pace = new StepPace(micros);
        pausesAtNextStep = false;
    }

    Optional<StepPace.Step> pausedStep() {
        return pace.pausedStep();
    }

    /** Returns the moment to show; see {@link StepPace#advance}. */
    long advance(Timeline timeline, long targetMicros, long elapsedWallMicros) {
        return pace.advance(() -> steps.since(timeline, pace.lastStepMicros()), targetMicros, elapsedWallMicros);
    }

    /** @param thenPauses whether playback must pause at the next step */
    void leaveStep(boolean thenPauses) {
        pace.endPause();
        pausesAtNextStep |= thenPauses;
    }

    /** Whether playback has come to the step at which it must pause. */
    boolean mustPause() {
        return pausesAtNextStep && pausedStep().isPresent();
    }

    void cancelPause() {
        pausesAtNextStep = false;
    }

    /** Lets a simulation wait at a step, and run between steps. */
    void hold(SimulationClock clock) {
        // a new speed would cancel the user's step to the next message
        if (pausedStep().isPresent() || clock.speed() == CRAWL_SPEED) {
            clock.run(pausedStep().isPresent() ? CRAWL_SPEED : 1);
        }
    }
}
