package org.clusterarium.model.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/**
 * Orders the servers that change their shard, so that a shard gets a copy before it gives one away. If shards only exchange replicas in a ring, and none has one
 * to spare, the largest goes first, and is the only one that lacks a copy until the ring closes.
 */
final class SyncOrder {
    /** @param from empty for a spare server */
    record Move(NodeId server, Optional<NodeId> from, NodeId to) {}

    private final Map<NodeId, List<Move>> waiting = new LinkedHashMap<>();
    private final Map<NodeId, Integer> copies;

    /** How many copies each shard can give away now, without having fewer than both at the start and at the end. */
    private final Map<NodeId, Integer> spare = new HashMap<>();

    private final List<Move> order = new ArrayList<>();

    private SyncOrder(Map<NodeId, Integer> copies) {
        this.copies = copies;
    }

    /** @param copies of each shard at the start */
    static List<Move> of(List<Move> moves, Map<NodeId, Integer> copies) {
        return new SyncOrder(copies).sort(moves);
    }

    private List<Move> sort(List<Move> moves) {
        for (Move move : moves) {
            spare.merge(move.to(), -1, Integer::sum);
            move.from().ifPresent(from -> {
                spare.merge(from, 1, Integer::sum);
                waiting.computeIfAbsent(from, _ -> new ArrayList<>()).add(move);
            });
        }
        spare.replaceAll((_, surplus) -> Math.max(0, surplus));
        moves.stream()
                .filter(move -> move.from().isEmpty())
                .sorted(Comparator.comparing(move -> copies.getOrDefault(move.to(), 1)))
                .forEach(this::take);
        while (order.size() < moves.size()) {
            NodeId giver = waiting.keySet().stream()
                    .filter(shard -> !leaving(shard).isEmpty())
                    .max(Comparator.comparing((NodeId shard) -> spare.getOrDefault(shard, 0) > 0)
                            .thenComparing(shard -> copies.getOrDefault(shard, 1)))
                    .orElseThrow();
            // rings first, because they bring the spare copy back
            if (!closeRings(giver)) {
                take(leaving(giver).removeFirst());
            }
        }
        return order;
    }

    /** Takes all rings through a shard, and on their way the rings through their other shards. Returns whether there was one. */
    private boolean closeRings(NodeId shard) {
        Deque<Move> ring = new ArrayDeque<>();
        if (!findWay(shard, shard, new HashSet<>(), ring)) {
            return false;
        }
        ring.forEach(move -> leaving(move.from().orElseThrow()).remove(move));
        for (Move move : ring) {
            take(move);
            closeRings(move.to());
        }
        return true;
    }

    private boolean findWay(NodeId from, NodeId goal, Set<NodeId> seen, Deque<Move> way) {
        for (Move move : leaving(from)) {
            if (move.to().equals(goal) || seen.add(move.to()) && findWay(move.to(), goal, seen, way)) {
                way.addFirst(move);
                return true;
            }
        }
        return false;
    }

    private List<Move> leaving(NodeId shard) {
        return waiting.getOrDefault(shard, List.of());
    }

    private void take(Move move) {
        order.add(move);
        move.from().ifPresent(from -> spare.merge(from, -1, Integer::sum));
        spare.merge(move.to(), 1, Integer::sum);
    }
}
