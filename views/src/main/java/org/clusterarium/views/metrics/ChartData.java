package org.clusterarium.views.metrics;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.topology.BusMessageType;

/**
 * What the charts show: one window of time, for one node or for all.
 *
 * @param fromMicros left end
 * @param toMicros right end
 * @param momentMicros the moment shown by the window
 * @param faultMicros when faults were injected
 * @param opsPerSecond commands per second, all nodes together
 * @param messagesPerSecond bus messages sent per second, by type
 * @param lagBytes the largest distance of a replica from its master
 * @param memoryBytes used memory of the nodes that answer, together
 * @param connections connected clients, together
 * @param evictionsPerSecond evicted keys per second, together
 * @param latencyMicros how long the slowest node took to answer a poll
 */
public record ChartData(
        long fromMicros,
        long toMicros,
        long momentMicros,
        List<Long> faultMicros,
        List<Point> opsPerSecond,
        Map<BusMessageType, List<Point>> messagesPerSecond,
        List<Point> lagBytes,
        List<Point> memoryBytes,
        List<Point> connections,
        List<Point> evictionsPerSecond,
        List<Point> latencyMicros) {
    public static final ChartData EMPTY = new ChartData(
            0, 1, 0, List.of(), List.of(), Map.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    public ChartData {
        faultMicros = List.copyOf(faultMicros);
        opsPerSecond = List.copyOf(opsPerSecond);
        EnumMap<BusMessageType, List<Point>> copy = new EnumMap<>(BusMessageType.class);
        copy.putAll(messagesPerSecond);
        messagesPerSecond = Collections.unmodifiableMap(copy);
        lagBytes = List.copyOf(lagBytes);
        memoryBytes = List.copyOf(memoryBytes);
        connections = List.copyOf(connections);
        evictionsPerSecond = List.copyOf(evictionsPerSecond);
        latencyMicros = List.copyOf(latencyMicros);
    }

    /** A figure at a time of the deployment's clock. */
    public record Point(long timeMicros, double value) {
        /** The value of a poll in which no server has told the figure. A chart interrupts its line there. */
        public static final double UNKNOWN = Double.NaN;

        /** Whether the value was observed. */
        public boolean isKnown() {
            return !Double.isNaN(value);
        }
    }
}
