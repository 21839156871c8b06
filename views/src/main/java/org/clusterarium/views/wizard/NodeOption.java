package org.clusterarium.views.wizard;

import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.topology.NodeId;

/**
 * A node that can be chosen.
 *
 * @param name its display name, as elsewhere in the window
 * @param address {@code host:port}
 * @param host the host that it runs on
 * @param masterId its master, empty for a master
 * @param shard the shard number that selects its colour, -1 for none
 * @param slots the number of slots it owns, 0 … 16384
 * @param keys the number of keys it holds, empty if it could not be queried
 * @param lagBytes a replica's lag behind its master; empty if unknown, and for masters
 * @param lacksKeys whether a replica has far fewer keys than its master, which its lag does not explain
 * @param usable whether no node reports it as failed
 */
public record NodeOption(
        NodeId id,
        String name,
        String address,
        String host,
        Optional<NodeId> masterId,
        int shard,
        int slots,
        OptionalLong keys,
        OptionalLong lagBytes,
        boolean lacksKeys,
        boolean usable) {
    public boolean isMaster() {
        return masterId.isEmpty();
    }
}
