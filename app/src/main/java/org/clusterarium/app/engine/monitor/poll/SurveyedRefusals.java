package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SharedSurveys;

/**
 * Adds the refusals of writes to the snapshots that only surveys can prove. Most servers do not show CLIENT PAUSE WRITE in INFO, and whether a failed snapshot
 * stops writes depends on settings. Polls alone would leave both out of the timeline and the story. Not thread-safe.
 */
final class SurveyedRefusals {
    /** A survey says nothing about a later time than this. During an outage, surveys follow each other much sooner. */
    private static final long VALID_MICROS = 15_000_000;

    /** The length of the PING that a master sends to its replicas, also during a pause. */
    private static final int PING_BYTES = 14;

    private final SharedSurveys surveys;
    private Optional<SharedSurveys.Run> lastRun = Optional.empty();
    private long validUntilMicros;

    /** The status of each paused master in the first poll after the survey. */
    private final Map<NodeId, NodeStatus> paused = new HashMap<>();
    /** The servers that accept writes after a failed snapshot, by the settings of the last survey. By default, servers do not. */
    private final Set<NodeId> tolerant = new HashSet<>();

    SurveyedRefusals(SharedSurveys surveys) {
        this.surveys = surveys;
    }

    /** Returns the snapshot with {@link WriteObstacle#PAUSED} at each master that is still paused, and with {@link WriteObstacle#MISCONF} where that applies. */
    DeploymentSnapshot addTo(DeploymentSnapshot polled) {
        readNewSurvey(polled);
        paused.keySet().removeIf(master -> polled.timeMicros() > validUntilMicros || hasEnded(master, polled));
        if (paused.isEmpty() && polled.nodes().values().stream().noneMatch(this::isMisconfigured)) {
            return polled;
        }
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(polled.nodes());
        nodes.replaceAll((id, status) -> paused.containsKey(id) ? status.with(WriteObstacle.PAUSED) : status);
        nodes.replaceAll((id, status) -> isMisconfigured(status) ? status.with(WriteObstacle.MISCONF) : status);
        return polled.withNodes(nodes);
    }

    private boolean isMisconfigured(NodeStatus status) {
        return lastRun.isPresent()
                && status.obstacles().contains(WriteObstacle.SNAPSHOT)
                && !tolerant.contains(status.id());
    }

    /** Whether the last snapshot had a paused master. Heartbeats cannot see the end of a pause. */
    boolean isAnyPaused() {
        return !paused.isEmpty();
    }

    /** A pause is over when a client has written. That is known sooner than the next survey. Waiting clients that vanish may just have given up. */
    private boolean hasEnded(NodeId master, DeploymentSnapshot polled) {
        NodeStatus status = polled.nodes().get(master);
        if (status == null || !status.reachable()) {
            return true;
        }
        NodeStatus before = Objects.requireNonNull(paused.get(master));
        return (status.replicationOffset() - before.replicationOffset()) % PING_BYTES != 0
                || status.keys() != before.keys();
    }

    private void readNewSurvey(DeploymentSnapshot polled) {
        Optional<SharedSurveys.Run> run =
                surveys.latest().filter(one -> one.result().state() == Future.State.SUCCESS);
        if (run.isEmpty() || run.equals(lastRun)) {
            return;
        }
        lastRun = run;
        validUntilMicros = polled.timeMicros() + VALID_MICROS;
        paused.clear();
        ClusterObservation seen = run.get().result().join().observation();
        seen.facts().forEach((node, state) -> {
            if (WriteCheck.stopsWritesOnSnapshotError(seen.settingsOf(node))) {
                tolerant.remove(node);
            } else {
                tolerant.add(node);
            }
            Set<WriteObstacle> inInfo = state.info().map(NodeInfo::obstacles).orElse(Set.of());
            if (state.obstacles().contains(WriteObstacle.PAUSED) && !inInfo.contains(WriteObstacle.PAUSED)) {
                Optional.ofNullable(polled.nodes().get(node)).ifPresent(status -> paused.put(node, status));
            }
        });
    }
}
