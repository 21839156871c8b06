package org.clusterarium.model.operation;

import java.util.Optional;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** How far a failover outside a cluster has come. Its two servers change their roles one after the other, and Sentinels go on without this program. */
record InterruptedFailover(NodeId master, NodeId replica, ClusterTopology now) {
    /** @return empty if the step is no such failover */
    static Optional<InterruptedFailover> of(PlanStep step, ClusterTopology now) {
        return switch (step) {
            case PlanStep.Failover it
            when !now.has(Capability.BUS) -> Optional.of(new InterruptedFailover(it.master(), it.replica(), now));
            case SentinelStep.FailOver it -> Optional.of(new InterruptedFailover(it.master(), it.replica(), now));
            default -> Optional.empty();
        };
    }

    boolean hasSwappedRoles() {
        return isPromoted() && now.follows(master, replica);
    }

    /** Whether at least one of the two servers has left its role. */
    boolean hasChangedRoles() {
        return isPromoted() || now.node(master).filter(ClusterNode::isReplica).isPresent();
    }

    /** What harms clients if the failover stays as it is. A master before Redis 6.2 steps down before its replica is promoted. */
    Optional<Reason> warning() {
        if (now.isUsable(replica) && now.follows(master, replica) && now.follows(replica, master)) {
            return Optional.of(Reason.of(PlanObstacle.STEPPED_DOWN, master));
        }
        return hasChangedRoles() ? Optional.of(Reason.of(PlanObstacle.WRITES_NOT_PAUSED, master)) : Optional.empty();
    }

    private boolean isPromoted() {
        return now.node(replica)
                .filter(node -> node.isMaster() && node.isUsable())
                .isPresent();
    }
}
