package org.clusterarium.model.operation;

/**
 * How far this program is from a server, and how much it must send at once so that the server works longer than the program waits.
 *
 * @param roundTripNanos the shortest time in which the server has answered; 0 before its first answer
 */
public record Distance(long roundTripNanos) {
    public static final Distance UNKNOWN = new Distance(0);

    /** The most keys of one SCAN, which block a server for a few milliseconds. A SCAN needs the reply to the last one, so only its size can hide the distance. */
    public static final int MAX_SCAN_KEYS = 5_000;

    /** Up to this round trip, a server counts as near. */
    private static final long NEAR_NANOS = 400_000;
    /** For how many round trips one round of commands should keep the server busy. */
    private static final int BUSY_ROUND_TRIPS = 8;

    private static final int GROWTH = 4;

    /** Returns the distance after one more answer. A slow answer shows a busy server or a large reply, and is ignored. */
    public Distance after(long answerNanos) {
        return roundTripNanos == 0 || answerNanos < roundTripNanos ? new Distance(answerNanos) : this;
    }

    /** Returns an amount that grows with the round trip, from the one for a near server up to a limit. */
    public int scale(int near, int limit) {
        return Math.clamp(near * roundTripNanos / NEAR_NANOS, near, limit);
    }

    /**
     * Returns how many keys keep the server busy for several round trips, judged by the last round.
     *
     * @param keys of the last round
     * @param nanos that it took, with its round trip
     */
    public long keysAfter(int keys, long nanos) {
        long serverNanos = Math.max(1, nanos - roundTripNanos);
        return Math.min((long) GROWTH * keys, roundTripNanos * BUSY_ROUND_TRIPS * keys / serverNanos);
    }
}
