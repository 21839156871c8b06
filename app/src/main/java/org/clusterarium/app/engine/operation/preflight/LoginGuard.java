package org.clusterarium.app.engine.operation.preflight;

import java.util.List;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Checks that a server can log in to the master that it is to follow. Otherwise it reports the replica role but cannot sync. Blocks. */
record LoginGuard(ClusterGateway gateway, Plan plan, ClusterTopology now) {
    /** @throws RefusedException naming a new replica, or the old master of a planned failover, that is known to have no valid login */
    void require() {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Failover failover) {
                require(failover.master(), failover.replica(), failover.mode());
            } else if (step instanceof SentinelStep.FailOver failover) {
                require(failover.master(), failover.replica(), failover.mode());
            }
        }
        plan.newReplicas(now).forEach(step -> requireLogin(step.node(), step.master()));
    }

    /**
     * Adds the risks for new replicas. A survey cannot show them, because it does not include servers that have yet to join.
     *
     * @return whether all these replicas and their masters have told their logins
     */
    boolean examineNewReplicas(List<Risk> risks) {
        boolean areKnown = true;
        for (PlanStep.Replicate step : plan.newReplicas(now)) {
            ReplicaLogin replica = login(step.node());
            ReplicaLogin master = login(step.master());
            if (replica.isRefusedBy(master)) {
                risks.add(new Risk.FollowerLockedOut(step.node(), step.master()));
            } else {
                areKnown &= replica.isComparableWith(master);
            }
        }
        return areKnown;
    }

    private void require(NodeId old, NodeId candidate, FailoverMode mode) {
        if (mode == FailoverMode.ORDERLY) {
            requireLogin(old, candidate);
        }
    }

    private void requireLogin(NodeId replica, NodeId master) {
        if (login(replica).isRefusedBy(login(master))) {
            throw new RefusedException(PlanObstacle.LOCKED_OUT, replica, master);
        }
    }

    private ReplicaLogin login(NodeId server) {
        return Preflight.addressOf(plan, now, server)
                .map(address -> ServerQuery.send(gateway, address, ReplicaLogin.COMMANDS))
                .map(replies -> ReplicaLogin.of(
                        ReplicaLogin.settings(replies.toCompletableFuture().join())))
                .orElse(ReplicaLogin.UNKNOWN);
    }
}
