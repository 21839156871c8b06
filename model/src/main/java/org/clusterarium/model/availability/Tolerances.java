package org.clusterarium.model.availability;

/** All times that the rules allow for, in microseconds. */
public final class Tolerances {
    /** The longest pause between two polls, plus the timeout of the next question. */
    private static final long ANSWER_MICROS = 5_000_000;

    /** The servers of a large cluster are asked in turns. */
    private static final long TURN_MICROS = 10_000;

    /** Sentinels of a deployment that no view shows are asked every ten seconds. They publish each change in between. */
    static final long SENTINEL_MICROS = 10_000_000 + ANSWER_MICROS;

    /** Replicas and Sentinels try to reach a lost master once in this time. */
    static final long RECONNECT_MICROS = 1_000_000;

    /** A refusal that a probe has found is probed again within this time. */
    static final long REPROBE_MICROS = ANSWER_MICROS;

    /** A deployment that no view shows is polled every 15 s, and a probe follows the signs in a poll. */
    public static final long PROBE_MICROS = 15_000_000 + 2 * ANSWER_MICROS;

    /** A span of two polls is told as a single moment. */
    public static final long EXACT_MICROS = 3_000_000;

    private Tolerances() {}

    /** How long an answer proves the present. Served hides no longer outage, apart from those that only a probe shows. */
    public static long answerMicros(int servers) {
        return ANSWER_MICROS + servers * TURN_MICROS;
    }
}
