package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;

/**
 * The fields of a bus message that explain what it does. A timeline keeps it for every message, so it names few nodes and only counts slots.
 *
 * @param currentEpoch the largest epoch that the sender knows
 * @param configEpoch of the master that claims the slots: the sender, the master of a replica, or the owner that an UPDATE names
 * @param slots how many that master claims, 0 … 16,384
 * @param master that master; empty if it is the sender
 * @param offset replication offset of the sender, in bytes
 * @param gossip entries about other nodes
 * @param named the nodes of the first entries, at most {@link #MAX_NAMED}
 * @param suspected nodes that it reports as PFAIL
 * @param failed nodes that it reports as FAIL
 */
public record BusContent(
        long currentEpoch,
        long configEpoch,
        int slots,
        Optional<NodeId> master,
        long offset,
        int gossip,
        List<NodeId> named,
        List<NodeId> suspected,
        List<NodeId> failed) {
    /** The maximum number of gossip entries that are kept: as many as a heartbeat has in a cluster of fewer than 40 nodes. */
    public static final int MAX_NAMED = 3;

    public BusContent {
        named = List.copyOf(named);
        suspected = List.copyOf(suspected);
        failed = List.copyOf(failed);
    }
}
