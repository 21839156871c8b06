package org.clusterarium.model.loss;

import java.util.OptionalLong;

/**
 * What one reply to INFO says about the writes of a server. All its figures were true at one moment, between the question and the answer.
 *
 * @param offset {@code master_repl_offset}. It also grows without clients: by pings, by expiry, and by the hello messages of Sentinels
 * @param changes {@code rdb_changes_since_last_save}. One command can make many changes, or none
 * @param saves differs after each snapshot, which resets {@code changes}
 * @param writeCommands the successful write commands since the start of the process; empty if the reply has no statistics of commands
 */
public record Reading(
        long askedMicros,
        long answeredMicros,
        History history,
        long offset,
        long changes,
        long saves,
        OptionalLong writeCommands) {
    /**
     * A process, its role, and the replication stream that its data comes from.
     *
     * @param id {@code master_replid}
     * @param parentId {@code master_replid2}; empty if there is none
     * @param inheritedOffset up to which the server had the stream of {@code parentId} when it took the present id
     */
    public record History(String runId, boolean isMaster, String id, String parentId, long inheritedOffset) {}

    boolean isOfProcessOf(Reading other) {
        return history.runId().equals(other.history.runId());
    }

    /** Whether the server has certainly accepted no write between an earlier reading and this one. */
    boolean isQuietSince(Reading earlier) {
        return isOfProcessOf(earlier) && changes == earlier.changes && saves == earlier.saves;
    }

    /**
     * A lower bound of the writes since an earlier reading of the same master. A command that changes nothing, such as DEL of a missing key, still counts as
     * successful, so the number of changes is a second limit. A reset of either counter only lowers the result.
     */
    long writesSince(Reading earlier) {
        if (writeCommands.isEmpty() || earlier.writeCommands.isEmpty()) {
            return 0;
        }
        return Math.max(
                0, Math.min(writeCommands.getAsLong() - earlier.writeCommands.getAsLong(), changes - earlier.changes));
    }
}
