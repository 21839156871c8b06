package org.clusterarium.model.plan;

import java.util.List;
import java.util.function.Function;

/** The stages of the change of a password, then those of its way back. */
public enum PasswordStage {
    /** The user gets the new password beside the old one. */
    ADD,
    /** Replicas and Sentinels log in with the new password. */
    USE,
    /** A person gives the new password to the applications. */
    AWAIT,
    /** The user loses all passwords but the new one. */
    REMOVE_OLD,
    USE_OLD,
    AWAIT_OLD,
    REMOVE_NEW;

    StepRule rule(Function<PasswordStage, PlanStep> step) {
        return switch (this) {
            // applications may use the new password from the moment at which it works
            case ADD -> undoneBy(List.of(step.apply(AWAIT_OLD), step.apply(REMOVE_NEW)));
            case USE -> undoneBy(List.of(step.apply(USE_OLD)));
            case AWAIT, AWAIT_OLD -> StepRule.needsNoUndo(Projection::noChange);
            case REMOVE_OLD, USE_OLD, REMOVE_NEW -> StepRule.irreversible(Projection::noChange);
        };
    }

    /** Once the old password is gone, a return to it would lock everybody out. */
    private static StepRule undoneBy(List<PlanStep> back) {
        return StepRule.reversible(Projection::noChange, undo -> undo.addUnlessTooLate(back));
    }
}
