package org.clusterarium.app.engine.monitor.survey;

/** The time by which servers on the network are watched. */
public final class WallClock {
    private WallClock() {}

    /** Microseconds of Unix time, in steps of a millisecond. */
    public static long micros() {
        return System.currentTimeMillis() * 1_000;
    }
}
