package org.clusterarium.model.operation;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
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
import org.clusterarium.model.plan.Reason;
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
     * @param measures additional measurements; {@link Measure#SLOTS} costs nothing
     */
    CompletionStage<ClusterSurvey> survey(Set<Measure> measures);

    /** Surveys all nodes, and reports its progress to a user who waits for it. */
    default CompletionStage<ClusterSurvey> survey(Set<Measure> measures, SurveyProgress progress) {
        return survey(measures);
    }

    /**
     * Inspects the slots that a plan moves, before it begins: their size, their big keys, and the commands that would move them. Takes seconds with many keys,
     * because it must not slow down the servers' clients.
     *
     * @param progress counts the inspected keys
     */
    CompletionStage<MoveContents> contents(Plan plan, MoveMethod method, SurveyProgress progress);

    /** Asks whether both ends of each move of a plan have the same atomic migration. */
    CompletionStage<Boolean> canMoveAtomically(Plan plan);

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

    /** Checks whether a server outside the cluster can join it. Fails if it holds keys, knows other nodes, or is not a cluster node. */
    CompletionStage<EmptyNode> candidate(NodeAddress address);

    /**
     * Returns the key count of each non-empty database of a server outside the cluster. An import from there reuses this login while the deployment is open; it is
     * never saved.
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

    /** Why a repair must wait: a program has the lock for slots and members. Empty if none has, or if the servers do not tell. */
    default CompletionStage<Optional<Reason>> lockHolder() {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** Gives the connection the passwords for a plan that changes one: see {@link org.clusterarium.model.deployment.PasswordHolder}. */
    default void holdPasswords(char[] next, Optional<char[]> old) {}
}
