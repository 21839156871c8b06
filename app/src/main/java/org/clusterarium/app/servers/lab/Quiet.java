package org.clusterarium.app.servers.lab;

/**
 * Whether a lab may be asked and written to less often: the window was not touched for a while, and nothing has happened in the lab. Pure: time is
 * an argument, in microseconds of the lab's clock. Any thread.
 */
final class Quiet {
    static final long AFTER_MICROS = 60_000_000;

    private volatile boolean isUntouched;
    private volatile long eventMicros;

    Quiet(long startMicros) {
        eventMicros = startMicros;
    }

    void untouched(boolean isSo) {
        isUntouched = isSo;
    }

    void event(long nowMicros) {
        eventMicros = nowMicros;
    }

    boolean isAt(long nowMicros) {
        return isUntouched && nowMicros - eventMicros >= AFTER_MICROS;
    }
}
