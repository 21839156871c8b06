package org.clusterarium.views.operation;

import java.util.List;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.Risk;

/**
 * A confirmation that is required before a plan runs.
 *
 * @param deployment the name of what would be changed
 * @param production whether the deployment is labelled PROD
 * @param dangers the risks of the highest level
 * @param needsName whether the user must type the name of the deployment
 * @param action what is done once the user has agreed
 */
public record Confirmation(
        Verb verb,
        Plan plan,
        String deployment,
        boolean production,
        List<Risk> dangers,
        boolean needsName,
        Runnable action) {

    /** What would be done with the plan. */
    public enum Verb {
        APPLY,
        RESUME,
        ROLL_BACK
    }
}
