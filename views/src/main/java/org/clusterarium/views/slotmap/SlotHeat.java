package org.clusterarium.views.slotmap;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SlotReadings;

/**
 * The data of the heat map: the slot readings, their colour scale, and each master's total.
 *
 * @param shares the totals of the masters with slots, the largest first; empty until all their slots are measured
 */
record SlotHeat(SlotReadings readings, HeatScale scale, List<Share> shares) {
    /** A master with more than this multiple of the average counts as skewed. */
    static final double SKEW_FACTOR = 1.5;

    /** A master's total by the selected measure. */
    record Share(NodeId master, long amount) {}

    SlotHeat {
        shares = List.copyOf(shares);
    }

    static SlotHeat of(SlotReadings readings, ClusterTopology topology) {
        long[] figures =
                IntStream.range(0, HashSlot.COUNT).mapToLong(readings::value).toArray();
        List<ClusterNode> owners = topology.masters().stream()
                .filter(node -> !node.slots().isEmpty())
                .toList();
        boolean isComplete = owners.stream()
                .allMatch(owner -> owner.slots().stream().allMatch(slot -> figures[slot] != SlotReadings.UNKNOWN));
        List<Share> shares = isComplete
                ? owners.stream()
                        .map(owner -> new Share(owner.id(), readings.sum(owner.slots())))
                        .sorted((one, other) -> Long.compare(other.amount(), one.amount()))
                        .toList()
                : List.of();
        return new SlotHeat(readings, HeatScale.of(readings, figures), shares);
    }

    /** The largest slots in descending order, without empty ones. */
    List<Integer> largest(int count) {
        return IntStream.range(0, HashSlot.COUNT)
                .filter(slot -> readings.value(slot) > 0)
                .boxed()
                .sorted(Comparator.comparingLong((Integer slot) -> -readings.value(slot)))
                .limit(count)
                .toList();
    }

    long total() {
        return shares.stream().mapToLong(Share::amount).sum();
    }

    /** The master that holds most, if that is far more than its share. */
    Optional<Share> skew() {
        return shares.stream()
                .findFirst()
                .filter(top -> shares.size() > 1 && top.amount() * shares.size() > SKEW_FACTOR * total());
    }

    /** The progress of the first scan of all slots, 0 … 1. */
    double progress() {
        return (double) readings.known() / HashSlot.COUNT;
    }
}
