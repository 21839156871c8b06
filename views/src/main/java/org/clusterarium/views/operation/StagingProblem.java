package org.clusterarium.views.operation;

import java.util.Optional;
import org.clusterarium.model.plan.Reason;

/** Why something about a plan did not work; the reason is empty where the kind says it all. */
public record StagingProblem(Kind kind, Optional<Reason> reason) {

    /** What did not work. */
    public enum Kind {
        /** The deployment does not support operations. */
        NO_OPERATIONS,
        /** The cluster could not be surveyed. */
        SURVEY_FAILED,
        /** What was asked for cannot be planned. */
        IMPOSSIBLE,

        /** The servers could not carry out the staged plan as they are now. */
        CANNOT_BEGIN,
        /** The operation was not begun. */
        NOT_STARTED
    }

    static StagingProblem of(Kind kind, Throwable failure) {
        return new StagingProblem(kind, Optional.of(Reason.of(failure)));
    }
}
