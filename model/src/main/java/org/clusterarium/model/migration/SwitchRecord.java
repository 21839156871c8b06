package org.clusterarium.model.migration;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/**
 * A past switch of a migration, as the history lists it. Times are microseconds of Unix time.
 *
 * @param route the names of the two deployments, in the direction of the switch
 * @param nodes the servers of both
 */
public record SwitchRecord(long fromMicros, long toMicros, String route, List<NodeId> nodes) {
    public SwitchRecord {
        nodes = List.copyOf(nodes);
    }
}
