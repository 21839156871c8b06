package org.clusterarium.views.metrics;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.metrics.ChartData.Point;

/** Turns the servers' totals of evicted keys into rates, poll by poll. */
final class EvictionRates {
    private static final double SECOND_MICROS = 1_000_000;

    private final Map<NodeId, NodeStatus> latest = new HashMap<>();
    private final Map<NodeId, Double> rates = new HashMap<>();

    /** The keys per second since the node's previous answer. Unknown for its first answer, and after a restart or CONFIG RESETSTAT. */
    double next(NodeStatus now) {
        NodeStatus before = latest.put(now.id(), now);
        // large clusters are polled in turns, so several snapshots repeat one answer
        if (before != null && now.asOfMicros() > before.asOfMicros()) {
            double evicted = total(now) - total(before);
            rates.put(
                    now.id(),
                    evicted >= 0 ? evicted * SECOND_MICROS / (now.asOfMicros() - before.asOfMicros()) : Point.UNKNOWN);
        }
        return rates.getOrDefault(now.id(), Point.UNKNOWN);
    }

    private static double total(NodeStatus status) {
        return status.usage().map(usage -> (double) usage.evictedKeys()).orElse(Point.UNKNOWN);
    }
}
