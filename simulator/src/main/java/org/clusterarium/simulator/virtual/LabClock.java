package org.clusterarium.simulator.virtual;

/** Schedules outside work on a virtual lab. A simulation is single-threaded, so requests from other threads must run between its events. */
@FunctionalInterface
public interface LabClock {
    /** Runs work at once. Time advances only in {@link VirtualLab#runFor}, and all calls must come from one thread. */
    LabClock MANUAL = Runnable::run;

    /** Runs work between two events, on the simulation's thread: at once if it is called there, later otherwise. Never blocks. */
    void betweenEvents(Runnable work);
}
