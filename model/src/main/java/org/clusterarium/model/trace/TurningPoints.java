package org.clusterarium.model.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * The old snapshots that a timeline keeps although its budget is used up: those on both sides of a failure, a return or a change of roles. Events outlive the
 * other snapshots, and a story about them needs the deployment as it was then. Not thread-safe.
 */
final class TurningPoints {
    private static final int MAX_SNAPSHOTS = 200;
    /** In all kept snapshots together. */
    private static final int MAX_NODES = 5_000;

    private final TimeRing<DeploymentSnapshot> kept = new TimeRing<>(MAX_SNAPSHOTS, DeploymentSnapshot::timeMicros);
    private boolean followsChange;

    /** Keeps the oldest snapshot of a timeline if it differs from the one before it or from the next. */
    void offer(DeploymentSnapshot oldest, DeploymentSnapshot next) {
        boolean precedesChange = !isAlike(oldest, next);
        if (followsChange || precedesChange) {
            while (kept.size() > 1 && (kept.size() + 1L) * oldest.nodes().size() > MAX_NODES) {
                kept.removeOldest();
            }
            kept.add(oldest);
        }
        followsChange = precedesChange;
    }

    /** The newest one at or before the moment, or else the oldest; empty if none is kept. */
    Optional<DeploymentSnapshot> at(long timeMicros) {
        return kept.size() == 0
                ? Optional.empty()
                : Optional.of(kept.get(Math.max(0, kept.firstAtOrAfter(timeMicros + 1) - 1)));
    }

    /** Those with {@code from <= time < to}, in time order. */
    List<DeploymentSnapshot> between(long fromMicros, long toMicros) {
        return kept.between(fromMicros, toMicros);
    }

    private static boolean isAlike(DeploymentSnapshot one, DeploymentSnapshot other) {
        return one.services().equals(other.services())
                && one.health().coveredSlots().size()
                        == other.health().coveredSlots().size()
                && one.refusals().equals(other.refusals())
                && roles(one).equals(roles(other));
    }

    private record Role(
            Optional<NodeId> master, boolean answers, boolean isLinked, ProcessState process, String runId) {}

    private static Map<NodeId, Role> roles(DeploymentSnapshot snapshot) {
        Map<NodeId, Role> roles = new HashMap<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            NodeStatus status = snapshot.nodes().get(node.id());
            roles.put(
                    node.id(),
                    status == null
                            ? new Role(node.masterId(), false, false, ProcessState.UNKNOWN, "")
                            : new Role(
                                    node.masterId(),
                                    status.reachable(),
                                    status.masterLinkUp(),
                                    status.process(),
                                    status.runId()));
        }
        return roles;
    }
}
