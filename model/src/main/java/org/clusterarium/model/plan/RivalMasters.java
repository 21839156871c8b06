package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Chooses the master that stays after a split brain, where no Sentinel names one. */
public final class RivalMasters {
    private RivalMasters() {}

    /** Puts the servers first that Sentinels watch under the same name as this one. Any other master would replace its data. */
    public static Comparator<NodeId> sameDataFirst(ClusterTopology topology, SentinelReports sentinels, NodeId server) {
        Function<NodeId, Optional<String>> name =
                id -> topology.node(id).map(ClusterNode::address).flatMap(sentinels::nameOf);
        Optional<String> own = name.apply(server);
        return Comparator.comparing(other -> !name.apply(other).equals(own));
    }

    /**
     * Puts the master first that clients are sent to: by their commands, then by their connections. Without clients, the successor of a failover comes first.
     * An empty master comes last, because it would replace the only copy of the keys.
     */
    public static Comparator<NodeId> keptFirst(ClusterTopology topology, Function<NodeId, ServerState> facts) {
        Comparator<ServerState> claim = Comparator.comparing((ServerState master) -> master.keys() > 0)
                .thenComparingLong(master -> master.status()
                        .map(polled -> Math.round(polled.opsPerSecond()))
                        .orElse(0L))
                .thenComparingLong(
                        master -> master.info().map(NodeInfo::clients).orElse(0L))
                .thenComparingLong(master -> master.syncStatistics().inheritedOffset());
        return Comparator.comparing(facts, claim)
                .thenComparingInt(master -> topology.replicasOf(master).size())
                .thenComparingLong(master -> facts.apply(master).keys())
                .reversed();
    }
}
