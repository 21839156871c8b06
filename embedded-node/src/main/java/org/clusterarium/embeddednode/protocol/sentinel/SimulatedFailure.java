package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;

/** SENTINEL SIMULATE-FAILURE: ends this Sentinel at the two moments of a failover where losing its leader is worst. */
final class SimulatedFailure {
    static final String ELECTION = "crash-after-election";
    static final String PROMOTION = "crash-after-promotion";
    private static final int EXIT_CODE = 99;

    private final SentinelContext sentinel;
    boolean atElection;
    boolean atPromotion;

    SimulatedFailure(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void afterElection() {
        crashIf(atElection);
    }

    void afterPromotion() {
        crashIf(atPromotion);
    }

    private void crashIf(boolean wanted) {
        if (wanted) {
            sentinel.configuration.flush();
            sentinel.server.log(LogLevel.WARNING, "Exiting because of SENTINEL SIMULATE-FAILURE");
            sentinel.server.emit(new Effect.Exit(EXIT_CODE));
        }
    }

    /** Returns the flags as INFO shows them: 1 for the election, 2 for the promotion, or the sum of both. */
    int flags() {
        return (atElection ? 1 : 0) + (atPromotion ? 2 : 0);
    }
}
