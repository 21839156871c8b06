package org.clusterarium.model.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * Chooses the best master for a replica. It prefers a master on another host, then one that gains its first replica, or its first in another zone.
 * Then come another zone, and the fewest replicas (redis-cli's only criterion in add-node with
 * {@code --cluster-slave}). Next come the fewest replicas on this replica's host and in its zone, and the most slots. A master outside a cluster follows the first of its {@link RivalMasters}.
 */
final class MasterChooser {
    private MasterChooser() {}

    /**
     * @param except a master that is about to leave
     * @throws RefusedException if there is no master to follow
     */
    static NodeId choose(ClusterPicture picture, ClusterNode replica, Optional<NodeId> except) {
        String host = picture.hostOf(replica);
        FailureDomains domains = picture.domains();
        Comparator<ClusterNode> afterSplit = replica.isMaster()
                        && !picture.topology().has(Capability.SHARDS)
                ? Comparator.comparing(ClusterNode::id, RivalMasters.keptFirst(picture.topology(), picture::factsOf))
                : (_, _) -> 0;
        return picture.usableMasters().stream()
                .filter(master -> picture.topology().isServing(master)
                        && !master.id().equals(replica.id())
                        && !except.equals(Optional.of(master.id())))
                .min(Comparator.comparing(
                                ClusterNode::id,
                                RivalMasters.sameDataFirst(
                                        picture.topology(), picture.watching().reports(), replica.id()))
                        .thenComparing(afterSplit)
                        .thenComparing(master -> picture.hostOf(master).equals(host))
                        .thenComparing(
                                master -> !replicas(picture, master, replica).isEmpty())
                        .thenComparing(master -> domains.shareZone(master, replica))
                        .thenComparing(master -> !replicas(picture, master, replica).stream()
                                .allMatch(sibling -> domains.shareZone(master, sibling)))
                        .thenComparing(
                                master -> replicas(picture, master, replica).size())
                        .thenComparing(master -> replicas(picture, master, replica).stream()
                                .filter(sibling -> picture.hostOf(sibling).equals(host))
                                .count())
                        .thenComparing(master -> replicas(picture, master, replica).stream()
                                .filter(sibling -> domains.shareZone(sibling, replica))
                                .count())
                        .thenComparing(master -> -master.slots().size())
                        .thenComparing(ClusterNode::id))
                .map(ClusterNode::id)
                .orElseThrow(() -> new RefusedException(PlanObstacle.NO_MASTER_TO_FOLLOW));
    }

    private static List<ClusterNode> replicas(ClusterPicture picture, ClusterNode master, ClusterNode except) {
        return picture.topology().replicasOf(master.id()).stream()
                .filter(replica -> replica.isUsable() && !replica.id().equals(except.id()))
                .toList();
    }
}
