package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** A failover of a master that this Sentinel leads or wants to lead. */
final class Failover {
    /** Why the failover was started. */
    enum Reason {
        MASTER_DOWN,
        /** An operator asked for it: no vote is needed, and the master need not be down. */
        ORDERED,
        /** An operator asked a living master to hand over, as Valkey 9 can; the Sentinels vote. */
        COORDINATED
    }

    private final MonitoredMaster master;
    private final long epoch;
    private final Reason reason;
    private final long startedAt;
    private FailoverPhase step;
    private long stepSince;
    private @Nullable KnownReplica promoted;
    private boolean promotionSeen;

    /**
     * @param epoch in which votes are asked for
     */
    Failover(MonitoredMaster master, long epoch, Reason reason, FailoverPhase first, long now) {
        this.master = master;
        this.epoch = epoch;
        this.reason = reason;
        this.step = first;
        this.startedAt = now;
        this.stepSince = now;
    }

    MonitoredMaster master() {
        return master;
    }

    long epoch() {
        return epoch;
    }

    boolean isForced() {
        return reason == Reason.ORDERED;
    }

    /** Whether the master itself hands over, so that nothing is lost. */
    boolean isCoordinated() {
        return reason == Reason.COORDINATED;
    }

    /** When the failover started, in Unix milliseconds. */
    long startedAt() {
        return startedAt;
    }

    FailoverPhase step() {
        return step;
    }

    /** When the present step began, in Unix milliseconds. */
    long stepSince() {
        return stepSince;
    }

    void enter(FailoverPhase next, long now) {
        step = next;
        stepSince = now;
    }

    /** The replica that is to be the master; null until one is chosen. */
    @Nullable
    KnownReplica promoted() {
        return promoted;
    }

    void promote(KnownReplica chosen) {
        promoted = chosen;
    }

    /** Whether the chosen replica reports the master role. From then on clients are sent there, and the failover cannot be aborted. */
    boolean isPromotionSeen() {
        return promotionSeen;
    }

    void promotionSeen() {
        promotionSeen = true;
    }
}
