package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;

/**
 * What can be done about an interrupted operation.
 *
 * @param steps advice for every step that is not known to be done, in order
 * @param rollBack the way back: first what is half moved is brought to its end, for only then can it go back without a key being out of reach;
 *     then all that was done is undone
 * @param irreversible steps that the way back does not take back, or not wholly
 * @param left what is half done and stays so if nothing is done about it; empty means that leaving it does no harm
 */
public record Recovery(List<StepAdvice> steps, Plan rollBack, List<PlanStep> irreversible, List<Reason> left) {
    public Recovery {
        steps = List.copyOf(steps);
        irreversible = List.copyOf(irreversible);
        left = List.copyOf(left);
    }

    /**
     * The way back, if it reaches all that was begun.
     *
     * @throws RefusedException while a node does not answer that may have a part of it
     */
    public Plan wayBack() {
        left.stream()
                .filter(reason -> reason.what() == PlanObstacle.MAY_BE_HALF_MOVED)
                .findFirst()
                .ifPresent(reason -> {
                    throw noWayBack(reason);
                });
        return rollBack;
    }

    /** The refusal to go back while slots may still be on their way. */
    public static RefusedException noWayBack(Reason reason) {
        return new RefusedException("There is no way back yet: " + reason.text(), reason);
    }

    public boolean canResume() {
        return steps.stream().noneMatch(step -> step.verdict() == StepAdvice.Verdict.BLOCKED);
    }

    /** Whether nothing is left to do: the interruption came after the last command. */
    public boolean isComplete() {
        return canResume() && steps.stream().noneMatch(StepAdvice::isOpen);
    }

    /**
     * What an interrupted operation's step needs, given the cluster as it is.
     *
     * @param resumeAs the step as it must be carried out now: with the nodes that have taken the place of others meanwhile, and without the slots
     *     that have arrived and are told to both ends
     * @param reason why it is blocked; empty otherwise
     */
    public record StepAdvice(OperationStep step, Verdict verdict, PlanStep resumeAs, Optional<Reason> reason) {
        /** What is to be done. */
        public enum Verdict {
            /** Nothing: the cluster is as the step wanted it. */
            ALREADY_DONE,
            /** Carry it out; it was not begun. */
            TO_DO,
            /** Carry it out again: it was begun and left something half done, which doing it again completes. */
            TO_COMPLETE,
            /** Nothing: the nodes that it is about are gone. */
            NOT_NEEDED,
            /** It cannot be carried out now. */
            BLOCKED
        }

        /** Whether the step is to be carried out. */
        public boolean isOpen() {
            return verdict == Verdict.TO_DO || verdict == Verdict.TO_COMPLETE;
        }

        /** Returns the advice for the cluster as it will be when the step's turn comes. */
        StepAdvice revised(StepRevision revision) {
            Verdict revised = revision.obstacle().isPresent()
                    ? Verdict.BLOCKED
                    : revision.needed() ? verdict : Verdict.NOT_NEEDED;
            return new StepAdvice(step, revised, revision.step(), revision.obstacle());
        }
    }
}
