package org.clusterarium.views.topology;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.views.scene.ParticlePositions;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one node among many. 200 nodes send 30,000 messages in the time for which one is drawn, and to search them takes longer than a frame. So
 * they are searched once for each step of time, and in between only the newest are.
 */
final class NodeTraffic {
    private static final long STEP_MICROS = 200_000;

    private record Search(Timeline timeline, NodeId node, long untilMicros) {}

    private @Nullable Search last;
    private List<BusTraffic> older = List.of();

    /** What the node sent, and what was sent to it, as far as a frame of that moment can show it; in order of sending. */
    List<BusTraffic> until(Timeline timeline, NodeId node, long nowMicros) {
        // a step behind, so that most of these messages have arrived
        long settled = (Math.floorDiv(nowMicros, STEP_MICROS) - 1) * STEP_MICROS;
        Search search = new Search(timeline, node, settled);
        if (!search.equals(last)) {
            last = search;
            older = between(search, settled + STEP_MICROS - ParticlePositions.MAX_SHOWN_MICROS, settled);
        }
        return Stream.concat(older.stream(), between(search, settled, nowMicros + 1).stream())
                .toList();
    }

    private static List<BusTraffic> between(Search search, long fromMicros, long toMicros) {
        NodeId node = search.node();
        int hash = node.hashCode();
        // strings remember their hashes, so these differ sooner than the ids
        return search.timeline().traffic(fromMicros, toMicros).stream()
                .filter(message -> message.from().hashCode() == hash
                                && message.from().equals(node)
                        || message.to().hashCode() == hash && message.to().equals(node))
                .toList();
    }
}
