package org.clusterarium.model.preview;

import org.clusterarium.model.text.WireName;

/** What Kubernetes or an operator will undo of a plan. */
public sealed interface KubernetesRisk extends Risk.OfPods {
    /**
     * An operator on Kubernetes will undo a change of the plan.
     *
     * @param pause the command that pauses the operator; empty if none is known
     */
    @WireName("OperatorUndoes")
    @Risk.Rated(Risk.Level.MEDIUM)
    record OperatorUndoes(String operator, OperatorHabit habit, String pause) implements KubernetesRisk {}

    /** Pods get their configuration from ConfigMaps and Secrets, so a changed option or password lasts only until they restart. */
    @WireName("RestartUndoes")
    @Risk.Rated(Risk.Level.MEDIUM)
    record RestartUndoes() implements KubernetesRisk {}
}
