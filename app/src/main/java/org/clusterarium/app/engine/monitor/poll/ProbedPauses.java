package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SharedSurveys;

/**
 * Adds the write pauses that surveys have found to the snapshots. Most servers do not show CLIENT PAUSE WRITE in INFO, so polls alone would leave it out of the
 * timeline and the story. Not thread-safe.
 */
final class ProbedPauses {
    /** A survey says nothing about a later time than this. During an outage, surveys follow each other much sooner. */
    private static final long VALID_MICROS = 15_000_000;

    private final SharedSurveys surveys;
    private Optional<SharedSurveys.Run> lastRun = Optional.empty();
    private long validUntilMicros;

    private final Map<NodeId, Pause> paused = new HashMap<>();

    /**
     * What a survey saw at a paused master.
     *
     * @param offset of its replication stream, which stands still during the pause; 0 if it has no stream
     */
    private record Pause(boolean hadWaitingClients, long offset) {}

    ProbedPauses(SharedSurveys surveys) {
        this.surveys = surveys;
    }

    /** Returns the snapshot with {@link WriteObstacle#PAUSED} at each master that is still paused. */
    DeploymentSnapshot addTo(DeploymentSnapshot polled) {
        readNewSurvey(polled.timeMicros());
        paused.keySet().removeIf(master -> polled.timeMicros() > validUntilMicros || hasEnded(master, polled));
        if (paused.isEmpty()) {
            return polled;
        }
        Map<NodeId, NodeStatus> nodes = new LinkedHashMap<>(polled.nodes());
        nodes.replaceAll((id, status) -> paused.containsKey(id) ? status.with(WriteObstacle.PAUSED) : status);
        return polled.withNodes(nodes);
    }

    /** A pause is over when the clients that were waiting have written. That is known sooner than the next survey. They may also just have given up. */
    private boolean hasEnded(NodeId master, DeploymentSnapshot polled) {
        NodeStatus status = polled.nodes().get(master);
        if (status == null || !status.reachable()) {
            return true;
        }
        Pause pause = Objects.requireNonNull(paused.get(master));
        return pause.hadWaitingClients()
                && !status.obstacles().contains(WriteObstacle.CLIENTS_WAIT)
                && (pause.offset() == 0 || status.replicationOffset() != pause.offset());
    }

    private void readNewSurvey(long nowMicros) {
        Optional<SharedSurveys.Run> run =
                surveys.latest().filter(one -> one.result().state() == Future.State.SUCCESS);
        if (run.isEmpty() || run.equals(lastRun)) {
            return;
        }
        lastRun = run;
        validUntilMicros = nowMicros + VALID_MICROS;
        paused.clear();
        run.get().result().join().observation().facts().forEach((node, state) -> {
            Set<WriteObstacle> inInfo = state.info().map(NodeInfo::obstacles).orElse(Set.of());
            if (state.obstacles().contains(WriteObstacle.PAUSED) && !inInfo.contains(WriteObstacle.PAUSED)) {
                paused.put(
                        node,
                        new Pause(
                                inInfo.contains(WriteObstacle.CLIENTS_WAIT),
                                state.info().map(NodeInfo::replicationOffset).orElse(0L)));
            }
        });
    }
}
