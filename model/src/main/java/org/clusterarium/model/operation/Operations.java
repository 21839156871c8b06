package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.Harm;

/**
 * Starts, pauses, resumes and undoes plans on a deployment, one at a time. Safe to call from any thread; no method blocks. A stage fails with an
 * {@link IllegalStateException} whose message tells the user what happened and what to do.
 */
public interface Operations {

    /** Reads the servers on which these operations run. */
    Inspection inspection();

    /**
     * Begins to carry out a plan; the stage ends when it has begun. Fails, and changes nothing, while another operation is under way
     * or was left unfinished, when the mode permits no changes, and when the plan does not fit the cluster any more. An operation that has failed is
     * cancelled first.
     *
     * @param accepted the harms that the user has accepted
     */
    CompletionStage<OperationProgress> start(Plan plan, OperationPace pace, MoveMethod method, Set<Harm> accepted);

    /** Begins a plan for which the user has accepted no harm. */
    default CompletionStage<OperationProgress> start(Plan plan, OperationPace pace, MoveMethod method) {
        return start(plan, pace, method, Set.of());
    }

    /** Begins a plan whose slots, if it has any, move key by key. */
    default CompletionStage<OperationProgress> start(Plan plan, OperationPace pace) {
        return start(plan, pace, MoveMethod.KEY_BY_KEY);
    }

    /** The operation under way, or the last one that ended since the deployment was opened. A cheap read for every frame. */
    Optional<OperationProgress> current();

    /** Asks for a stop at the next safe point. Does nothing while nothing is under way. */
    void pause();

    /** Resumes the operation after a pause or a failure. */
    void resume();

    /** Requests cancellation at the next safe point. Moved slots stay moved; {@link RecoveryAdvisor} can plan a rollback. */
    void cancel();

    /** Asks the servers whether the moves of the current operation may be rolled back. The stage fails if that could bring old values back. Changes nothing. */
    CompletionStage<Void> checkRollback();

    /** Changes the rate limits, from the next command on. */
    void setPace(OperationPace pace);

    /** Confirms that the user has finished working on the host of {@link org.clusterarium.model.plan.PlanStep.HandOver}, so that the operation continues. */
    void proceed();

    /** Operations on this cluster whose application ended before they did, the newest first. */
    CompletionStage<List<UnfinishedOperation>> unfinished();

    /** Resumes an unfinished operation. */
    CompletionStage<OperationProgress> resumeUnfinished(String id, OperationPace pace);

    /** Rolls back an unfinished operation, as far as possible. */
    CompletionStage<OperationProgress> rollBackUnfinished(String id, OperationPace pace);

    /** Marks an unfinished operation as cancelled. Deletes nothing except copies of keys that did not move. */
    CompletionStage<Void> abandon(String id);
}
