package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.words.NodeNames;

/** Lays servers out by shard, or by master: a pure function. Each shard is a column, and Sentinels have the last one. Many shards go on in the next row. Sizes are pixels at 100 % zoom. */
final class ShardLayout {
    /** Above the nodes of a shard. */
    static final double TITLE = 22;
    /** Below them, for its slots. */
    static final double FOOT = 28;
    /** Left of the nodes, for arrows that pass a node. */
    static final double MARGIN = 18;

    private static final double GAP = 2;

    /** Of the lines below a name, such as "master · promoted". */
    private static final double FIGURES = 105;

    /**
     * What a node needs to have its name beside it.
     *
     * @param letter width of a letter of the name
     */
    private record Room(Detail detail, double radius, double row, double letter) {}

    private static final List<Room> NAMED = List.of(
            new Room(Detail.FULL, 24, 50, 9.2),
            new Room(Detail.FULL, 15, 50, 9.2),
            new Room(Detail.COMPACT, 11, 22, 7));

    private record Column(int shard, List<NodeId> nodes) {}

    private final DeploymentSnapshot snapshot;
    private final List<Column> columns = new ArrayList<>();
    /** At least two: a missing replica leaves a gap. */
    private final int rows;

    private final double zoom;
    /** Room for the slots; 0 outside a cluster. */
    private final double foot;

    /** @param order in which the nodes of a shard stand below each other; all nodes of the snapshot */
    ShardLayout(DeploymentSnapshot snapshot, List<NodeId> order, ToIntFunction<NodeId> shards, double zoom) {
        this.snapshot = snapshot;
        this.zoom = zoom;
        foot = snapshot.topology().has(Capability.SLOTS) ? FOOT : 0;
        Map<Integer, List<NodeId>> byShard = new TreeMap<>();
        order.forEach(node -> byShard.computeIfAbsent(shards.applyAsInt(node), first -> new ArrayList<>())
                .add(node));
        List<NodeId> others = Optional.ofNullable(byShard.remove(-1)).orElse(List.of());
        byShard.forEach((shard, nodes) -> columns.add(new Column(shard, nodes)));
        List<NodeId> sentinels =
                snapshot.sentinels().all().stream().map(SentinelReport::key).toList();
        rows = byShard.values().stream().mapToInt(List::size).reduce(Math.max(2, sentinels.size()), Math::max);
        for (int first = 0; first < others.size(); first += rows) {
            columns.add(new Column(-1, others.subList(first, Math.min(others.size(), first + rows))));
        }
        if (!sentinels.isEmpty()) {
            columns.add(new Column(ShardShape.SENTINELS, sentinels));
        }
    }

    /** With names beside the nodes where they fit; otherwise the nodes are dots, and the last line names those in trouble. */
    TopologyLayout in(double width, double height) {
        NodeNames names = NodeNames.of(snapshot);
        int letters = snapshot.topology().nodes().stream()
                .mapToInt(node -> names.of(node.id()).length())
                .max()
                .orElse(0);
        for (Room room : NAMED) {
            double text = Math.max(letters * room.letter(), room.detail() == Detail.FULL ? FIGURES : 0);
            double wide = (2 * MARGIN + 2 * room.radius() + text) * zoom;
            Grid grid =
                    Grid.best(columns.size(), width, height, GAP * zoom, (w, h) -> w < wide ? 0 : row(h, TITLE + foot));
            if (grid.score() >= room.row() * zoom) {
                return place(grid, room.detail(), Math.min(room.radius() * zoom, grid.score() * 0.3), foot);
            }
        }
        Grid grid = Grid.best(
                columns.size(),
                width,
                Math.max(1, height - TITLE * zoom),
                GAP * zoom,
                (w, h) -> Math.clamp(Math.min(w * 0.36, row(h, TITLE + foot / 2) * 0.28), 1, 10 * zoom));
        return place(grid, Detail.DOTS, grid.score(), foot / 2);
    }

    private double row(double cellHeight, double taken) {
        return Math.max(0, cellHeight - taken * zoom) / rows;
    }

    private TopologyLayout place(Grid grid, Detail detail, double radius, double below) {
        RivalOwners rivals = RivalOwners.of(snapshot);
        Map<NodeId, ClusterNode> known = rivals.shown(snapshot.topology()).byId();
        double row = row(grid.cellHeight(), TITLE + below);
        double left = detail == Detail.DOTS ? grid.cellWidth() / 2 : MARGIN * zoom + radius;
        List<ShardShape> shapes = new ArrayList<>();
        Map<NodeId, NodeShape> nodes = new LinkedHashMap<>();
        for (Column column : columns) {
            double x = grid.x(shapes.size());
            double y = grid.y(shapes.size());
            String name = column.nodes().stream()
                    .flatMap(id -> Stream.ofNullable(known.get(id)))
                    .flatMap(node -> snapshot.sentinels().nameOf(node.address()).stream())
                    .findFirst()
                    .orElse("");
            shapes.add(new ShardShape(column.shard(), name, column.nodes(), x, y, grid.cellWidth(), grid.cellHeight()));
            for (int at = 0; at < column.nodes().size(); at++) {
                ClusterNode node = known.get(column.nodes().get(at));
                if (node != null) {
                    nodes.put(
                            node.id(),
                            new NodeShape(
                                    node,
                                    Optional.ofNullable(snapshot.nodes().get(node.id())),
                                    snapshot.isCutOff(node),
                                    rivals.isOutdated(node.id()),
                                    column.shard(),
                                    x + left,
                                    y + TITLE * zoom + (at + 0.5) * row,
                                    radius,
                                    grid.cellWidth()));
                }
            }
        }
        return new TopologyLayout(List.of(), shapes, nodes, detail, zoom);
    }
}
