package org.clusterarium.views.operation;

import java.util.Optional;
import org.clusterarium.views.moment.MomentViewModel;

/** Why a deployment cannot be changed now. The message of each value names a remedy. */
public enum Obstacle {
    NO_DEPLOYMENT,
    /** The deployment offers no operations, as with a recording or a simulation. */
    NO_OPERATIONS,
    /** The window shows the past. */
    NOT_LIVE,
    /** The connection only observes. */
    OBSERVE,
    /** An operation is under way, or has stopped and waits for a decision. */
    UNDER_WAY,
    /** An earlier session left an operation unfinished. */
    LEFT_BEHIND,
    /** The plan no longer fits the cluster. */
    STALE,
    /** The user has not accepted a harm of the plan. */
    UNACCEPTED,
    NOTHING_STAGED,
    /** The cluster is being surveyed. */
    LOOKING;

    /** Why nothing can be planned for the deployment shown; empty if it can. Observing is enough. */
    public static Optional<Obstacle> toPlan(MomentViewModel moment) {
        if (moment.operations().isEmpty()) {
            return Optional.of(moment.deployment().get().isEmpty() ? NO_DEPLOYMENT : NO_OPERATIONS);
        }
        return moment.live().get() ? Optional.empty() : Optional.of(NOT_LIVE);
    }
}
