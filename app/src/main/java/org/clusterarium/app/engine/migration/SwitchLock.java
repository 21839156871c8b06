package org.clusterarium.app.engine.migration;

import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.RefusedException;

/** Keeps other programs from changing slots and members of both sides during a switch. The copying follows such changes, so it needs no lock. */
final class SwitchLock {
    private SwitchLock() {}

    /** @throws MigrationException before the switch, if another program has the lock of a side */
    static void during(Side from, Side to, Runnable change) {
        LockClaim claim = ClusterLock.claimFor(PlanKind.MIGRATION);
        try (ClusterLock _ = take(from, claim);
                ClusterLock _ = take(to, claim)) {
            change.run();
        }
    }

    private static ClusterLock take(Side side, LockClaim claim) {
        try {
            return side.lock(claim);
        } catch (ClusterLock.HeldException held) {
            LockClaim other = held.holder().claim();
            throw new MigrationException(
                    Kind.SWITCH_LOCKED,
                    side.name(),
                    Long.toString(other.process()),
                    other.user(),
                    held.holder().host(),
                    other.operation());
        } catch (RefusedException unreached) {
            throw new MigrationException(Kind.NO_ANSWER, side.name(), String.valueOf(unreached.getMessage()));
        }
    }
}
