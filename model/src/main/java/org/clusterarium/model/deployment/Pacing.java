package org.clusterarium.model.deployment;

/**
 * How blocking commands such as MIGRATE are sent to a server that may be far away. Enough are in flight to hide the round trip. They leave at intervals, because
 * a server runs all commands that arrive together before it serves another client.
 *
 * @param inFlight the most commands that are under way at once, at least 1
 * @param gapMicros the least time between two commands, while more than one is in flight
 * @param stallMillis the most that the timeouts of the commands in flight may add up to. If their target hangs, each blocks the server for its whole timeout
 */
public record Pacing(int inFlight, long gapMicros, long stallMillis) {
    /** The shortest timeout of a MIGRATE. A target that forks for a snapshot can be silent for about that long. */
    private static final int MIN_TIMEOUT_MILLIS = 200;

    private static final long MAX_STALL_MILLIS = 4_000;

    /** A source that is blocked for this part of the node timeout is not suspected yet. */
    private static final int STALLS_IN_NODE_TIMEOUT = 3;

    /** Commands come this much more slowly than the server runs them, so that none has to wait there. */
    private static final double SLACK = 1.1;

    /**
     * The pacing for a server.
     *
     * @param commandMicros for how long one command blocks the server
     * @param nodeTimeoutMillis the server's {@code cluster-node-timeout}
     */
    public static Pacing of(long roundTripMicros, long commandMicros, long nodeTimeoutMillis) {
        long stallMillis = Math.min(MAX_STALL_MILLIS, nodeTimeoutMillis / STALLS_IN_NODE_TIMEOUT);
        double gap = Math.max(1, commandMicros) * SLACK;
        int inFlight = Math.clamp(1 + Math.round(roundTripMicros / gap), 1, mostInFlight(stallMillis));
        return new Pacing(inFlight, Math.round(Math.max(gap, (double) roundTripMicros / inFlight)), stallMillis);
    }

    private static int mostInFlight(long stallMillis) {
        return (int) Math.max(1, stallMillis / MIN_TIMEOUT_MILLIS);
    }

    /** For how long each command must keep the server busy, so that the most commands that may be in flight fill a round trip. */
    public long fillingMicros(long roundTripMicros) {
        return roundTripMicros / mostInFlight(stallMillis);
    }

    /** The timeout with which all commands may be in flight: the usual one, or less. */
    public int timeoutMillis(int usualMillis) {
        return inFlight == 1 ? usualMillis : (int) Math.min(usualMillis, stallMillis / inFlight);
    }

    /** How many commands with this timeout may be in flight, at least 1. */
    public int inFlight(long timeoutMillis) {
        return Math.clamp(stallMillis / Math.max(1, timeoutMillis), 1, inFlight);
    }
}
