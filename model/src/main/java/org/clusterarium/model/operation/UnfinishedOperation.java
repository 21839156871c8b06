package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * An operation that was still running when its application ended.
 *
 * @param state from its journal, with running steps marked as interrupted
 * @param startedMillis Unix time
 * @param recovery its current state in the cluster, and how to resume it or roll it back
 */
public record UnfinishedOperation(OperationState state, long startedMillis, Recovery recovery) {
    /** The operation's id; see {@link Operation#id()}. */
    public String id() {
        return state.operation().id();
    }

    /** Returns the servers that could not copy from their master after the rollback. In a half-done upgrade, it promotes servers that are newer by now. */
    public List<Risk> rollbackRisks(DeploymentSnapshot now) {
        List<Risk> risks = new ArrayList<>();
        for (PlanStep step : recovery.rollBack().steps()) {
            if (step instanceof PlanStep.Failover(var successor, var master, var _)) {
                Stream.concat(
                                Stream.of(master),
                                now.topology().heirsOf(master).stream().map(ClusterNode::id))
                        .flatMap(node ->
                                Risk.CannotFollow.of(node, version(now, node), successor, version(now, successor))
                                        .stream())
                        .forEach(risks::add);
            }
        }
        return risks.stream().distinct().toList();
    }

    private static String version(DeploymentSnapshot now, NodeId node) {
        return Optional.ofNullable(now.nodes().get(node))
                .map(NodeStatus::version)
                .orElse("");
    }
}
