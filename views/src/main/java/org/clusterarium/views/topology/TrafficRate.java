package org.clusterarium.views.topology;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.trace.TraceEvent.Evidence;

/**
 * How busy the bus is.
 *
 * @param perSecond messages sent in the last second
 * @param links directed links on which a message was seen in the last {@link #LINK_WINDOW_MICROS}; 0 if they were not counted
 * @param isInferred whether messages were concluded from polling, so that there were more than are known
 */
public record TrafficRate(int perSecond, int links, boolean isInferred) {
    /** For how long a link counts as tapped after its last message, in microseconds. */
    static final long LINK_WINDOW_MICROS = 10_000_000;

    static final TrafficRate NONE = new TrafficRate(0, 0, false);

    private static final long SECOND = 1_000_000;

    /** For many nodes: to count their links would take longer than a frame. */
    static TrafficRate withoutLinks(List<BusTraffic> lastSecond) {
        return new TrafficRate(
                lastSecond.size(), 0, lastSecond.stream().anyMatch(message -> message.evidence() == Evidence.INFERRED));
    }

    /** @param traffic of the last {@link #LINK_WINDOW_MICROS} before the moment */
    static TrafficRate of(List<BusTraffic> traffic, long nowMicros) {
        record Link(NodeId from, NodeId to) {}
        Set<Link> links = new HashSet<>();
        int lastSecond = 0;
        boolean isInferred = false;
        for (BusTraffic message : traffic) {
            links.add(new Link(message.from(), message.to()));
            isInferred |= message.evidence() == Evidence.INFERRED;
            if (message.timeMicros() >= nowMicros - SECOND) {
                lastSecond++;
            }
        }
        return new TrafficRate(lastSecond, links.size(), isInferred);
    }
}
