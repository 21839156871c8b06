package org.clusterarium.model.check;

import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/** The order in which the replicas of a master take over ({@code clusterGetReplicaRank}): by their offsets, then by their priorities, then by their ids. */
public final class ReplicaRank {
    private ReplicaRank() {}

    /** While the master works, small differences of the offsets come from the times of the questions. They then count less than the priorities. */
    public static Comparator<NodeId> bestFirst(ClusterNode master, Map<NodeId, ServerState> facts) {
        Function<NodeId, ServerState> state = node -> facts.getOrDefault(node, ServerState.UNKNOWN);
        long inSync = master.isUsable() && facts.containsKey(master.id())
                ? state.apply(master.id()).replicationOffset() - NodeStatus.NORMAL_LAG_BYTES
                : Long.MAX_VALUE;
        Comparator<ServerState> order = Comparator.comparingLong(
                        (ServerState replica) -> -Math.min(inSync, replica.replicationOffset()))
                .thenComparingLong(replica -> replica.clusterSettings().replicaPriority())
                .thenComparingLong(replica -> -replica.replicationOffset());
        return Comparator.comparing(state, order).thenComparing(Comparator.naturalOrder());
    }
}
