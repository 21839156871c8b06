package org.clusterarium.model.operation;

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
 * Reads the servers of a deployment, and never changes them. Safe to call from any thread; no method blocks. A stage fails with an
 * {@link IllegalStateException} whose message tells the user what happened and what to do.
 */
public interface Inspection {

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
}
