package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/**
 * Failover phase {@code wait_promotion}: waits until the chosen replica reports the master role in INFO.
 * Then the new address gets the epoch of this failover, the highest so far, and is announced to all Sentinels.
 */
record WaitForPromotion(
        SentinelContext sentinel,
        HelloExchange hello,
        Scripts scripts,
        SimulatedFailure failure,
        RoleCommands orders,
        FailoverPhase next)
        implements FailoverPhase {
    @Override
    public String shownName() {
        return "wait_promotion";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        KnownReplica promoted = failover.promoted();
        if (promoted == null || !promoted.reportsMaster) {
            return unlessTimedOut(sentinel, failover, this);
        }
        MonitoredMaster master = failover.master();
        master.configEpoch = failover.epoch();
        failover.promotionSeen();
        sentinel.configuration.changed();
        sentinel.events.warning("+promoted-slave", promoted);
        failure.afterPromotion();
        if (failover.isCoordinated()) {
            orders.settle(promoted);
            orders.settle(master);
        }
        sentinel.events.warning("+failover-state-reconf-slaves", master);
        scripts.addressChanged(master, true, master.address, promoted.address);
        hello.sendToAll(master);
        return next;
    }

    /** Returns the phase, or null to abort once it has lasted longer than {@code failover-timeout}. Aborting is still safe at this point. */
    static @Nullable FailoverPhase unlessTimedOut(SentinelContext sentinel, Failover failover, FailoverPhase step) {
        MonitoredMaster master = failover.master();
        if (sentinel.now() - failover.stepSince() <= master.settings.failoverTimeoutMillis) {
            return step;
        }
        sentinel.events.warning("-failover-abort-slave-timeout", master);
        return null;
    }
}
