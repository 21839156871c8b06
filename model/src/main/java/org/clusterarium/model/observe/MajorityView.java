package org.clusterarium.model.observe;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;

/**
 * Chooses whose view of the cluster to believe: one that sees a majority of the masters with slots (the other side of a partition
 * cannot promote a replica), then the highest epochs (it knows the newest promotion), then the most nodes, then the
 * fewest suspicions (after a partition, a node still suspects those that were never away). Ties go to the smallest address, so that
 * equal views do not alternate.
 */
final class MajorityView {
    private static final Comparator<NodeObservation> BY_KNOWLEDGE = Comparator.comparing(
                    (NodeObservation observation) -> observation.view().hasMajority())
            .thenComparingLong(observation -> observation.cluster().currentEpoch())
            .thenComparingLong(MajorityView::newestConfigEpoch)
            .thenComparingInt(MajorityView::slotsWithOwner)
            .thenComparingInt(observation -> observation.view().nodes().size())
            .thenComparing(MajorityView::suspected, Comparator.reverseOrder())
            .thenComparing(observation -> observation.address().hostAndPort(), Comparator.reverseOrder());

    private MajorityView() {}

    static Optional<NodeObservation> among(List<NodeObservation> observations) {
        return observations.stream().max(BY_KNOWLEDGE);
    }

    private static long suspected(NodeObservation observation) {
        return observation.view().nodes().stream()
                .filter(node -> node.has(NodeFlag.PFAIL))
                .count();
    }

    /** In one view a slot has one owner at most. */
    private static int slotsWithOwner(NodeObservation observation) {
        return observation.view().nodes().stream()
                .mapToInt(node -> node.slots().size())
                .sum();
    }

    private static long newestConfigEpoch(NodeObservation observation) {
        return observation.view().nodes().stream()
                .mapToLong(ClusterNode::configEpoch)
                .max()
                .orElse(0);
    }
}
