package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.protocol.sentinel.KnownReplica.Following;
import org.jspecify.annotations.Nullable;

/**
 * {@code reconf_slaves}: the other replicas are told to follow the new master, at most {@code parallel-syncs} at a time, because a replica that synchronises may
 * not answer its clients.
 */
record ReconfigureReplicas(SentinelContext sentinel, ServerOrders orders, FailoverPhase next) implements FailoverPhase {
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
        tellNext(failover, promoted);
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
            tellAllOthers(failover, promoted);
        }
        return next;
    }

    private static boolean isAwaited(KnownReplica replica, KnownReplica promoted) {
        return replica != promoted && replica.following != Following.DONE && !replica.subjectivelyDown;
    }

    /** Stops waiting for a replica that has not started to follow the new master in time. It is corrected later. */
    private void giveUpIfSlow(KnownReplica replica) {
        if (replica.following == Following.TOLD
                && sentinel.now() - replica.toldAt > sentinel.millis(Timing.SLAVE_RECONF_TIMEOUT)) {
            sentinel.events.notice("-slave-reconf-sent-timeout", replica);
            replica.following = Following.DONE;
        }
    }

    private void tellNext(Failover failover, KnownReplica promoted) {
        MonitoredMaster master = failover.master();
        long busy = master.replicas.values().stream()
                .filter(replica -> replica.following.isUnderWay())
                .count();
        for (KnownReplica replica : master.replicas.values()) {
            boolean free = replica != promoted && replica.following == Following.AS_BEFORE;
            if (free && busy < master.settings.parallelSyncs && tell(replica, promoted, "+slave-reconf-sent")) {
                busy++;
            }
        }
    }

    private void tellAllOthers(Failover failover, KnownReplica promoted) {
        for (KnownReplica replica : failover.master().replicas.values()) {
            if (replica != promoted && replica.following == Following.AS_BEFORE) {
                tell(replica, promoted, "+slave-reconf-sent-be");
            }
        }
    }

    private boolean tell(KnownReplica replica, KnownReplica promoted, String event) {
        if (!orders.follow(replica, promoted.address)) {
            return false;
        }
        replica.following = Following.TOLD;
        replica.toldAt = sentinel.now();
        sentinel.events.notice(event, replica);
        return true;
    }
}
