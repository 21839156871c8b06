package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.ReplicaBuffer;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.topology.NodeId;

/**
 * Plans a larger {@code client-output-buffer-limit} for masters whose full syncs keep failing. Writes during the sync overflow the replica's output buffer, and the
 * master disconnects it.
 */
final class BufferRepair {
    /** The default of servers for replicas: 256 MB. */
    private static final long DEFAULT_BYTES = 256L << 20;

    private final List<PlanStep> steps = new ArrayList<>();
    private final List<Reason> left = new ArrayList<>();

    BufferRepair(ClusterObservation observation) {
        HealthCheck.check(observation).stream()
                .filter(ReplicationFinding.CopyRepeats.class::isInstance)
                .map(ReplicationFinding.CopyRepeats.class::cast)
                .filter(finding -> finding.overflows() > 0 || finding.bufferBytes() > 0)
                .forEach(finding -> repair(finding, observation));
    }

    List<PlanStep> steps() {
        return steps;
    }

    List<Reason> left() {
        return left;
    }

    /** Raises the limit on the master and on the replica, which would have the same problem after a failover. */
    private void repair(ReplicationFinding.CopyRepeats finding, ClusterObservation observation) {
        long data = observation.factsOf(finding.master()).usedMemoryBytes();
        for (NodeId node : new TreeSet<>(List.of(finding.master(), finding.replica()))) {
            Optional<PlanStep> step =
                    ReplicaBuffer.of(observation.settingsOf(node)).map(buffer -> raised(node, buffer, data));
            if (step.isPresent() && !steps.contains(step.get())) {
                steps.add(step.get());
            } else if (step.isEmpty() && node.equals(finding.master())) {
                left.add(Reason.of(FixObstacle.COPY_NOT_TOLD, finding.replica()));
            }
        }
    }

    /** Sets the limit to the master's data size, which clients rarely write during one sync. It is at least the default and twice the old limit. */
    private static PlanStep raised(NodeId node, ReplicaBuffer buffer, long data) {
        long room = Math.max(Math.max(DEFAULT_BYTES, data), 2 * buffer.bytes());
        return new PlanStep.Configure(
                node, ConfigurationCheck.OUTPUT_LIMIT, "replica " + room + " " + room + " 60", buffer.text());
    }
}
