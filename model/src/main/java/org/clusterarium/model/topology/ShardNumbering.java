package org.clusterarium.model.topology;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Numbers of shards, from 0, by which views colour and name them. A shard keeps its number when its master is replaced by a replica, when
 * the old master is dead without slots and when it comes back as a replica; new shards take the lowest free number in order of
 * their first server, so that a reconnection after a failover or a move of slots gives the same numbers. Immutable: {@link #next} gives the numbering that follows.
 */
public final class ShardNumbering {
    /** The number of a node that belongs to no shard: a master that never owned slots, or a node never seen. */
    public static final int NONE = -1;

    public static final ShardNumbering EMPTY = new ShardNumbering(Map.of(), Map.of());

    /** Servers that are added later usually come last: redis-9 is before redis-10. */
    private static final Comparator<NodeAddress> BY_PORT_AND_HOST = Comparator.comparingInt(NodeAddress::port)
            .thenComparingInt(address -> address.host().length())
            .thenComparing(NodeAddress::host);

    private final Map<NodeId, Integer> numbers;
    private final Map<Integer, SlotSet> slots;

    private ShardNumbering(Map<NodeId, Integer> numbers, Map<Integer, SlotSet> slots) {
        this.numbers = Map.copyOf(numbers);
        this.slots = Collections.unmodifiableMap(new TreeMap<>(slots));
    }

    /** The number of the node's shard, {@link #NONE} if it has none. */
    public int of(NodeId node) {
        return numbers.getOrDefault(node, NONE);
    }

    /** Slots of a shard's masters, empty for an unknown number. */
    public SlotSet slots(int shard) {
        return slots.getOrDefault(shard, SlotSet.EMPTY);
    }

    /** Returns the numbering for the next topology. */
    public ShardNumbering next(ClusterTopology topology) {
        List<ClusterNode> owners = topology.masters().stream()
                .filter(topology::isServing)
                .sorted(Comparator.comparing((ClusterNode owner) -> firstServer(owner, topology), BY_PORT_AND_HOST)
                        .thenComparing(ClusterNode.BY_LOWEST_SLOT))
                .toList();
        Map<NodeId, Integer> next = new TreeMap<>();
        successors(owners).forEach((number, successor) -> next.put(successor.id(), number));
        BitSet taken = new BitSet();
        next.values().forEach(taken::set);
        for (ClusterNode owner : owners) {
            if (!next.containsKey(owner.id())) {
                // outside a cluster, the old master and its successor share the number while both are masters
                boolean isRival = !topology.has(Capability.SLOTS) && of(owner.id()) != NONE;
                int number = isRival ? of(owner.id()) : taken.nextClearBit(0);
                taken.set(number);
                next.put(owner.id(), number);
            }
        }
        Map<Integer, SlotSet> nextSlots = new TreeMap<>();
        owners.forEach(owner -> nextSlots.put(next.getOrDefault(owner.id(), NONE), owner.slots()));
        numberOtherNodes(topology, next, taken);
        return numbers.equals(next) && slots.equals(nextSlots) ? this : new ShardNumbering(next, nextSlots);
    }

    /** The lowest address in a master's shard. A host name counts before an IP address, which a pod loses when it restarts. */
    private static NodeAddress firstServer(ClusterNode owner, ClusterTopology topology) {
        return Stream.concat(Stream.of(owner), topology.replicasOf(owner.id()).stream())
                .map(node -> node.namedAddress().orElse(node.address()))
                .min(BY_PORT_AND_HOST)
                .orElseThrow();
    }

    /** The master that keeps each number. If several masters had the same number, the one with most of its slots keeps it. */
    private Map<Integer, ClusterNode> successors(List<ClusterNode> owners) {
        Map<Integer, ClusterNode> successors = new TreeMap<>();
        for (ClusterNode owner : owners) {
            int number = of(owner.id());
            if (number != NONE) {
                successors.merge(
                        number,
                        owner,
                        (one, other) -> keptSlotCount(other, number) > keptSlotCount(one, number) ? other : one);
            }
        }
        return successors;
    }

    private int keptSlotCount(ClusterNode owner, int number) {
        SlotSet old = slots(number);
        return old.size() - old.minus(owner.slots()).size();
    }

    /** Replicas take the number of their master; masters without slots keep the one they had while its shard lives. */
    private void numberOtherNodes(ClusterTopology topology, Map<NodeId, Integer> next, BitSet taken) {
        List<ClusterNode> others = new ArrayList<>(topology.nodes());
        others.removeIf(node -> next.containsKey(node.id()));
        // a poll can show a failed master without slots, and its successor still as its replica
        others.stream()
                .filter(node -> node.isMaster()
                        && !node.isUsable()
                        && of(node.id()) != NONE
                        && !topology.replicasOf(node.id()).isEmpty())
                .forEach(failed -> taken.set(of(failed.id())));
        for (ClusterNode node : others) {
            int number = node.masterId()
                    .map(master -> next.getOrDefault(master, of(master)))
                    .orElse(of(node.id()));
            if (number != NONE && taken.get(number)) {
                next.put(node.id(), number);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShardNumbering numbering
                && numbers.equals(numbering.numbers)
                && slots.equals(numbering.slots);
    }

    @Override
    public int hashCode() {
        return numbers.hashCode();
    }

    @Override
    public String toString() {
        return "ShardNumbering" + numbers;
    }
}
