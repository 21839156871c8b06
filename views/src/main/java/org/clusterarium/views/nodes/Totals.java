package org.clusterarium.views.nodes;

import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;

/**
 * Totals over the nodes that reply. Keys are counted only on serving masters, because a master that was cut off and replaced still has its own copy.
 *
 * @param nodes known to the cluster, whether they answer or not
 * @param answering that answered the latest poll
 * @param masters that own slots; outside a cluster all
 * @param keys on these masters
 * @param dataBytes memory of these masters
 * @param memoryBytes of all nodes that answer
 * @param opsPerSecond of all nodes that answer
 */
public record Totals(
        int nodes,
        int answering,
        int masters,
        int replicas,
        long keys,
        long dataBytes,
        long memoryBytes,
        double opsPerSecond) {

    static Totals of(DeploymentSnapshot snapshot) {
        int answering = 0;
        int masters = 0;
        int replicas = 0;
        long keys = 0;
        long data = 0;
        long memory = 0;
        double ops = 0;
        for (ClusterNode node : snapshot.topology().nodes()) {
            NodeStatus status = snapshot.nodes().get(node.id());
            if (status != null && status.reachable()) {
                answering++;
                boolean isServing = snapshot.topology().isServing(node);
                masters += isServing ? 1 : 0;
                replicas += node.isReplica() ? 1 : 0;
                keys += isServing ? status.keys() : 0;
                data += isServing ? status.usedMemoryBytes() : 0;
                memory += status.usedMemoryBytes();
                ops += status.opsPerSecond();
            }
        }
        return new Totals(snapshot.topology().nodes().size(), answering, masters, replicas, keys, data, memory, ops);
    }
}
