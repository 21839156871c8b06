package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** Failover phase {@code wait_start}: waits until this Sentinel is elected leader. A forced failover needs no votes. */
record WaitForElection(SentinelContext sentinel, LeaderElection election, SimulatedFailure failure, FailoverPhase next)
        implements FailoverPhase {
    @Override
    public String shownName() {
        return "wait_start";
    }

    @Override
    public @Nullable FailoverPhase advance(Failover failover) {
        MonitoredMaster master = failover.master();
        if (!election.isWon(master, failover.epoch()) && !failover.isForced()) {
            long timeout = Math.min(sentinel.millis(Timing.ELECTION_TIMEOUT), master.settings.failoverTimeoutMillis);
            if (sentinel.now() - failover.startedAt() <= timeout) {
                return this;
            }
            sentinel.events.warning("-failover-abort-not-elected", master);
            return null;
        }
        sentinel.events.warning("+elected-leader", master);
        failure.afterElection();
        sentinel.events.warning("+failover-state-select-slave", master);
        return next;
    }
}
