package org.clusterarium.model.availability;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Evidence.Report;
import org.clusterarium.model.availability.Evidence.Route;
import org.clusterarium.model.topology.NodeId;

/** Which servers hold the same keys. A server stays in its shard when it is promoted or falls silent, and leaves it only to follow a server of another one. */
final class Shards {
    private static final int CLUSTER = Shard.CLUSTER.number();

    private final Map<NodeId, Integer> shardOf = new HashMap<>();
    private final Map<String, Integer> named = new HashMap<>();
    private final Map<NodeId, Set<String>> histories = new TreeMap<>();
    private int last = CLUSTER;

    void accept(Evidence evidence) {
        if (evidence instanceof Report report) {
            switch (report.kind()) {
                case CLUSTER_NODE -> {
                    shardOf.put(report.node(), CLUSTER);
                    report.routes().forEach(route -> shardOf.put(route.master(), CLUSTER));
                }
                case REPLICA -> report.routes().forEach(route -> follow(report.node(), route.master()));
                case SENTINEL ->
                    report.routes().stream()
                            .filter(route -> !route.name().isEmpty())
                            .forEach(this::monitor);
                case LAB, LOGS -> {}
            }
        } else if (evidence instanceof Evidence.Role role
                && !role.process().histories().isEmpty()) {
            Set<String> own = role.process().histories();
            if (role.master().isEmpty()) {
                histories.put(role.node(), own);
            } else {
                histories.remove(role.node());
                // a replica speaks for a master that has never answered
                histories.putIfAbsent(role.master().get(), own);
            }
            histories.keySet().forEach(this::relate);
        }
    }

    /** Puts a master that no report has placed into the shard of a master with the same history. */
    private void relate(NodeId master) {
        Set<String> own = histories.getOrDefault(master, Set.of());
        if (!shardOf.containsKey(master) || isAlone(master)) {
            histories.entrySet().stream()
                    .filter(other -> !other.getKey().equals(master) && !Collections.disjoint(other.getValue(), own))
                    .findFirst()
                    .ifPresent(other -> shardOf.put(master, of(other.getKey())));
        }
    }

    private boolean isAlone(NodeId server) {
        int shard = of(server);
        return shard != CLUSTER
                && !named.containsValue(shard)
                && keysOf(shardOf, shard).count() == 1;
    }

    private void follow(NodeId replica, NodeId master) {
        shardOf.put(
                replica,
                shardOf.computeIfAbsent(master, _ -> shardOf.containsKey(replica) ? shardOf.get(replica) : ++last));
    }

    private void monitor(Route route) {
        int shard = named.computeIfAbsent(route.name(), _ -> {
            Integer own = shardOf.get(route.master());
            return own == null || named.containsValue(own) ? ++last : own;
        });
        shardOf.put(route.master(), shard);
        // a Sentinel remembers a replica that follows a master of another shard by now
        route.replicas().stream()
                .filter(replica -> !named.containsValue(shardOf.get(replica)))
                .forEach(replica -> shardOf.put(replica, shard));
    }

    /** The shard of a server. One that no report has placed is a shard of its own. */
    int of(NodeId server) {
        return shardOf.computeIfAbsent(server, _ -> ++last);
    }

    /** The shard that a route leads to. */
    int of(Route route) {
        return route.name().isEmpty() ? of(route.master()) : Objects.requireNonNull(named.get(route.name()));
    }

    boolean has(NodeId server) {
        return shardOf.containsKey(server);
    }

    void retain(Set<NodeId> servers) {
        shardOf.keySet().retainAll(servers);
        histories.keySet().retainAll(servers);
    }

    Shard describe(int shard) {
        return shard == CLUSTER
                ? Shard.CLUSTER
                : new Shard(
                        shard,
                        keysOf(named, shard).findFirst().orElse(""),
                        keysOf(shardOf, shard).toList());
    }

    private static <K> Stream<K> keysOf(Map<K, Integer> shards, int shard) {
        return shards.entrySet().stream()
                .filter(one -> one.getValue() == shard)
                .map(Map.Entry::getKey)
                .sorted();
    }
}
