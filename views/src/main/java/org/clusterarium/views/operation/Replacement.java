package org.clusterarium.views.operation;

import org.clusterarium.model.plan.Plan;

/**
 * A plan that would replace the staged one, and waits for the user's answer.
 *
 * @param afterwards runs when the plan is staged
 */
public record Replacement(Plan staged, Plan offered, Runnable afterwards) {}
