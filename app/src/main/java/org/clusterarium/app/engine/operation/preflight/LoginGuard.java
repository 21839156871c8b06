package org.clusterarium.app.engine.operation.preflight;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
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
            } else if (step instanceof PlanStep.Replicate replicate && isForCopy(replicate)) {
                requireLogin(replicate.node(), replicate.master());
            }
        }
    }

    /** The risks for new replicas. A survey cannot show them, because it does not include servers that have yet to join. */
    List<Risk> risksOfNewReplicas() {
        return plan.steps().stream()
                .flatMap(step -> step instanceof PlanStep.Replicate replicate ? Stream.of(replicate) : Stream.empty())
                .filter(step -> isForCopy(step) && isRefused(step.node(), step.master()))
                .<Risk>map(step -> new Risk.FollowerLockedOut(step.node(), step.master()))
                .toList();
    }

    private void require(NodeId old, NodeId candidate, FailoverMode mode) {
        if (mode == FailoverMode.ORDERLY) {
            requireLogin(old, candidate);
        }
    }

    /** A member that is a master may be the second master of a split, which must step down in any case. */
    private boolean isForCopy(PlanStep.Replicate step) {
        return plan.kind() == PlanKind.CREATE
                || plan.kind() == PlanKind.ADD_NODE
                || plan.kind() == PlanKind.REPLICATE
                        && now.node(step.node()).filter(ClusterNode::isReplica).isPresent();
    }

    private void requireLogin(NodeId replica, NodeId master) {
        if (isRefused(replica, master)) {
            throw new RefusedException(PlanObstacle.LOCKED_OUT, replica, master);
        }
    }

    private boolean isRefused(NodeId replica, NodeId master) {
        return login(replica).isRefusedBy(login(master));
    }

    private ReplicaLogin login(NodeId server) {
        return Preflight.addressOf(plan, now, server)
                .map(address -> ServerQuery.send(gateway, address, ReplicaLogin.COMMANDS))
                .map(replies -> ReplicaLogin.of(
                        ReplicaLogin.settings(replies.toCompletableFuture().join())))
                .orElse(ReplicaLogin.UNKNOWN);
    }
}
