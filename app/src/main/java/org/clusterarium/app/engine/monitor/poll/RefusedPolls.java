package org.clusterarium.app.engine.monitor.poll;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Marks the servers that refuse the polls with an error. Without that, they would look like dead ones. */
public final class RefusedPolls {
    private static final Map<TroubleKind, WriteObstacle> OBSTACLES = Map.of(
            TroubleKind.BUSY, WriteObstacle.BUSY,
            TroubleKind.LOADING, WriteObstacle.LOADING,
            TroubleKind.TOO_MANY_CLIENTS, WriteObstacle.NO_CONNECTIONS);

    private RefusedPolls() {}

    /** @param troubles with the addresses at which the servers are reached */
    public static DeploymentSnapshot addTo(
            DeploymentSnapshot polled, List<Trouble> troubles, BiFunction<NodeId, NodeAddress, NodeAddress> reachable) {
        DeploymentSnapshot marked = polled;
        for (Trouble trouble : troubles) {
            WriteObstacle obstacle =
                    trouble.kind().isLoginFailure() ? WriteObstacle.LOGIN : OBSTACLES.get(trouble.kind());
            if (obstacle != null) {
                marked = marked.withObstacle(
                        obstacle,
                        status -> !status.reachable()
                                && polled.topology()
                                        .node(status.id())
                                        .map(node -> reachable
                                                .apply(node.id(), node.address())
                                                .hostAndPort())
                                        .filter(trouble.node().hostAndPort()::equals)
                                        .isPresent());
            }
        }
        return withSlotsBehindLogin(marked);
    }

    /** Counts the slots of a master that refuses the login as served, unless the cluster says otherwise. */
    private static DeploymentSnapshot withSlotsBehindLogin(DeploymentSnapshot polled) {
        ClusterHealth health = polled.health();
        SlotSet covered = polled.topology().owners().stream()
                .filter(owner -> health.ok() && polled.refusesLogin(owner.id()) && owner.isUsable())
                .map(ClusterNode::slots)
                .reduce(health.coveredSlots(), SlotSet::plus);
        return covered.equals(health.coveredSlots())
                ? polled
                : polled.with(new ClusterHealth(true, covered, health.currentEpoch()));
    }
}
