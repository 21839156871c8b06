package org.clusterarium.views.nodes;

import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.NodeVitals;

/**
 * A node in a line. Figures of nodes that do not answer are the last known ones.
 *
 * @param shard from 0; -1 for none
 * @param isMaster otherwise a replica
 * @param lagBytes behind its master; empty for masters
 * @param answer half of its latest answers took no longer, in microseconds; empty where it is not measured
 * @param worstAnswer of its latest ones
 * @param isSlow whether many of its answers take much longer than those of the others
 * @param vitals empty until it has told them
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
        OptionalLong answer,
        OptionalLong worstAnswer,
        boolean isSlow,
        String version,
        Optional<NodeVitals> vitals) {
    /** Keys or memory that the node never told. */
    static final long UNKNOWN = -1;
}
