package org.clusterarium.model.serverlog;

import java.util.List;

/**
 * What went wrong within a short time, as far as logs prove it.
 *
 * @param startMicros its first sign, in microseconds since 1970
 * @param outcomes the worst first; never empty
 * @param evidence the lines that prove them, in order of time
 */
public record LogIncident(long startMicros, List<Outcome> outcomes, List<Evidence> evidence) {
    public LogIncident {
        outcomes = List.copyOf(outcomes);
        evidence = List.copyOf(evidence);
    }

    /**
     * One result with its causes.
     *
     * @param startMicros its first sign, in microseconds since 1970
     * @param causes the most direct first; never empty, but the only one may be {@link Claim.Kind#UNKNOWN}
     * @param notes durations, and what followed
     */
    public record Outcome(Claim result, long startMicros, List<Claim> causes, List<Claim> notes) {
        public Outcome {
            causes = List.copyOf(causes);
            notes = List.copyOf(notes);
        }
    }

    /**
     * A line of a log.
     *
     * @param micros when it was written, since 1970, with a wrong clock corrected
     * @param server that wrote it
     */
    public record Evidence(long micros, String server, LogQuote quote) {}
}
