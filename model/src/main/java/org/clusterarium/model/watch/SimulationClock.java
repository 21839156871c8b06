package org.clusterarium.model.watch;

/** Lets the user control the virtual time of a simulation. All calls are safe from any thread and never block. */
public interface SimulationClock {
    /** The speed value for running without a limit. */
    double AS_FAST_AS_POSSIBLE = Double.POSITIVE_INFINITY;

    /** Microseconds from a poll to its snapshot, and so from a fault to its picture. All replies have arrived by then: the network takes less than a millisecond. */
    long POLL_DURATION_MICROS = 20_000;

    /** Microseconds of one step where there is no message to go to: in the past, and without a cluster bus. */
    long STEP_MICROS = 100_000;

    /** The requested speed in virtual seconds per real second; 0 while paused. A slow computer may not reach it. */
    double speed();

    /**
     * Runs the simulation at this speed.
     *
     * @param speed above 0, or {@link #AS_FAST_AS_POSSIBLE}; 0 stops it
     */
    void run(double speed);

    /** Runs at full speed until the next message is sent or arrives, or another event happens; then pauses. See also {@link #STEP_MICROS}. */
    void step();

    /** Runs at full speed until the next event other than a message, such as a suspicion, a vote or a promotion; then pauses. */
    void runToNextEvent();

    /** Runs at full speed until this virtual time; then pauses. Does nothing if that time has passed. */
    void runTo(long micros);
}
