package org.clusterarium.views.timeline;

import java.util.List;
import org.clusterarium.model.topology.NodeId;

/**
 * A node's row in the timeline.
 *
 * @param segments in time order, each until the next begins
 * @param marks in time order
 */
public record Lane(NodeId node, List<Segment> segments, List<Mark> marks) {
    public Lane {
        segments = List.copyOf(segments);
        marks = List.copyOf(marks);
    }

    /** The lane clipped to a time window, with times relative to its start. Windows that look the same give equal lanes, as in an idle live view. */
    Lane relativeTo(TimeWindow window) {
        long from = window.fromMicros();
        return new Lane(
                node,
                segments.stream()
                        .filter(segment -> segment.toMicros() > from && segment.fromMicros() < window.toMicros())
                        .map(segment -> new Segment(
                                Math.max(0, segment.fromMicros() - from),
                                Math.min(window.spanMicros(), segment.toMicros() - from),
                                segment.state()))
                        .toList(),
                marks.stream().map(mark -> mark.at(mark.timeMicros() - from)).toList());
    }

    /** A period in one state. */
    public record Segment(long fromMicros, long toMicros, LaneState state) {}
}
