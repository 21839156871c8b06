package org.clusterarium.app.engine.monitor.survey;

/** The real-time clock for watching servers on the network. */
public final class WallClock {
    private WallClock() {}

    /** Microseconds of Unix time, in steps of a millisecond. */
    public static long micros() {
        return System.currentTimeMillis() * 1_000;
    }
}
