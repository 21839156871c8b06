package org.clusterarium.model.serverlog;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thins out the lines that a server repeats for as long as a trouble lasts, such as the attempts of a replica to reach its master. Of a streak of such lines, the
 * first and the last ones stay, and one of each kind every few minutes. Not thread-safe.
 */
final class Retries {
    /** A log with so few lines about events is kept whole. */
    private static final int SHORT_LOG = 1_000;

    /** Ten seconds of attempts. The very first ones may be taken for the echo of an earlier failure. */
    private static final int KEPT_AT_START = 30;

    /** The lines that stay must still count as one trouble. */
    private static final long SAMPLE_MICROS = ServerTroubles.MAX_GAP_MICROS / 2;

    private final List<Remark> remarks;
    private final Map<RemarkKind, Latest> byTopic = new EnumMap<>(RemarkKind.class);
    private int streak;

    /**
     * The latest line about a topic.
     *
     * @param keptMicros the time of the line before it; its own, if it is the first
     * @param isKept whether it stays even if the next line repeats it
     */
    private record Latest(Remark remark, long keptMicros, boolean isKept) {}

    /** @param remarks of one process, in the order of its file */
    Retries(List<Remark> remarks) {
        this.remarks = remarks;
    }

    /** Adds a remark, perhaps in the place of the one that it repeats. */
    void add(Remark remark) {
        RemarkKind topic = topic(remark.kind());
        Latest latest = topic == null ? null : byTopic.get(topic);
        if (topic == null || (latest != null && !repeats(remark, latest.remark()))) {
            byTopic.clear();
            streak = 0;
            latest = null;
        }
        Remark added = remark;
        long keptMicros = latest == null ? remark.micros() : latest.remark().micros();
        if (latest != null && !latest.isKept() && Math.abs(remark.micros() - latest.keptMicros()) <= SAMPLE_MICROS) {
            remove(latest.remark());
            added = remark.repeating(latest.remark());
            keptMicros = latest.keptMicros();
        }
        remarks.add(added);
        if (topic != null) {
            boolean isEarly = ++streak <= KEPT_AT_START || remarks.size() <= SHORT_LOG;
            byTopic.put(topic, new Latest(added, keptMicros, latest == null || isEarly));
        }
    }

    private void remove(Remark remark) {
        int index = remarks.size() - 1;
        while (remarks.get(index).quote().line() != remark.quote().line()) {
            index--;
        }
        remarks.remove(index);
    }

    private static boolean repeats(Remark remark, Remark before) {
        return remark.kind() == before.kind() && remark.subject().equals(before.subject());
    }

    /** Kinds that contradict each other share a topic, so that a change between them ends the streak. Null for a kind of which each line is news. */
    private static @Nullable RemarkKind topic(RemarkKind kind) {
        return switch (kind) {
            case REFUSED, MASTER_SILENT, CANNOT_CONNECT, MASTER_ANSWERS -> RemarkKind.MASTER_ANSWERS;
            case CONNECTS,
                    SYNC_BEGINS,
                    LOGIN_REFUSED,
                    PING_REFUSED,
                    UNRESOLVED,
                    TOO_OLD,
                    IN_MINORITY,
                    DISK_FULL,
                    SAVE_FAILED,
                    NOT_UNDERSTOOD -> kind;
            default -> null;
        };
    }
}
