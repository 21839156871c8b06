package org.clusterarium.model.topology;

import java.util.HashSet;
import java.util.Set;

/**
 * What a Sentinel says of a server, or of another Sentinel, that it is linked to ({@code sentinel.c}, addReplySentinelRedisInstance). Times are in
 * milliseconds before it said so.
 *
 * @param id of a Sentinel, or the run id of a server; empty while it is unknown
 * @param flags in its words, such as {@code s_down}
 * @param okMillis since the last answer that was a good one
 * @param answerMillis since the last answer of any kind
 * @param pendingMillis since the oldest PING that has no answer yet; 0 if there is none
 */
public record InstanceReport(
        NodeAddress address, String id, Set<String> flags, long okMillis, long answerMillis, long pendingMillis) {
    /** So much later the last good answer may be than the last one before the others count as errors, and so old before a missing link does. */
    private static final long GRACE_MILLIS = 2_500;

    public InstanceReport {
        flags = Set.copyOf(flags);
    }

    public DownState state() {
        return flags.contains("o_down") ? DownState.ODOWN : flags.contains("s_down") ? DownState.SDOWN : DownState.UP;
    }

    /** Returns the report for when the instance answers no more. */
    InstanceReport down() {
        Set<String> now = new HashSet<>(flags);
        now.add("s_down");
        return new InstanceReport(address, id, now, okMillis, answerMillis, pendingMillis);
    }

    /** Whether the Sentinel is linked to it, and does not hold it for down. */
    public boolean isUsable() {
        return state() == DownState.UP && !flags.contains("disconnected");
    }

    /** Whether the Sentinel has lost it. A link that is new, or broke a moment ago, is tried again each second: that is no loss yet. */
    public boolean isLost() {
        return state() != DownState.UP || flags.contains("disconnected") && okMillis > GRACE_MILLIS;
    }

    /** Whether its last good answer is older than any living server's, which are asked each second. */
    public boolean isSilent() {
        return okMillis > GRACE_MILLIS;
    }

    /** Whether it answers, but with errors: a password or a right is wrong. */
    public boolean isRefusing() {
        return okMillis > answerMillis + GRACE_MILLIS;
    }

    /** What Sentinels call the state of an instance that they watch. */
    public enum DownState {
        UP,
        /** Subjectively down: one Sentinel has had no good answer for {@code down-after-milliseconds}. */
        SDOWN,
        /** Objectively down: as many Sentinels as the quorum asks for say so. Only masters can be. */
        ODOWN
    }
}
