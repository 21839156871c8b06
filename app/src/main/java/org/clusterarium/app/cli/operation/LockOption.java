package org.clusterarium.app.cli.operation;

import java.util.Optional;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.operation.run.PlanLock;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import picocli.CommandLine.Option;

/** The {@code --take-lock} option, and the lock of a command. */
final class LockOption {
    @Option(
            names = "--take-lock",
            description = "Take the lock of the cluster from a program that has been silent for "
                    + LockRival.SILENT_SECONDS + " seconds.")
    private boolean takesFromSilent;

    /** Takes the lock if the plan needs it. */
    ClusterLock take(Session session, Plan plan) {
        return of(session).take(plan, takesFromSilent);
    }

    /** Refuses if another program has the lock and would keep it. */
    void requireFree(Session session) {
        Optional<LockRival> holder = of(session).holder().filter(rival -> !(takesFromSilent && rival.isSilent()));
        if (holder.isPresent()) {
            throw new ClusterLock.HeldException(holder.get());
        }
    }

    /** Frees the lock of a silent holder although there is nothing to change. The window and {@code migrate} have no option for that. */
    void takeAndRelease(Session session, PlanKind kind) {
        if (takesFromSilent) {
            session.gateway()
                    .lock(session.addresses(), ClusterLock.claimFor(kind), true)
                    .close();
        }
    }

    private static PlanLock of(Session session) {
        return new PlanLock(session.gateway(), session.gateway().routes(), session.addresses());
    }
}
