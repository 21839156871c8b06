package org.clusterarium.model.deployment;

import java.util.Set;
import java.util.function.Predicate;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/**
 * What one server or Sentinel says about the other members of its deployment.
 *
 * @param view the members at the addresses that they announce
 * @param histories the server's replication ids, which a master shares with its replicas
 * @param processes the run ids of the servers, and the ids of the Sentinels, that a Sentinel knows
 * @param sentinels those members that are Sentinels
 * @param isLinked whether the server is connected to a member now, so that its facts about the member are current
 */
public record Listing(
        ClusterTopology view,
        Set<String> histories,
        Set<String> processes,
        Set<NodeId> sentinels,
        Predicate<ClusterNode> isLinked) {
    /** The listing of a cluster node, in which each member has its node id. */
    public static Listing ofCluster(ClusterTopology view) {
        return new Listing(view, Set.of(), Set.of(), Set.of(), ClusterNode::isReached);
    }
}
