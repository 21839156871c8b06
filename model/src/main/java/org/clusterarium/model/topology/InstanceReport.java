package org.clusterarium.model.topology;

import java.util.HashSet;
import java.util.Set;

/**
 * A Sentinel's report on a server or another Sentinel that it is linked to ({@code sentinel.c}, addReplySentinelRedisInstance). Times are milliseconds before the
 * report.
 *
 * @param id a Sentinel's id, or the run id of a server; empty while it is unknown
 * @param flags as the Sentinel names them, such as {@code s_down}
 * @param okMillis since the last valid reply
 * @param answerMillis since the last reply of any kind
 * @param pendingMillis since the oldest PING that has no reply yet; 0 if there is none
 */
public record InstanceReport(
        NodeAddress address, String id, Set<String> flags, long okMillis, long answerMillis, long pendingMillis) {
    /** How old the last valid reply may get before the instance counts as silent, lost or replying with errors. */
    private static final long GRACE_MILLIS = 2_500;

    private static final long OVERDUE_MILLIS = 500;

    public InstanceReport {
        flags = Set.copyOf(flags);
    }

    public DownState state() {
        return flags.contains("o_down") ? DownState.ODOWN : flags.contains("s_down") ? DownState.SDOWN : DownState.UP;
    }

    /** Returns a copy that is marked as {@code s_down}. */
    InstanceReport down() {
        Set<String> now = new HashSet<>(flags);
        now.add("s_down");
        return new InstanceReport(address, id, now, okMillis, answerMillis, pendingMillis);
    }

    /** Whether the Sentinel is connected to it and does not consider it down. */
    public boolean isUsable() {
        return state() == DownState.UP && !flags.contains("disconnected");
    }

    /** Whether the Sentinel has lost it. A link that is new, or broke a moment ago, is tried again each second: that is no loss yet. */
    public boolean isLost() {
        return state() != DownState.UP || flags.contains("disconnected") && okMillis > GRACE_MILLIS;
    }

    /** The time that the Sentinel compares with {@code down-after-milliseconds} ({@code sentinel.c}, sentinelCheckSubjectivelyDown); 0 while it misses no reply. */
    public long missedMillis() {
        return pendingMillis == 0 && flags.contains("disconnected") ? okMillis : pendingMillis;
    }

    /** Whether a ping has waited for its reply for much longer than a working server needs. */
    public boolean isOverdue() {
        return pendingMillis > OVERDUE_MILLIS;
    }

    /** Whether its last valid reply is too old for a live server, which is pinged every second. */
    public boolean isSilent() {
        return okMillis > GRACE_MILLIS;
    }

    /** Whether it replies, but only with errors: a password or a permission is wrong. False once the errors have stopped too. */
    public boolean isRefusing() {
        return okMillis > answerMillis + GRACE_MILLIS && answerMillis <= 2 * GRACE_MILLIS;
    }

    /** What Sentinels call the state of an instance that they watch. */
    public enum DownState {
        UP,
        /** Subjectively down: one Sentinel has had no good answer for {@code down-after-milliseconds}. */
        SDOWN,
        /** Objectively down: a quorum of Sentinels agrees. Applies to masters only. */
        ODOWN
    }
}
