package org.clusterarium.model.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** How far a failover outside a cluster has come. Its two servers change their roles one after the other, and Sentinels go on without this program. */
record InterruptedFailover(PlanStep step, NodeId master, NodeId replica, ClusterTopology now) {
    /** @return empty if the step is no such failover, has not begun, or is done */
    static Optional<InterruptedFailover> of(OperationStep step, OperationState state, ClusterTopology now) {
        StepStatus status = state.status(step.number());
        if (status == StepStatus.PENDING || status == StepStatus.DONE) {
            return Optional.empty();
        }
        return switch (step.step()) {
            case PlanStep.Failover it
            when !now.has(Capability.BUS) -> Optional.of(new InterruptedFailover(it, it.master(), it.replica(), now));
            case SentinelStep.FailOver it -> Optional.of(new InterruptedFailover(it, it.master(), it.replica(), now));
            default -> Optional.empty();
        };
    }

    /** The servers that may both be masters. Neither then lists the other, and no Sentinel does. */
    List<NodeId> unwatchedServers() {
        boolean isOrderly = step instanceof PlanStep.Failover it && it.mode() == FailoverMode.ORDERLY;
        return isOrderly ? List.of(master, replica) : List.of();
    }

    /** Why the failover cannot go on: only a person can choose between two masters that no Sentinel watches. */
    Optional<Reason> obstacle() {
        return !unwatchedServers().isEmpty() && isMaster(master) && isMaster(replica)
                ? Optional.of(Reason.of(Leftover.TWO_MASTERS, master, replica))
                : Optional.empty();
    }

    boolean hasSwappedRoles() {
        return isMaster(replica) && now.follows(master, replica);
    }

    /** Whether at least one of the two servers has left its role. */
    boolean hasChangedRoles() {
        return isMaster(replica)
                || now.node(master).filter(ClusterNode::isReplica).isPresent();
    }

    /** What harms clients if the failover stays as it is. A master before Redis 6.2 steps down before its replica is promoted. */
    Optional<Reason> warning() {
        if (now.isUsable(replica) && now.follows(master, replica) && now.follows(replica, master)) {
            return Optional.of(Reason.of(StepObstacle.STEPPED_DOWN, master));
        } else if (obstacle().isPresent()) {
            return obstacle();
        }
        return hasChangedRoles() ? Optional.of(Reason.of(CheckResult.WRITES_NOT_PAUSED, master)) : Optional.empty();
    }

    private boolean isMaster(NodeId server) {
        return now.node(server)
                .filter(node -> node.isMaster() && node.isUsable())
                .isPresent();
    }
}
