package org.clusterarium.model.history;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * Replicas that have become masters while their old master kept its role. This is how a failover begins, but also how a replica restarts without its
 * configuration. It counts as a failover only when the old master follows the new one.
 */
final class PendingPromotions {
    private final List<Change.MasterReplaced> pending = new ArrayList<>();

    /** Keeps a change for later if it is such a promotion, and returns whether it is. */
    boolean holdsBack(Change change, DeploymentSnapshot now) {
        if (change instanceof Change.MasterReplaced promotion
                && TopologyChanges.isStillMaster(promotion.former(), now)) {
            pending.add(promotion);
            return true;
        }
        return false;
    }

    /** Returns the promotions that a later state proves to be failovers. Forgets those whose server is no master any more. */
    List<Change.MasterReplaced> confirmedBy(DeploymentSnapshot later) {
        ClusterTopology topology = later.topology();
        pending.removeIf(promotion -> topology.node(AddressId.of(promotion.successor()))
                .filter(ClusterNode::isMaster)
                .isEmpty());
        List<Change.MasterReplaced> confirmed = pending.stream()
                .filter(promotion -> topology.replicasOf(AddressId.of(promotion.successor())).stream()
                        .anyMatch(replica -> replica.address().equals(promotion.former())))
                .toList();
        pending.removeAll(confirmed);
        return confirmed;
    }
}
