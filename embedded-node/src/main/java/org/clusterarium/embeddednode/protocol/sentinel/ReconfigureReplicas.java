package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.protocol.sentinel.KnownReplica.ReconfState;
import org.jspecify.annotations.Nullable;

/**
 * {@code reconf_slaves}: the other replicas are told to follow the new master, at most {@code parallel-syncs} at a time, because a replica that synchronises may
 * not answer its clients.
 */
record ReconfigureReplicas(SentinelContext sentinel, RoleCommands orders, FailoverPhase next) implements FailoverPhase {
    @Override
    public String shownName() {
        return "reconf_slaves";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        MonitoredMaster master = failover.master();
        KnownReplica promoted = failover.promoted();
        if (promoted == null) {
            return null;
        }
        for (KnownReplica replica : master.replicas.values()) {
            if (replica != promoted) {
                giveUpIfSlow(replica);
            }
        }
        reconfigureNext(failover, promoted);
        if (promoted.subjectivelyDown) {
            return this;
        }
        boolean late = sentinel.now() - failover.stepSince() > master.settings.failoverTimeoutMillis;
        if (!late && master.replicas.values().stream().anyMatch(replica -> isAwaited(replica, promoted))) {
            return this;
        }
        if (late) {
            sentinel.events.warning("+failover-end-for-timeout", master);
        }
        sentinel.events.warning("+failover-end", master);
        if (late) {
            reconfigureRemaining(failover, promoted);
        }
        return next;
    }

    private static boolean isAwaited(KnownReplica replica, KnownReplica promoted) {
        return replica != promoted && replica.reconfState != ReconfState.DONE && !replica.subjectivelyDown;
    }

    /** Stops waiting for a replica that has not started to follow the new master in time. It is corrected later. */
    private void giveUpIfSlow(KnownReplica replica) {
        if (replica.reconfState == ReconfState.TOLD
                && sentinel.now() - replica.reconfSentAt > sentinel.millis(Timing.SLAVE_RECONF_TIMEOUT)) {
            sentinel.events.notice("-slave-reconf-sent-timeout", replica);
            replica.reconfState = ReconfState.DONE;
        }
    }

    private void reconfigureNext(Failover failover, KnownReplica promoted) {
        MonitoredMaster master = failover.master();
        long busy = master.replicas.values().stream()
                .filter(replica -> replica.reconfState.isUnderWay())
                .count();
        for (KnownReplica replica : master.replicas.values()) {
            boolean free = replica != promoted && replica.reconfState == ReconfState.AS_BEFORE;
            if (free && busy < master.settings.parallelSyncs && reconfigure(replica, promoted, "+slave-reconf-sent")) {
                busy++;
            }
        }
    }

    private void reconfigureRemaining(Failover failover, KnownReplica promoted) {
        for (KnownReplica replica : failover.master().replicas.values()) {
            if (replica != promoted && replica.reconfState == ReconfState.AS_BEFORE) {
                reconfigure(replica, promoted, "+slave-reconf-sent-be");
            }
        }
    }

    private boolean reconfigure(KnownReplica replica, KnownReplica promoted, String event) {
        if (!orders.follow(replica, promoted.address)) {
            return false;
        }
        replica.reconfState = ReconfState.TOLD;
        replica.reconfSentAt = sentinel.now();
        sentinel.events.notice(event, replica);
        return true;
    }
}
