package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Decides which shards stand out by their load. The findings and the colours of the picture both ask it. */
public final class ShardLoads {
    /** A fork for a full sync or a save needs room too, so the warning comes well before the limit. */
    private static final double NEAR_LIMIT = 0.8;

    /** A shard stands out at this multiple of the usual shard. */
    private static final int FACTOR = 3;

    /** Smaller differences come from buffers and from single clients, and are not worth a move. */
    private static final long MIN_BYTES = 12 << 20;

    /** A master with fewer commands is never busy. */
    public static final long MIN_COMMANDS_PER_SECOND = 1_000;

    private ShardLoads() {}

    /** @param limitBytes 0 for none */
    public static boolean isNearLimit(long usedBytes, long limitBytes) {
        return limitBytes > 0 && usedBytes >= limitBytes * NEAR_LIMIT;
    }

    /** The masters that use far more memory than the others, each with the bytes of the usual other one. */
    public static Map<NodeId, Long> larger(Map<NodeId, Long> usedBytes) {
        return outliers(usedBytes, MIN_BYTES);
    }

    /** The masters that run far more commands than the others, each with the rate of the usual other one. */
    public static Map<NodeId, Long> busier(Map<NodeId, Long> commandsPerSecond) {
        return outliers(commandsPerSecond, MIN_COMMANDS_PER_SECOND);
    }

    private static Map<NodeId, Long> outliers(Map<NodeId, Long> loads, long minDifference) {
        Map<NodeId, Long> outliers = new TreeMap<>();
        if (loads.size() > 1) {
            // an outlier lies above the median, so this is the median of the others
            long usual = loads.values().stream().sorted().toList().get((loads.size() - 1) / 2);
            loads.forEach((master, load) -> {
                if (load >= FACTOR * usual && load - usual >= minDifference) {
                    outliers.put(master, usual);
                }
            });
        }
        return outliers;
    }

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        Map<NodeId, Long> bytes = new TreeMap<>();
        Map<NodeId, Long> rates = new TreeMap<>();
        for (ClusterNode owner : merged.owners()) {
            ServerState facts = observation.factsOf(owner.id());
            if (facts.usedMemoryBytes() > 0) {
                bytes.put(owner.id(), facts.usedMemoryBytes());
            }
            if (Double.isFinite(facts.commandsPerSecond())) {
                rates.put(owner.id(), Math.round(facts.commandsPerSecond()));
            }
        }
        List<Finding> findings = new ArrayList<>();
        larger(bytes)
                .forEach((master, usual) ->
                        findings.add(new PlacementFinding.ShardLarger(master, bytes.getOrDefault(master, 0L), usual)));
        // the two ends of a move are busy with the move
        if (merged.nodes().stream().allMatch(node -> node.openSlots().isEmpty())) {
            busier(rates)
                    .forEach((master, usual) -> findings.add(
                            new PlacementFinding.ShardBusier(master, rates.getOrDefault(master, 0L), usual)));
        }
        return findings;
    }
}
