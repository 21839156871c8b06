package org.clusterarium.model.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;

/**
 * The values of one metric for each server over a period, ready to be drawn.
 *
 * @param lines by shard, each master before its replicas; servers that left come last
 */
public record Chart(Period period, Metric metric, List<Line> lines) {
    /** More points than this do not show more. */
    private static final int MAX_COLUMNS = 720;
    /** Maximum points of all lines together: more take too long to draw. Each line still keeps a minimum number of columns. */
    private static final int MAX_POINTS = 12_000;

    private static final int MIN_COLUMNS = 120;

    /**
     * @param address empty for a server that came and left within the period
     * @param shard number from 0, or {@link ShardNumbering#NONE}
     * @param isMaster at the end of the period
     */
    public record Line(NodeId node, Optional<NodeAddress> address, int shard, boolean isMaster, Series series) {
        /** The server's address, or its short id if the address is unknown. */
        public String name() {
            return address.map(NodeAddress::hostAndPort).orElse(node.shortForm());
        }
    }

    public Chart {
        lines = List.copyOf(lines);
    }

    /**
     * Reads a chart from the history. Do not call it on the UI thread.
     *
     * @param present names the servers if the history has no topology
     */
    public static Chart read(History history, String deployment, Metric metric, Period period, ClusterTopology present)
            throws IOException {
        ClusterTopology last = history.snapshotAt(deployment, period.toMicros())
                .map(DeploymentSnapshot::topology)
                .orElse(present);
        Map<NodeId, List<Point>> points = history.points(deployment, metric, period.fromMicros(), period.toMicros());
        Map<NodeId, ClusterNode> known = new HashMap<>(last.byId());
        ShardNumbering shards = ShardNumbering.EMPTY.next(last);
        List<Line> lines = new ArrayList<>();
        for (Map.Entry<NodeId, List<Point>> server : points.entrySet()) {
            NodeId id = server.getKey();
            if (!known.containsKey(id) && !server.getValue().isEmpty()) {
                history.snapshotAt(deployment, server.getValue().getLast().timeMicros())
                        .flatMap(then -> then.topology().node(id))
                        .or(() -> present.node(id))
                        .ifPresent(node -> known.put(id, node));
            }
            Optional<ClusterNode> node = Optional.ofNullable(known.get(id));
            lines.add(new Line(
                    id,
                    node.map(ClusterNode::address),
                    shards.of(id),
                    node.filter(ClusterNode::isMaster).isPresent(),
                    Series.of(server.getValue(), columnMicros(period, points.size()))));
        }
        // compare shard numbers as unsigned, so that ShardNumbering.NONE (-1) comes last
        lines.sort(Comparator.<Line>comparingLong(line -> Integer.toUnsignedLong(line.shard()))
                .thenComparing(line -> !line.isMaster())
                .thenComparing(Line::name));
        return new Chart(period, metric, lines);
    }

    /** Returns the duration of a column. Long ones are rounded up to whole days, because half days would turn day and night into a zigzag. */
    private static long columnMicros(Period period, int lines) {
        long micros = Math.max(1, period.spanMicros() / Math.clamp(MAX_POINTS / lines, MIN_COLUMNS, MAX_COLUMNS));
        return micros < Period.DAY / 4 ? micros : Math.ceilDiv(micros, Period.DAY) * Period.DAY;
    }

    /** Returns a copy with only some of the lines. */
    public Chart only(Predicate<Line> isShown) {
        return new Chart(period, metric, lines.stream().filter(isShown).toList());
    }

    /** The highest value of all lines, at least 0. */
    public long maximum() {
        return lines.stream().mapToLong(line -> line.series().maximum()).max().orElse(0);
    }

    /** How many microseconds of the period have recorded values. */
    public long recordedMicros() {
        return Series.recordedMicros(lines.stream().map(Line::series).toList(), period);
    }
}
