package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;

/**
 * Finds the bus messages of one node in a large cluster, with a cache. 200 nodes send 30,000 messages while one message is on screen, and searching them takes
 * longer than a frame. So each time step is searched again only when its number of messages has changed.
 */
final class NodeTraffic {
    private static final long STEP_MICROS = 100_000;

    private record Step(Timeline timeline, NodeId node, long fromMicros, int messages) {}

    /** The node's messages in each step. Holds indexes, not messages, because the timeline replaces a message when it arrives. */
    private Map<Step, int[]> indexes = Map.of();

    /** The messages from and to the node that a frame at this time can show, in order of sending. */
    List<BusTraffic> until(Timeline timeline, NodeId node, long nowMicros) {
        Map<Step, int[]> before = indexes;
        indexes = new HashMap<>();
        List<BusTraffic> own = new ArrayList<>();
        long first = Math.floorDiv(nowMicros - ParticlePositions.MAX_SHOWN_MICROS, STEP_MICROS) * STEP_MICROS;
        for (long from = first; from <= nowMicros; from += STEP_MICROS) {
            List<BusTraffic> all = timeline.traffic(from, from + STEP_MICROS);
            Step step = new Step(timeline, node, from, all.size());
            int[] found = Objects.requireNonNullElseGet(before.get(step), () -> search(all, node));
            indexes.put(step, found);
            Arrays.stream(found)
                    .mapToObj(all::get)
                    .filter(one -> one.timeMicros() <= nowMicros)
                    .forEach(own::add);
        }
        return own;
    }

    private static int[] search(List<BusTraffic> all, NodeId node) {
        return IntStream.range(0, all.size())
                .filter(index -> all.get(index).from().equals(node)
                        || all.get(index).to().equals(node))
                .toArray();
    }
}
