package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** Failover phase {@code select_slave}: chooses the best replica once all have reported their offsets, or after waiting one second. */
record SelectReplica(SentinelContext sentinel, ReplicaChoice choice, FailoverPhase next) implements FailoverPhase {
    @Override
    public String shownName() {
        return "select_slave";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        boolean mayWait = sentinel.now() - failover.stepSince() <= sentinel.millis(Timing.PING_PERIOD);
        if (mayWait && !choice.hasFreshInfo(failover.master(), failover.stepSince())) {
            return this;
        }
        KnownReplica best = choice.best(failover.master());
        if (best == null) {
            sentinel.events.warning("-failover-abort-no-good-slave", failover.master());
            return null;
        }
        sentinel.events.warning("+selected-slave", best);
        failover.promote(best);
        sentinel.events.notice("+failover-state-send-slaveof-noone", best);
        return next;
    }
}
