package org.clusterarium.model.migration;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.key.KeyId;

/**
 * The progress and state of a migration.
 *
 * @param from name of the deployment that applications use
 * @param to name of the deployment that follows it
 * @param copiedKeys from snapshots and by reading single keys, since this process began. A new snapshot of a slot replaces its count
 * @param sourceKeys at the last count
 * @param writtenBytes to the target, since this process began
 * @param delayBytes that the source has sent and the target does not have yet
 * @param delayMillis since the target last had everything that the source had sent
 * @param keysPerSecond the limit for copying and comparing; 0 for none
 * @param trouble what it waits for, or why it has ended
 * @param notes notices so far, the oldest first
 * @param switches how often the applications have changed sides
 * @param pauseMillis how long writes were paused in the last switch
 */
public record MigrationStatus(
        String from,
        String to,
        Phase phase,
        long copiedKeys,
        long sourceKeys,
        long writtenBytes,
        long delayBytes,
        long delayMillis,
        long keysPerSecond,
        Comparison comparison,
        Optional<Notice> trouble,
        List<Notice> notes,
        int switches,
        OptionalLong pauseMillis) {

    private static final long MAX_READY_DELAY_MILLIS = 5_000;

    /** The phases of a migration, in their usual order. */
    public enum Phase {
        CONNECTING,
        COPYING,
        COMPARING,
        /** Everything was compared. A switch can begin. */
        FOLLOWING,
        SWITCHING,
        PAUSED,
        STOPPED,
        FAILED
    }

    /**
     * The running comparison, or the last one.
     *
     * @param keys compared so far
     * @param differences found and repaired since this process began
     * @param examples the first of them
     */
    public record Comparison(long keys, long differences, List<Difference> examples) {}

    /** A key that was not the same on both sides, although no client had changed it. */
    public record Difference(KeyId key, Kind kind) {
        /** How the key in the target differs from the source. */
        public enum Kind {
            MISSING,
            EXTRA,
            VALUE,
            EXPIRY
        }
    }

    /** Whether everything was compared, but the target has not caught up for seconds, as when it hangs. A switch cannot succeed then. */
    public boolean isBehind() {
        return phase == Phase.FOLLOWING && delayMillis >= MAX_READY_DELAY_MILLIS;
    }

    /** What applications must connect to: the name of their deployment, or its master if that name now leads to a replica. */
    public String address() {
        return notes.reversed().stream()
                .filter(note -> note.kind() == Notice.Kind.MASTER_MOVED
                        && note.facts().getFirst().equals(from))
                .map(note -> note.facts().getLast().toString())
                .findFirst()
                .orElse(from);
    }

    /** Whether the migration has ended for good with its switch, because the old side offers no way back. */
    public boolean isFinished() {
        return notes.stream().anyMatch(note -> note.kind() == Notice.Kind.FINISHED);
    }
}
