package org.clusterarium.app.engine.operation.preflight;

import java.util.List;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Checks before a planned failover that the old master can log in to the new one. Otherwise it reports the replica role but cannot sync. Blocks. */
record LoginGuard(ClusterGateway gateway, ClusterTopology now) {
    /** @throws RefusedException naming a master that is known to have no valid login at its successor */
    void require(List<PlanStep> steps) {
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.Failover failover) {
                require(failover.master(), failover.replica(), failover.mode());
            } else if (step instanceof SentinelStep.FailOver failover) {
                require(failover.master(), failover.replica(), failover.mode());
            }
        }
    }

    private void require(NodeId old, NodeId candidate, FailoverMode mode) {
        boolean isPlanned = mode == FailoverMode.ORDERLY && now.isUsable(old) && now.isUsable(candidate);
        if (isPlanned && login(old).isRefusedBy(login(candidate))) {
            throw new RefusedException(PlanObstacle.LOCKED_OUT, old, candidate);
        }
    }

    private ReplicaLogin login(NodeId server) {
        List<NodeReply> replies = ServerQuery.send(
                        gateway, now.node(server).orElseThrow().address(), ReplicaLogin.COMMANDS)
                .toCompletableFuture()
                .join();
        return ReplicaLogin.of(ReplicaLogin.settings(replies));
    }
}
