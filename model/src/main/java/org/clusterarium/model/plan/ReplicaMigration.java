package org.clusterarium.model.plan;

import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.topology.NodeId;

/**
 * The steps that keep a replica where a plan has put it. Five seconds after a master has lost its last replica, the cluster would send it one from a larger shard
 * ({@code cluster.c}, clusterHandleSlaveMigration). That can be the only replica of that shard which is in sync.
 */
public final class ReplicaMigration {
    private ReplicaMigration() {}

    public static PlanStep forbid(NodeId node) {
        return new PlanStep.Configure(node, ClusterSettings.REPLICA_MIGRATION, "no", "yes", false, false);
    }

    public static PlanStep allow(NodeId node) {
        return new PlanStep.Configure(node, ClusterSettings.REPLICA_MIGRATION, "yes", "no", false, false);
    }
}
