package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** Failover phase {@code send_slaveof_noone}: promotes the chosen replica, or asks the master to hand over to it, as soon as that server is reachable. */
record OrderPromotion(SentinelContext sentinel, RoleCommands orders, FailoverPhase next) implements FailoverPhase {
    @Override
    public String shownName() {
        return "send_slaveof_noone";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        KnownReplica promoted = failover.promoted();
        boolean isSent = promoted != null
                && (failover.isCoordinated()
                        ? orders.handOver(failover.master(), promoted.address)
                        : orders.follow(promoted, null));
        if (promoted != null && isSent) {
            sentinel.events.notice("+failover-state-wait-promotion", promoted);
            return next;
        }
        return WaitForPromotion.unlessTimedOut(sentinel, failover, this);
    }
}
