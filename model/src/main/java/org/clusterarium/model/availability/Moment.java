package org.clusterarium.model.availability;

/**
 * The moment that the ledger judges.
 *
 * @param toleranceMicros how long an answer proves the present
 */
record Moment(long micros, long toleranceMicros) {
    boolean counts(Span answer) {
        return micros - answer.earliestMicros() <= toleranceMicros;
    }
}
