package org.clusterarium.model.serverlog;

import java.util.List;
import org.clusterarium.model.topology.ParsedSentinelEvent;

/**
 * A parsed log line that is relevant to incidents; {@link RemarkKind} says what its parts mean. Unused ones are empty or 0.
 *
 * @param role of the process when it wrote it, as in {@link LogLine}
 * @param micros when the server wrote it
 * @param repeats how many earlier lines it stands for, which {@link Retries} has left out
 */
record Remark(
        char role,
        long micros,
        RemarkKind kind,
        String subject,
        String other,
        long number,
        LogQuote quote,
        long repeats) {
    Remark(char role, long micros, RemarkKind kind, String subject, String other, long number, LogQuote quote) {
        this(role, micros, kind, subject, other, number, quote, 0);
    }

    /** This remark in the place of an earlier one. */
    Remark repeating(Remark earlier) {
        return new Remark(role, micros, kind, subject, other, number, quote, earlier.repeats + 1);
    }

    /** The port that a server names at its start; 0 if these remarks lack it. */
    static int portIn(List<Remark> remarks) {
        return remarks.stream()
                .filter(one -> one.kind() == RemarkKind.MODE && one.number() <= Identities.HIGHEST_PORT)
                .mapToInt(one -> (int) one.number())
                .findFirst()
                .orElse(0);
    }

    Remark at(long otherMicros) {
        return otherMicros == micros
                ? this
                : new Remark(role, otherMicros, kind, subject, other, number, quote, repeats);
    }

    /** The event of a remark of the kind {@link RemarkKind#EVENT}. */
    ParsedSentinelEvent event() {
        return ParsedSentinelEvent.of(subject, other);
    }

    /** Whether a cluster node has started for the first time, and has made itself an id. */
    boolean isCreation() {
        return kind == RemarkKind.ID && quote.text().startsWith("No cluster configuration found");
    }

    boolean isEvent(String name) {
        return kind == RemarkKind.EVENT && subject.equals(name);
    }

    /** Whether a Sentinel sent the command that changed the writer's role. Sentinels give their connections a name. */
    boolean isSentBySentinel() {
        return other.contains(" name=sentinel-");
    }

    /**
     * The role of the writer just before this line. A replica that leaves its master logs that as {@code M}, even if it stays a replica.
     * See findings/replica-logs-as-master-when-it-changes-its-master.sh.
     */
    char roleBefore() {
        return kind == RemarkKind.MASTER_LOST || kind == RemarkKind.TOLD_TO_LEAD ? 'S' : role;
    }
}
