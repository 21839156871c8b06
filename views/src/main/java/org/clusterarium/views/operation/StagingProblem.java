package org.clusterarium.views.operation;

import java.util.Optional;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.Failures;

/**
 * Why something about a plan did not work.
 *
 * @param detail what the port said; may name nodes by their ids; may be empty
 * @param reason of the planner, in the place of the detail
 */
public record StagingProblem(Kind kind, String detail, Optional<Reason> reason) {
    StagingProblem(Kind kind, String detail) {
        this(kind, detail, Optional.empty());
    }

    /** What did not work. */
    public enum Kind {
        /** The deployment cannot be changed: there is no port to do it. */
        NO_OPERATIONS,
        /** The cluster could not be looked at. */
        SURVEY_FAILED,
        /** What was asked for cannot be planned. */
        IMPOSSIBLE,
        /** The staged plan does more than moving slots, so that nothing can be dragged into it. */
        NOT_COMBINABLE,
        /** The operation was not begun. */
        NOT_STARTED
    }

    static StagingProblem of(Kind kind, Throwable failure) {
        Throwable cause = Failures.cause(failure);

        if (cause instanceof RefusedException refused) {
            return new StagingProblem(kind, "", Optional.of(refused.reason()));
        }
        return new StagingProblem(kind, Failures.message(cause));
    }
}
