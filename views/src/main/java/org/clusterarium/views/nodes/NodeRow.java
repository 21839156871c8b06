package org.clusterarium.views.nodes;

import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeVitals;

/**
 * A row of the node table. Figures of nodes that do not reply are the last known ones.
 *
 * @param shard from 0; -1 for none
 * @param isMaster otherwise a replica
 * @param lagBytes behind its master; empty for masters
 * @param p95Latency 95th percentile of the latency of its recent replies, in microseconds; empty where it is not measured
 * @param maxLatency highest latency of its recent replies
 * @param isSlow whether many of its replies take much longer than those of other nodes
 * @param vitals empty until the node has reported them
 */
public record NodeRow(
        NodeId id,
        int shard,
        String name,
        boolean isMaster,
        boolean answers,
        int slots,
        long keys,
        long memoryBytes,
        double commandsPerSecond,
        OptionalLong lagBytes,
        OptionalLong p95Latency,
        OptionalLong maxLatency,
        boolean isSlow,
        String version,
        Optional<NodeVitals> vitals) {
    /** Marks a key count or memory size that the node never reported. */
    static final long UNKNOWN = -1;
}
