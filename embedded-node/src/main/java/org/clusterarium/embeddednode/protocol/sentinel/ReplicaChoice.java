package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.clusterarium.embeddednode.core.LogLevel;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the replica to promote: the eligible one with the lowest {@code replica-priority}, then the highest offset, then the smallest run id. All Sentinels would
 * choose the same.
 *
 * <p>Example: replicas with priority 100 and offsets 5000 and 7000, and one with priority 200 and offset 9000: the one with 7000 is chosen, although the last has
 * more data. Priority 0 means never.
 */
final class ReplicaChoice {
    private static final int VALID_PINGS = 5;
    private static final int VALID_INFOS = 3;
    private static final int LINK_DOWN_FACTOR = 10;

    private static final Comparator<KnownReplica> ORDER = Comparator.comparingInt(
                    (KnownReplica replica) -> replica.priority)
            .thenComparing(Comparator.comparingLong((KnownReplica replica) -> replica.offset)
                    .reversed())
            .thenComparing(replica -> replica.runId.isEmpty())
            .thenComparing(replica -> replica.runId.toLowerCase(Locale.ROOT));

    private final SentinelContext sentinel;

    ReplicaChoice(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    /** Returns the best replica, or null if none can be promoted. Logs the reason for each ineligible one. */
    @Nullable
    KnownReplica best(MonitoredMaster master) {
        Map<KnownReplica, String> refused = new LinkedHashMap<>();
        KnownReplica best = null;
        for (KnownReplica replica : master.replicas.values()) {
            String reason = obstacle(replica);
            if (reason != null) {
                refused.put(replica, reason);
            } else if (best == null || ORDER.compare(replica, best) < 0) {
                best = replica;
            }
        }
        refused.forEach((replica, reason) ->
                sentinel.server.log(LogLevel.NOTICE, "Replica " + replica.name + " can't be promoted: " + reason));
        return best;
    }

    /** Whether every reachable replica has a recent INFO reply. Normally INFO is polled only every ten seconds, but the choice needs current offsets. */
    boolean hasFreshInfo(MonitoredMaster master, long now) {
        return master.replicas.values().stream()
                .filter(replica -> !replica.subjectivelyDown && replica.link.isConnected())
                .allMatch(replica -> now - replica.infoAt <= PeriodicCommands.FAST_INFO_PERIOD_MILLIS);
    }

    boolean hasAny(MonitoredMaster master) {
        return master.replicas.values().stream().anyMatch(replica -> obstacle(replica) == null);
    }

    /** Why a replica cannot be promoted now, null if it can. */
    private @Nullable String obstacle(KnownReplica replica) {
        MonitoredMaster master = replica.master();
        long now = sentinel.now();
        long validInfo = master.subjectivelyDown
                ? VALID_PINGS * sentinel.millis(Timing.PING_PERIOD)
                : VALID_INFOS * sentinel.millis(Timing.INFO_PERIOD);
        // measure from the master's last valid reply, not from SDOWN: a TILT period in between would rule out all
        // replicas permanently
        long masterDown = master.subjectivelyDown ? now - master.link.aliveAt : 0;
        if (replica.subjectivelyDown) {
            return "it is down";
        } else if (!replica.link.isConnected()) {
            return "there is no connection to it";
        } else if (now - replica.link.aliveAt > VALID_PINGS * sentinel.millis(Timing.PING_PERIOD)) {
            return "it has not answered for " + (now - replica.link.aliveAt) + " ms";
        } else if (replica.priority == 0) {
            return "its priority is 0";
        } else if (now - replica.infoAt > validInfo) {
            return "its last INFO is too old";
        } else if (replica.masterLinkDownMillis > masterDown + LINK_DOWN_FACTOR * master.settings.downAfterMillis) {
            return "its data is too old: it lost its master " + replica.masterLinkDownMillis / 1000 + " s ago";
        }
        return null;
    }
}
