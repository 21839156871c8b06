package org.clusterarium.views.wizard;

import org.clusterarium.model.plan.Plan;

/** The result of planning from a wizard's current choices: a plan, or the reason why there is none. */
public sealed interface WizardDraft {
    /** Something must be chosen or typed before anything can be planned. */
    record Missing(String hint) implements WizardDraft {}

    /**
     * The choices cannot be planned.
     *
     * @param field name of the field to blame
     */
    record Problem(String field, String text) implements WizardDraft {}

    /** The choices would change nothing. */
    record NoChange(String text) implements WizardDraft {}

    /** A plan that may be staged. */
    record Planned(Plan plan) implements WizardDraft {}
}
