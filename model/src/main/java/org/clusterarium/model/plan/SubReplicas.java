package org.clusterarium.model.plan;

import java.util.List;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * Members of a cluster that follow a replica. They can never take over. Servers usually correct this themselves, but Redis 8 can miss it after a
 * planned failover: findings/replica-keeps-following-the-old-master.sh.
 */
public final class SubReplicas {
    private SubReplicas() {}

    /**
     * For each of them the step that lets it follow the master of its shard.
     *
     * @param merged each node as it describes itself
     */
    public static List<PlanStep.Replicate> repairs(ClusterTopology merged) {
        return merged.nodes().stream()
                .filter(ClusterNode::isUsable)
                .flatMap(replica -> replica
                        .masterId()
                        .flatMap(merged::node)
                        .flatMap(ClusterNode::masterId)
                        .flatMap(merged::node)
                        .filter(master -> master.isMaster() && master.isUsable())
                        .map(master -> new PlanStep.Replicate(replica.id(), master.id()))
                        .stream())
                .toList();
    }
}
