package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToIntFunction;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeId;

/**
 * Where everything of a snapshot is on a canvas of a size: a pure function. Hosts are boxes in a grid; the grid, and the grid of
 * nodes inside each box, are those that leave the most room to a node.
 *
 * @param racks empty in a layout by shard
 * @param shards empty in a layout by host
 * @param nodes by id, in topology order
 */
public record TopologyLayout(
        List<RackShape> racks, List<ShardShape> shards, Map<NodeId, NodeShape> nodes, Detail detail, double zoom) {
    private static final double GAP = 14;
    private static final double PADDING = 2;
    private static final double HEADER = 30;
    private static final double MAX_RADIUS = 40;
    private static final double COMPACT_BELOW = 26;
    private static final double DOTS_BELOW = 11;

    /** With this part of the most room that a node could have, nodes of a shard stand below each other. */
    private static final double ENOUGH_ROOM = 0.8;

    public TopologyLayout {
        racks = List.copyOf(racks);
        nodes = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
    }

    /**
     * @param shards shard number of a node, -1 for none
     * @param zoom 1 at 100 %
     */
    public static TopologyLayout of(
            DeploymentSnapshot snapshot, ToIntFunction<NodeId> shards, double width, double height, double zoom) {
        List<HostStatus> hosts = Hosts.of(snapshot);
        if (hosts.isEmpty() || width < 10 || height < 10) {
            return new TopologyLayout(List.of(), List.of(), Map.of(), Detail.FULL, zoom);
        }
        int perHost = hosts.stream().mapToInt(host -> host.nodes().size()).max().orElse(1);
        Grid racks = Grid.best(
                hosts.size(),
                width - 2 * PADDING,
                height - 2 * PADDING,
                GAP * zoom,
                (w, h) -> Grid.best(Math.max(1, perHost), w, h - HEADER * zoom, 0, Cell::room)
                        .score());
        double room = racks.cellHeight() - HEADER * zoom;
        Grid inner = Grid.best(Math.max(1, perHost), racks.cellWidth(), room, 0, Cell::room);
        Map<NodeId, Integer> cells = Map.of();
        if (hosts.size() == 1 && perHost > 1) {
            ShardColumns columns =
                    ShardColumns.best(hosts.getFirst().nodes(), shards, racks.cellWidth(), room, Cell::room);
            if (columns.grid().score() >= inner.score() * ENOUGH_ROOM) {
                inner = columns.grid();
                cells = columns.cells();
            }
        }
        double radius = Math.min(MAX_RADIUS * zoom, Cell.room(inner.cellWidth(), inner.cellHeight()));
        return place(snapshot, hosts, shards, new Frame(racks, inner, cells, radius, zoom, RivalOwners.of(snapshot)));
    }

    /** @param cells of the inner grid, for nodes that do not follow each other */
    private record Frame(
            Grid racks, Grid inner, Map<NodeId, Integer> cells, double radius, double zoom, RivalOwners rivals) {}

    private static TopologyLayout place(
            DeploymentSnapshot snapshot, List<HostStatus> hosts, ToIntFunction<NodeId> shards, Frame frame) {
        List<RackShape> racks = new ArrayList<>();
        Map<NodeId, NodeShape> placed = new LinkedHashMap<>();
        Map<NodeId, ClusterNode> known =
                frame.rivals().shown(snapshot.topology()).byId();
        for (int i = 0; i < hosts.size(); i++) {
            RackShape rack = new RackShape(
                    hosts.get(i),
                    SentinelMark.of(snapshot.sentinels(), hosts.get(i)),
                    SentinelMark.watched(snapshot.sentinels(), hosts.get(i), snapshot.topology()),
                    PADDING + frame.racks().x(i),
                    PADDING + frame.racks().y(i),
                    frame.racks().cellWidth(),
                    frame.racks().cellHeight());
            racks.add(rack);
            int index = 0;
            for (NodeId id : rack.host().nodes()) {
                ClusterNode node = known.get(id);
                if (node != null) {
                    int cell = frame.cells().getOrDefault(id, index++);
                    placed.put(id, shape(snapshot, node, shards.applyAsInt(id), rack, cell, frame));
                }
            }
        }
        Map<NodeId, NodeShape> ordered = new LinkedHashMap<>();
        known.keySet().forEach(id -> Optional.ofNullable(placed.get(id)).ifPresent(shape -> ordered.put(id, shape)));
        return new TopologyLayout(racks, List.of(), ordered, detail(frame.radius() / frame.zoom()), frame.zoom());
    }

    private static NodeShape shape(
            DeploymentSnapshot snapshot, ClusterNode node, int shard, RackShape rack, int index, Frame frame) {
        Grid inner = frame.inner();
        return new NodeShape(
                node,
                Optional.ofNullable(snapshot.nodes().get(node.id())),
                snapshot.isCutOff(node),
                frame.rivals().isOutdated(node.id()),
                shard,
                rack.x() + inner.x(index) + inner.cellWidth() / 2,
                rack.y() + HEADER * frame.zoom() + inner.y(index) + inner.cellHeight() * 0.48,
                frame.radius(),
                inner.cellWidth());
    }

    private static Detail detail(double radius) {
        if (radius < DOTS_BELOW) {
            return Detail.DOTS;
        }
        return radius < COMPACT_BELOW ? Detail.COMPACT : Detail.FULL;
    }

    /** Equal to that of another snapshot if only figures and times differ between them. */
    TopologyLayout withoutFigures() {
        Map<NodeId, NodeShape> calm = new LinkedHashMap<>(nodes);
        calm.replaceAll((id, shape) -> shape.withoutFigures());
        return new TopologyLayout(racks, shards, calm, detail, zoom);
    }

    /** The node at a point, if there is one. */
    public Optional<NodeShape> nodeAt(double x, double y) {
        return nodes.values().stream().filter(shape -> shape.contains(x, y)).findFirst();
    }

    /** The host at a point, if there is one. */
    public Optional<RackShape> rackAt(double x, double y) {
        return racks.stream().filter(rack -> rack.contains(x, y)).findFirst();
    }

    /** How much of a cell a disc may take: room for its ring, badge and caption remains. */
    private static final class Cell {
        static double room(double width, double height) {
            return Math.max(1, Math.min(width * 0.27, height * 0.235));
        }
    }

    /**
     * Nodes of one host by shards: each shard has columns of its own, with one node at the top and the others below it, also after a failover.
     *
     * @param cells of the grid, by node
     */
    record ShardColumns(Grid grid, Map<NodeId, Integer> cells) {
        private static final Comparator<Integer> NODES_WITHOUT_SHARD_LAST =
                Comparator.<Integer, Boolean>comparing(shard -> shard < 0).thenComparing(shard -> shard);

        /** With as many rows as leave the most room to a node; there must be one. */
        static ShardColumns best(
                List<NodeId> nodes,
                ToIntFunction<NodeId> shardOf,
                double width,
                double height,
                DoubleBinaryOperator scoreOfCell) {
            Map<Integer, List<NodeId>> shards = new TreeMap<>(NODES_WITHOUT_SHARD_LAST);
            nodes.forEach(node -> shards.computeIfAbsent(shardOf.applyAsInt(node), unseen -> new ArrayList<>())
                    .add(node));
            int most = shards.values().stream().mapToInt(List::size).max().orElse(1);
            int rows = 1;
            Grid best = new Grid(1, 1, 1, 0, -1);
            for (int tried = Math.min(2, most); tried <= most; tried++) {
                int all = 0;
                for (List<NodeId> shard : shards.values()) {
                    all += columns(shard.size(), tried);
                }
                Grid grid = Grid.of(all, all * tried, width, height, 0, scoreOfCell);
                if (grid.score() > best.score()) {
                    best = grid;
                    rows = tried;
                }
            }
            return new ShardColumns(best, cells(shards.values(), rows, best.columns()));
        }

        private static int columns(int nodes, int rows) {
            return rows == 1 ? nodes : Math.max(1, (nodes - 1 + rows - 2) / (rows - 1));
        }

        private static Map<NodeId, Integer> cells(Iterable<List<NodeId>> shards, int rows, int allColumns) {
            Map<NodeId, Integer> cells = new HashMap<>();
            int left = 0;
            for (List<NodeId> shard : shards) {
                int columns = columns(shard.size(), rows);
                cells.put(shard.getFirst(), left);
                for (int i = 1; i < shard.size(); i++) {
                    int row = 1 + (i - 1) / columns;
                    cells.put(shard.get(i), row * allColumns + left + (i - 1) % columns);
                }
                left += columns;
            }
            return cells;
        }
    }

    /** The hosts of a snapshot; nodes that no host lists are put on one host per address. */
    static final class Hosts {
        private Hosts() {}

        static List<HostStatus> of(DeploymentSnapshot snapshot) {
            List<HostStatus> hosts = new ArrayList<>(snapshot.hosts());
            Set<NodeId> listed = new TreeSet<>();
            hosts.forEach(host -> listed.addAll(host.nodes()));
            Map<String, List<NodeId>> strangers = new LinkedHashMap<>();
            for (ClusterNode node : snapshot.topology().nodes()) {
                if (!listed.contains(node.id())) {
                    strangers
                            .computeIfAbsent(node.address().host(), address -> new ArrayList<>())
                            .add(node.id());
                }
            }
            strangers.forEach((address, ids) -> hosts.add(new HostStatus(
                    new Host(address.isEmpty() ? "?" : address, address),
                    ProcessState.UNKNOWN,
                    snapshot.timeMicros(),
                    ids)));
            return hosts;
        }
    }
}
