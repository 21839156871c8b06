package org.clusterarium.app.console;

import java.util.Set;
import java.util.function.Supplier;
import org.clusterarium.model.migration.Notice;

/**
 * What {@code clusterarium migrate} is asked to do.
 *
 * @param sourceLogin where it differs from that of the target
 * @param accepted risks
 * @param redirect a shell command for the switch; empty for none
 * @param keysPerSecond 0 for no limit
 */
public record MigrateRequest(
        End source,
        End target,
        OtherServer sourceLogin,
        Set<Flag> wishes,
        Set<Notice.Kind> accepted,
        String redirect,
        long keysPerSecond) {

    /**
     * One side.
     *
     * @param word as it was typed: it may be the name of a saved connection
     * @param master its name at the Sentinels; empty if they watch only one
     * @param confirmation typed name of the connection, empty for none
     */
    public record End(String word, Supplier<ConnectionRequest> addresses, String master, String confirmation) {}

    /** The options without a value. */
    public enum Flag {
        YES,
        DRY_RUN,
        RESUME,
        SWITCH,
        KEEP_FOLLOWING,
        FINISH,
        REOPEN
    }

    boolean has(Flag wish) {
        return wishes.contains(wish);
    }
}
