package org.clusterarium.views.operation;

import java.util.Optional;
import org.clusterarium.views.moment.MomentViewModel;

/** Why a deployment cannot be worked on now; each has a way out in the texts. */
public enum Obstacle {
    NO_DEPLOYMENT,
    /** A recording or a simulation: there is no port to work through. */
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
    /** The cluster is being looked at. */
    LOOKING;

    /** Why nothing can be planned for the deployment shown; empty if it can. Observing is enough. */
    public static Optional<Obstacle> toPlan(MomentViewModel moment) {
        if (moment.operations().isEmpty()) {
            return Optional.of(moment.deployment().get().isEmpty() ? NO_DEPLOYMENT : NO_OPERATIONS);
        }
        return moment.live().get() ? Optional.empty() : Optional.of(NOT_LIVE);
    }
}
