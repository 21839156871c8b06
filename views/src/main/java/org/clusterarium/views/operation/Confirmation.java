package org.clusterarium.views.operation;

import org.clusterarium.model.plan.Plan;

/**
 * A confirmation that is required before a plan runs.
 *
 * @param deployment the name of what would be changed
 * @param production whether the deployment is labelled PROD
 * @param dangerous whether the plan has a risk of the highest level
 * @param needsName whether the user must type the name of the deployment
 * @param action what is done once the user has agreed
 */
public record Confirmation(
        Verb verb,
        Plan plan,
        String deployment,
        boolean production,
        boolean dangerous,
        boolean needsName,
        Runnable action) {

    /** What would be done with the plan. */
    public enum Verb {
        APPLY,
        RESUME,
        ROLL_BACK
    }
}
