package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.ReadingProgress;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RestorePlanner.RestoreFacts;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Port to the work that can be done on a deployment: looking closely, carrying out plans, one at a time, and what earlier sessions left
 * unfinished. Safe to call from any thread; nothing blocks. Stages fail with an {@link IllegalStateException} whose message is for people:
 * what happened, and the way out.
 */
public interface Operations {
    /**
     * Asks every node for its own view, INFO and configuration, and counts what slots hold.
     *
     * @param measures to be taken besides; {@link Measure#SLOTS} costs nothing
     */
    CompletionStage<ClusterSurvey> survey(Set<Measure> measures);

    /** Surveys all nodes, and reports its progress to a user who waits for it. */
    default CompletionStage<ClusterSurvey> survey(Set<Measure> measures, SurveyProgress progress) {
        return survey(measures);
    }

    /**
     * Looks at the slots that a plan moves, before it begins: how much they hold, which of their keys are big, and by which commands they would move.
     * Takes seconds where there are many keys, for it must not slow the clients of the servers down.
     *
     * @param progress counts the keys that were looked at
     */
    CompletionStage<MoveContents> contents(Plan plan, SurveyProgress progress);

    /** Asks all nodes what is slow, busy or different. */
    <T> CompletionStage<T> investigate(Function<Investigator, T> questions);

    /** Reads all keys and adds them up, because a user has asked for it. Also works without the right to operate. */
    CompletionStage<KeyInventory> keySpace(KeyOrigin origin, ReadingProgress progress);

    /**
     * Plans a value of a configuration option. Nothing is changed yet.
     *
     * @param nodes by host and port, as an investigation names them
     */
    CompletionStage<Plan> configure(String option, String value, Set<String> nodes);

    /** Asks a server that is no member whether it could become one: fails if it holds keys, knows other nodes, or is no cluster node. */
    CompletionStage<EmptyNode> candidate(NodeAddress address);

    /**
     * How many keys each database of a server outside the cluster has; those without keys are left out. An import from there logs in the same way, as
     * long as the deployment is open: nothing of it is written down.
     *
     * @param user empty for the default user
     * @param secrets with the password of the server, if it asks for one
     */
    CompletionStage<SortedMap<Integer, Long>> databases(NodeAddress source, String user, Secrets secrets);

    /**
     * Reads all files of a backup, and asks the nodes what they can read. Fails if a file is missing or damaged.
     *
     * @param folder empty for the one where this program saves its backups
     */
    CompletionStage<RestoreFacts> backup(String folder);

    /**
     * Begins to carry out a plan; the stage ends when it has begun. Fails, and changes nothing, while another operation is under way
     * or was left unfinished, when the mode permits no changes, and when the plan does not fit the cluster any more. An operation that has failed is
     * cancelled first.
     */
    CompletionStage<OperationProgress> start(Plan plan, OperationPace pace);

    /** The operation under way, or the last one that ended since the deployment was opened. A cheap read for every frame. */
    Optional<OperationProgress> current();

    /** Asks for a stop at the next safe point. Does nothing while nothing is under way. */
    void pause();

    /** Goes on after a pause or a failure. */
    void resume();

    /** Asks for the end at the next safe point; what was moved stays moved, and {@link RecoveryAdvisor} knows the way back. */
    void cancel();

    /** Changes how hard the servers are driven, from the next command on. */
    void setPace(OperationPace pace);

    /** The person has done with the host of {@link org.clusterarium.model.plan.PlanStep.HandOver}: the operation goes on. */
    void proceed();

    /** Operations on this cluster whose application ended before they did, the newest first. */
    CompletionStage<List<UnfinishedOperation>> unfinished();

    /** Goes on with one that was left. */
    CompletionStage<OperationProgress> resumeUnfinished(String id, OperationPace pace);

    /** Takes one that was left back, as far as there is a way. */
    CompletionStage<OperationProgress> rollBackUnfinished(String id, OperationPace pace);

    /** Counts one that was left as cancelled; takes nothing away but copies of keys that did not move. */
    CompletionStage<Void> leave(String id);
}
