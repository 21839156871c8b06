package org.clusterarium.simulator.invariant;

import org.clusterarium.model.text.WireNames;
import org.clusterarium.simulator.engine.SimulationObserver;

/**
 * A property that must hold in every run, with any faults. It watches the run event by event, from outside of the nodes, and throws
 * {@link InvariantViolation} at the event that breaks it.
 */
public sealed interface Invariant extends SimulationObserver
        permits AtMostOneOwnerPerSlotAfterConvergence,
                ConfigEpochsBecomeDistinct,
                CurrentEpochNeverDecreases,
                FailNeedsMajorityOfMasters,
                LeaderNeedsMajorityOfSentinels,
                ObjectiveDownNeedsQuorum,
                OneFailoverLeaderPerEpoch,
                OneVotePerEpoch,
                PromotionNeedsMajorityOfVotes {
    /** Name for people and reports. */
    default String name() {
        return WireNames.of(this);
    }

    /** Checks what must be true at rest. Called once all faults are healed and the cluster has had time to settle. */
    default void converged() {}

    /** Creates the exception that ends the run because this property does not hold. */
    default InvariantViolation violated(String what) {
        return new InvariantViolation(name(), what);
    }
}
