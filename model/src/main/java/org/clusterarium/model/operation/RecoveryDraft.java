package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;

/** Collects the parts of a {@link Recovery} while the advisors go through the steps, the last step first. */
final class RecoveryDraft {
    final List<StepAdvice> advice = new ArrayList<>();

    /** Steps that clean up half-done work before a rollback begins. */
    final List<PlanStep> toComplete = new ArrayList<>();

    final List<PlanStep> done = new ArrayList<>();

    /** What the interruption has left half done in the cluster. */
    final List<Reason> left = new ArrayList<>();

    /** Steps that failures have made final, such as completed moves whose target shard has no live node. */
    final List<PlanStep> stranded = new ArrayList<>();

    private final OperationState state;

    RecoveryDraft(OperationState state) {
        this.state = state;
    }

    /** Brings all lists into the order of the steps. */
    void reverse() {
        List.of(advice, toComplete, done, left, stranded).forEach(Collections::reverse);
    }

    void block(OperationStep step, ReasonCode why, Object fact) {
        block(step, Reason.of(why, fact));
    }

    void block(OperationStep step, Reason why) {
        add(new StepAdvice(step, StepAdvice.Verdict.BLOCKED, step.step(), Optional.of(why)));
    }

    void add(OperationStep step, StepAdvice.Verdict verdict, PlanStep resumeAs) {
        add(new StepAdvice(step, verdict, resumeAs, Optional.empty()));
    }

    private void add(StepAdvice one) {
        if (state.status(one.step().number()) != StepStatus.DONE) {
            advice.add(one);
        }
    }
}
