package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SharedSurveys;

/** What the latest survey has found out about the ACL of each server. Not thread-safe. */
final class SurveyedAcl {
    private final SharedSurveys surveys;
    private Optional<SharedSurveys.Run> lastRun = Optional.empty();

    private final Set<NodeId> withAcl = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Set<WriteObstacle>> replicasForbid = new HashMap<>();

    SurveyedAcl(SharedSurveys surveys) {
        this.surveys = surveys;
    }

    /** Whether the last survey could read the ACL of a server. Any thread may call this. */
    boolean showsAcl(NodeId node) {
        return withAcl.contains(node);
    }

    /** What the ACL of a server forbade to all users, if it was a replica at its last survey. */
    Set<WriteObstacle> forbiddenOnReplica(NodeId node) {
        readNewSurvey();
        return replicasForbid.getOrDefault(node, Set.of());
    }

    /** Takes the latest survey into account, if it is new. */
    void readNewSurvey() {
        Optional<SharedSurveys.Run> run =
                surveys.latest().filter(one -> one.result().state() == Future.State.SUCCESS);
        if (run.isEmpty() || run.equals(lastRun)) {
            return;
        }
        lastRun = run;
        ClusterObservation seen = run.get().result().resultNow().observation();
        for (NodeId node : seen.facts().keySet()) {
            if (seen.settingsOf(node).isEmpty()) {
                // a server that was busy has told no settings, so the earlier ones still count
                continue;
            }
            if (seen.settingsOf(node).containsKey(ConfigurationCheck.USERS)) {
                withAcl.add(node);
            } else {
                withAcl.remove(node);
            }
            boolean isReplica =
                    seen.factsOf(node).info().filter(info -> !info.master()).isPresent();
            replicasForbid.put(node, isReplica ? Set.copyOf(seen.factsOf(node).aclRefusals()) : Set.of());
        }
    }
}
