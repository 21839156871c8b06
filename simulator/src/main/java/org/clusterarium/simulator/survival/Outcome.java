package org.clusterarium.simulator.survival;

import java.util.List;

/**
 * How the application did in one fault. Times are milliseconds since the fault began.
 *
 * @param hasWritten whether the application wrote at all; otherwise it could not lose a write
 * @param outages in which the application's reads or writes of one shard stopped: the shard that suffered most
 * @param lost writes that a server acknowledged, and that no master has after the fault
 * @param errors that the application received, the most frequent first
 * @param output the most frequent lines that it printed
 * @param why sentences that explain all this
 */
public record Outcome(
        Play play,
        Verdict verdict,
        boolean hasWritten,
        List<Span> outages,
        List<LostWrite> lost,
        List<Tally> errors,
        List<Tally> output,
        List<String> why) {

    /** Whether the application recovered. */
    public enum Verdict {
        /** The application recovered on its own, within the timeout of the test. */
        RECOVERED("recovered"),
        /** The application recovered only after the timeout, or when the old master was back. */
        LATE("recovered late"),
        /** Some commands that it had sent regularly never succeeded again. */
        PARTLY("recovered only in part"),
        /** The application did not recover during the test, although all servers were back. */
        STUCK("did not recover"),
        /** The application's process ended. */
        ENDED("ended");

        private final String words;

        Verdict(String words) {
            this.words = words;
        }

        /** What the application did. */
        public String words() {
            return words;
        }
    }

    /** A period, in milliseconds. */
    public record Span(long from, long to) {
        public long millis() {
            return to - from;
        }
    }

    /**
     * An acknowledged write that was lost.
     *
     * @param atMillis when the server acknowledged it; negative before the fault
     */
    public record LostWrite(long atMillis, String server, String command, String key) {}

    /**
     * A text and how often it occurred.
     *
     * @param text the first of several that differ only in their numbers
     */
    public record Tally(String text, long count) {}

    /** How long the servers needed until they could serve all keys again. */
    public long serversMillis() {
        return play.times().ready() - play.times().start();
    }

    /** Returns the result in one line, such as {@code Master killed: failed for 3.2 s, lost 0 writes}. */
    public String summary() {
        return play.fault().title() + ": " + (outages.isEmpty() ? "no outage" : "failed for " + outageText())
                + ", lost " + Explanation.counted(lost.size(), "write");
    }

    /** How long the application failed in all. */
    public long outageMillis() {
        return outages.stream().mapToLong(Span::millis).sum();
    }

    /** How long the application failed in all, in words such as {@code 3.2 s}. */
    public String outageText() {
        boolean isOpen = (verdict == Verdict.STUCK || verdict == Verdict.ENDED) && !outages.isEmpty();
        return (isOpen ? "over " : "") + Explanation.seconds(outageMillis());
    }
}
