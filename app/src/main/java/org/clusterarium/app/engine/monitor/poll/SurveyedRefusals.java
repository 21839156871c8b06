package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SharedSurveys;

/**
 * Adds {@link WriteObstacle#MISCONF} to the snapshots. Whether a failed snapshot stops writes depends on settings that only surveys read, so polls alone would leave it
 * out of the timeline and the story. Not thread-safe.
 */
final class SurveyedRefusals {
    private final SharedSurveys surveys;
    private Optional<SharedSurveys.Run> lastRun = Optional.empty();
    /** The servers that accept writes after a failed snapshot, by the settings of the last survey. By default, servers do not. */
    private final Set<NodeId> tolerant = new HashSet<>();

    private final Set<NodeId> withAcl = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Set<WriteObstacle>> replicasForbid = new HashMap<>();

    SurveyedRefusals(SharedSurveys surveys) {
        this.surveys = surveys;
    }

    DeploymentSnapshot addTo(DeploymentSnapshot polled) {
        readNewSurvey();
        return polled.withObstacle(WriteObstacle.MISCONF, this::isMisconfigured);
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

    private boolean isMisconfigured(NodeStatus status) {
        return lastRun.isPresent()
                && status.obstacles().contains(WriteObstacle.SNAPSHOT)
                && !tolerant.contains(status.id());
    }

    private void readNewSurvey() {
        Optional<SharedSurveys.Run> run =
                surveys.latest().filter(one -> one.result().state() == Future.State.SUCCESS);
        if (run.isEmpty() || run.equals(lastRun)) {
            return;
        }
        lastRun = run;
        ClusterObservation seen = run.get().result().join().observation();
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
            if (WriteCheck.stopsWritesOnSnapshotError(seen.settingsOf(node))) {
                tolerant.remove(node);
            } else {
                tolerant.add(node);
            }
        }
    }
}
