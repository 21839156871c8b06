package org.clusterarium.model.serverlog;

/**
 * A parsed log line that is relevant to failovers; {@link RemarkKind} says what its parts mean. Unused ones are empty or 0.
 *
 * @param role of the process when it wrote it, as in {@link LogLine}
 * @param micros when the server wrote it, by its own clock
 */
record Remark(char role, long micros, RemarkKind kind, String subject, String other, long number) {
    Remark at(long otherMicros) {
        return new Remark(role, otherMicros, kind, subject, other, number);
    }
}
