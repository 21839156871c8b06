package org.clusterarium.model.trace;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Events from before the recording began. Nothing else is known about that time.
 *
 * @param events in the order in which they were written down, which is nearly that of time
 * @param addresses of the nodes that they are about, as they were last
 */
public record PastEvents(List<TraceEvent> events, Map<NodeId, NodeAddress> addresses) {
    public static final PastEvents NONE = new PastEvents(List.of(), Map.of());

    public PastEvents {
        events = List.copyOf(events);
        addresses = Map.copyOf(addresses);
    }
}
