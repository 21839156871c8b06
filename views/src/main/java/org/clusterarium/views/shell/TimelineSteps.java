package org.clusterarium.views.shell;

import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.moment.MomentViewModel;

/** Steps the displayed moment backward and forward through the recorded past, 100 ms at a time. */
final class TimelineSteps {

    private final MomentViewModel moment;

    TimelineSteps(MomentViewModel moment) {
        this.moment = moment;
    }

    void back() {
        moment.seek(moment.timeMicros().get() - SimulationClock.STEP_MICROS);
    }

    /** Steps forward. A live simulation runs until the next message is sent or arrives; any other live deployment does nothing. */
    void forward() {
        if (moment.live().get()) {
            moment.advance(SimulationClock::step);
        } else {
            moment.seek(moment.timeMicros().get() + SimulationClock.STEP_MICROS);
        }
    }
}
