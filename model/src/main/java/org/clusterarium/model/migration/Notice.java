package org.clusterarium.model.migration;

import java.util.List;
import org.clusterarium.model.operation.ResultVerdict;

/**
 * A message from a migration to the user, as a code with arguments. Views turn it into text.
 *
 * @param facts texts and numbers, in the order in which the message uses them
 */
public record Notice(Kind kind, List<Object> facts) {
    public static Notice of(Kind kind, Object... facts) {
        return new Notice(kind, List.of(facts));
    }

    /** The severity of a notice, which decides whether the migration continues. */
    public enum Level {
        /** Informational; the migration continues. */
        NOTE,
        /** The migration waits until the problem is gone. */
        WAIT,
        /** Data can be lost. The user must accept that explicitly. */
        RISK,
        /** The migration cannot start or continue. */
        REFUSAL
    }

    /** The kinds of notices. {@code Migration.properties} has the message of each, which shows its arguments. */
    public enum Kind {
        NO_REPLICATION(Level.NOTE),
        NEWER_SOURCE(Level.NOTE),
        USERS_MISSING(Level.NOTE),
        SHORT_BACKLOG(Level.NOTE),
        COUNTS_AS_REPLICA(Level.NOTE),
        TARGET_EVICTS(Level.NOTE),
        TARGET_KEYS_STAY(Level.NOTE),
        BECOMES_CLUSTER(Level.NOTE),
        MODULES_MISSING(Level.NOTE),
        WAY_BACK_FIELD_EXPIRY(Level.NOTE),
        WAY_BACK_DATABASES(Level.NOTE),
        WAY_BACK_MODULES(Level.NOTE),
        FEATURES_MISSING(Level.NOTE),
        WAY_BACK_FEATURES(Level.NOTE),
        WAY_BACK_FORMAT(Level.NOTE),
        WAY_BACK_FUNCTIONS(Level.NOTE),
        NO_WAY_BACK(Level.NOTE),
        UNDO_BY_HAND(Level.NOTE),
        SOURCE_STOPPED(Level.NOTE),
        FINISHED(Level.NOTE),
        REOPENED(Level.NOTE),
        LATE_SCRIPT(Level.NOTE),
        FULL_COPY(Level.NOTE),
        TARGET_LOST_WRITES(Level.NOTE),
        SPOOL_DAMAGED(Level.NOTE),
        STILL_READ_ONLY(Level.NOTE),
        SAVED_RIGHTS(Level.NOTE),
        FILES_UPDATED(Level.NOTE),
        FILES_KEPT_WRITABLE(Level.NOTE),
        CLOSE_FOR_GOOD(Level.NOTE),
        SOURCE_IS_REPLICA(Level.NOTE),
        MASTER_MOVED(Level.NOTE),
        NO_REPLICAS(Level.NOTE),
        NO_PASSWORD(Level.NOTE),
        POSITION_KEYS(Level.NOTE),
        WRITES_REFUSED(Level.NOTE),
        TARGET_CHECKED(Level.NOTE),
        SOURCE_CHECKED(Level.NOTE),
        NOT_TOLD(Level.NOTE),
        NOT_COUNTED(Level.NOTE),
        NOT_REPLICATED(Level.NOTE),
        NOT_DELETED(Level.NOTE),
        STILL_DIFFERENT(Level.NOTE),
        STILL_WRITABLE(Level.NOTE),
        SERVERS_MISSED(Level.NOTE),
        REPLICA_BEHIND(Level.NOTE),
        REPLICA_REFUSED(Level.NOTE),

        NO_ANSWER(Level.WAIT),
        NO_MASTER(Level.WAIT),
        SEVERAL_MASTERS(Level.WAIT),
        NOT_NOW(Level.WAIT),
        DISK(Level.WAIT),
        NOT_LOGGED(Level.WAIT),
        SWITCH_POSTPONED(Level.WAIT),
        TARGET_CHANGED(Level.WAIT),

        TARGET_NOT_EMPTY(Level.RISK),
        TARGET_WRITTEN(Level.RISK),
        OLD_SIDE_WRITTEN(Level.RISK),
        OLD_SIDE_OPEN(Level.RISK),
        LOW_MEMORY(Level.RISK),
        EVICTED(Level.RISK),
        DATABASES(Level.RISK),
        MODULES(Level.RISK),
        FIELD_EXPIRY(Level.RISK),
        SOURCE_EMPTY(Level.RISK),
        WRITES_NOT_STOPPED(Level.RISK),
        SELECTORS(Level.RISK),
        SCRIPTS_NOT_STOPPED(Level.RISK),
        SCRIPT_KEYS(Level.RISK),
        SOURCE_SILENT(Level.RISK),
        REPLICA_LACKS_KEYS(Level.RISK),
        REPLICA_UNCHECKED(Level.RISK),

        SAME_DEPLOYMENT(Level.REFUSAL),
        TARGET_IS_REPLICA(Level.REFUSAL),
        CONVERTS_BITMAPS(Level.REFUSAL),
        SERVER_EXCHANGED(Level.REFUSAL),
        LEFT_READ_ONLY(Level.REFUSAL),
        LEFT_STOPPED(Level.REFUSAL),
        ONLY_FINISH_LEFT(Level.REFUSAL),
        CLOCKS_DIFFER(Level.REFUSAL),
        NOT_REPAIRED(Level.REFUSAL),
        NO_EFFECT(Level.REFUSAL),
        OBSERVE(Level.REFUSAL),
        TOO_OLD(Level.REFUSAL),
        KEYS_UNCOUNTED(Level.REFUSAL),
        FUNCTIONS_MISSING(Level.REFUSAL),
        NOT_PERMITTED(Level.REFUSAL),
        LOGIN_REFUSED(Level.REFUSAL),
        OUT_OF_MEMORY(Level.REFUSAL),
        VALUE_TOO_LARGE(Level.REFUSAL),
        VALUE_NOT_READ(Level.REFUSAL),
        NOT_STORABLE(Level.REFUSAL),
        REFUSED(Level.REFUSAL),
        IN_USE(Level.REFUSAL),
        ALREADY_BEGUN(Level.REFUSAL),
        NOT_BEGUN(Level.REFUSAL),
        NOT_CLOSED(Level.REFUSAL),
        FAILED(Level.REFUSAL),
        STILL_WRITTEN(Level.REFUSAL),
        SWITCH_FAILED(Level.REFUSAL),
        SWITCH_LOCKED(Level.REFUSAL),
        REDIRECT_MISSING(Level.REFUSAL),
        REDIRECT_FAILED(Level.REFUSAL);

        private final Level level;

        Kind(Level level) {
            this.level = level;
        }

        /** The risk that a user accepts to get past this one. */
        public Kind acceptedAs() {
            return switch (this) {
                case EVICTED -> LOW_MEMORY;
                case TARGET_WRITTEN, OLD_SIDE_WRITTEN, OLD_SIDE_OPEN -> TARGET_NOT_EMPTY;
                case SELECTORS, SCRIPTS_NOT_STOPPED -> WRITES_NOT_STOPPED;
                case REPLICA_UNCHECKED -> REPLICA_LACKS_KEYS;
                default -> this;
            };
        }

        /** Whether this risk comes from the state of a server. It stops only a switch, and may have passed by then. */
        public boolean isOfServers() {
            return this == SOURCE_SILENT || acceptedAs() == REPLICA_LACKS_KEYS;
        }

        /** Whether such a note means that the result of the migration is not verified. */
        public boolean meansUnverified() {
            return List.of(
                            NOT_TOLD,
                            NOT_COUNTED,
                            NOT_REPLICATED,
                            NOT_DELETED,
                            STILL_DIFFERENT,
                            STILL_WRITABLE,
                            SERVERS_MISSED,
                            LATE_SCRIPT,
                            REPLICA_BEHIND,
                            REPLICA_REFUSED)
                    .contains(this);
        }

        public Level level() {
            return level;
        }
    }

    /** The verdict on a switch, or on the end of a migration, that has left these notes. */
    public static ResultVerdict verdict(List<Notice> notes) {
        if (notes.stream()
                .anyMatch(note -> note.kind() == Kind.STILL_DIFFERENT || note.kind() == Kind.REPLICA_REFUSED)) {
            return ResultVerdict.CHECK_FAILED;
        }
        return areVerified(notes) ? ResultVerdict.VERIFIED : ResultVerdict.NOT_VERIFIED;
    }

    /** Whether none of these notes says that a check of the result was missed or has failed. */
    public static boolean areVerified(List<Notice> notes) {
        return notes.stream().noneMatch(note -> note.kind().meansUnverified());
    }
}
