package org.clusterarium.views.moment;

import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.scene.ParticlePositions;

/** Steps the displayed moment backward and forward through the recorded past, 100 ms at a time. */
public final class TimelineSteps {

    private final MomentViewModel moment;

    public TimelineSteps(MomentViewModel moment) {
        this.moment = moment;
    }

    public void back() {
        moment.seek(moment.timeMicros().get() - SimulationClock.STEP_MICROS);
    }

    /** Steps forward: to the next step that is explained, or else to the next message of a live simulation. Any other live deployment does nothing. */
    public void forward() {
        if (followsExplainedSteps()) {
            toNextExplainedStep();
        } else if (moment.live().get() && moment.waiting().get() && !moment.explains()) {
            // the simulation is ahead of a slowed picture, so its next message would change nothing there
            moment.deployment()
                    .get()
                    .ifPresent(shown -> moment.advance(
                            clock -> clock.runTo(shown.nowMicros() + ParticlePositions.LABELLED_FLIGHT_MICROS / 2)));
        } else if (moment.live().get()) {
            moment.advance(SimulationClock::step);
        } else {
            moment.seek(moment.timeMicros().get() + SimulationClock.STEP_MICROS);
        }
    }

    /** Whether {@link #forward} leads to the next step that is explained. */
    public boolean followsExplainedSteps() {
        return moment.explainedStep().isPresent()
                || moment.explains() && moment.playing().get();
    }

    private void toNextExplainedStep() {
        boolean isPaused = !moment.playing().get();
        if (isPaused) {
            moment.togglePlaying();
        }
        moment.explanation().ifPresent(steps -> steps.leaveStep(isPaused));
    }
}
