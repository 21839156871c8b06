package org.clusterarium.views.topology;

import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeId;

/**
 * A replica and its master at a moment.
 *
 * @param working whether both ends run and the replica says that its link is up
 * @param lagBytes distance of the replica, empty when unknown
 * @param bytesPerSecond growth of the master's replication offset
 */
public record Replication(
        NodeId master, NodeId replica, boolean working, OptionalLong lagBytes, double bytesPerSecond) {
    private static final long TOLD_LAG_BYTES = 1_024;
    /** An arrow that carries ten times as much is so many steps wider. */
    private static final double STEPS = 4;

    /** Whether the lag is written beside the arrow. */
    boolean isBehind() {
        return lagBytes.orElse(0) >= TOLD_LAG_BYTES;
    }

    /** Pixels that the arrow is wider for what it carries. */
    double extraWidth() {
        return Math.min(3, Math.round(STEPS * Math.log10(1 + bytesPerSecond / 2_000)) / STEPS);
    }

    /** What the arrow shows: equal to that of another moment if it looks the same. */
    List<Object> look() {
        return List.of(master, replica, working, isBehind() ? lagBytes : OptionalLong.empty(), extraWidth());
    }

    boolean joins(NodeId node) {
        return master.equals(node) || replica.equals(node);
    }
}
