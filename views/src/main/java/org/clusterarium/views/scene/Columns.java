package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.scene.Layout.Spot;

/**
 * Lays out boxes of nodes side by side. Tries several grids and picks the one with the largest nodes that still have room for captions.
 * A <i>tier</i> is a row of boxes; a <i>row</i> is a row of nodes inside a box.
 */
final class Columns {
    /** The gap between two boxes; wide enough for the button that cuts their link. */
    static final double GAP = 24;

    private static final double NARROW_GAP = 4;
    private static final int MAX_WITH_WIDE_GAP = 6;
    private static final double MAX_RADIUS = 38;
    private static final double MIN_CAPTIONED_RADIUS = 14;
    private static final double LINE = Face.TEXT.lineHeight();
    private static final double CAPTION_WIDTH = 108;
    static final double MIN_CAPTION_WIDTH = 64;
    /** The space between a node and its caption. It leaves room for a timer's ring. */
    private static final double MARGIN = 11;

    private static final int MAX_TIERS = 6;
    private static final int MAX_ROWS = 10;

    /**
     * The nodes of one box. Its Sentinels get a row above its servers.
     *
     * @param masters so many of the first servers share the upper row, so that no ribbon passes another master
     */
    record Column(HostStatus host, List<NodeId> sentinels, List<NodeId> servers, int masters) {
        List<NodeId> members() {
            return Stream.concat(servers.stream(), sentinels.stream()).toList();
        }

        int across(int rows) {
            return Math.max(Math.max(1, masters), Math.max(sentinels.size(), Math.ceilDiv(servers.size(), rows)));
        }
    }

    private enum Caption {
        BESIDE,
        BELOW,
        /** Small nodes, with as many caption lines as fit. */
        SPARSE
    }

    /** @param perTier the number of boxes side by side; further boxes wrap to the next tier */
    private record Grid(int perTier, int rows, double gap, double tierHeight, double cellWidth, double cellHeight) {}

    private record Choice(Grid grid, Caption caption, double radius, double score) {}

    private final List<Column> columns;
    private final Box area;
    private final double footer;
    private final boolean hasSentinels;
    private final List<Group> groups = new ArrayList<>();
    private final List<Spot> spots = new ArrayList<>();

    /** @param footer height of the part of each box that stays free below its nodes */
    Columns(List<Column> columns, Box area, double footer) {
        this.columns = columns;
        this.area = area;
        this.footer = footer;
        hasSentinels = columns.stream().anyMatch(column -> !column.sentinels().isEmpty());
        if (!columns.isEmpty()) {
            place(best());
        }
    }

    List<Group> groups() {
        return groups;
    }

    List<Spot> spots() {
        return spots;
    }

    private Choice best() {
        int maxServers = columns.stream()
                .mapToInt(column -> column.servers().size())
                .max()
                .orElse(1);
        List<Choice> choices = new ArrayList<>();
        for (int tiers = 1; tiers <= Math.min(MAX_TIERS, columns.size()); tiers++) {
            for (int rows = 1; rows <= Math.clamp(maxServers, 1, MAX_ROWS); rows++) {
                if (!hasEmptyRow(rows)) {
                    choices.add(chooseCaption(grid(tiers, rows), preference(tiers, rows, maxServers)));
                }
            }
        }
        return choices.stream().max(Comparator.comparingDouble(Choice::score)).orElseThrow();
    }

    /** Whether the last of these rows would stay empty, because the Sentinels make the boxes wide enough for all servers. */
    private boolean hasEmptyRow(int rows) {
        return hasSentinels
                && rows > 1
                && columns.stream().allMatch(column -> column.servers().size() <= column.across(rows) * (rows - 1));
    }

    /** A score bonus, in pixels of radius, for readable grids: masters above replicas, and the nodes of a box in one column. */
    private double preference(int tiers, int rows, int maxServers) {

        boolean hasTwoRows = tiers * rows == 2 && (tiers == 1 || columns.size() > 3 && !hasSentinels);
        return (hasTwoRows ? 10 : -10.0 * (tiers - 1)) + (rows == maxServers && columns.size() > 1 ? 22 : 0);
    }

    private Grid grid(int tiers, int rows) {
        int perTier = Math.ceilDiv(columns.size(), tiers);
        double gap = perTier <= MAX_WITH_WIDE_GAP ? GAP : NARROW_GAP;
        int across = 1;
        for (int first = 0; first < columns.size(); first += perTier) {
            across = Math.max(
                    across,
                    tier(first, perTier).stream()
                            .mapToInt(column -> column.across(rows))
                            .sum());
        }
        int usedTiers = Math.ceilDiv(columns.size(), perTier);
        double height = (area.height() - 2 * NARROW_GAP * (usedTiers - 1)) / usedTiers;
        return new Grid(
                perTier,
                rows,
                gap,
                height,
                (area.width() - gap * (perTier - 1)) / across,
                (height - footer - NARROW_GAP) / (rows + (hasSentinels ? 1 : 0)));
    }

    private List<Column> tier(int first, int perTier) {
        return columns.subList(first, Math.min(columns.size(), first + perTier));
    }

    private Choice chooseCaption(Grid grid, double preference) {
        double width = grid.cellWidth();
        double height = grid.cellHeight();
        double radiusIfBeside =
                Math.min(MAX_RADIUS, Math.min(height * 0.34, (width - captionWidth(width) - 2.5 * MARGIN) / 2));
        double radiusIfBelow = width < MIN_CAPTION_WIDTH
                ? 0
                : Math.min(MAX_RADIUS, Math.min((height - 2 * LINE - 2 * MARGIN) / 2, width * 0.26));
        // in a single row, prefer captions below the nodes: the arrows would cross captions beside them
        boolean isBelow = grid.rows() == 1 && grid.perTier() == columns.size()
                ? radiusIfBelow >= Math.min(radiusIfBeside, MIN_CAPTIONED_RADIUS)
                : radiusIfBelow > radiusIfBeside + MARGIN / 2 || radiusIfBeside < MIN_CAPTIONED_RADIUS;
        double radius = isBelow ? radiusIfBelow : radiusIfBeside;
        if (radius >= MIN_CAPTIONED_RADIUS) {
            return new Choice(
                    grid, isBelow ? Caption.BELOW : Caption.BESIDE, radius, 2 * MAX_RADIUS + radius + preference);
        }
        double sparseRadius = Math.min(width * 0.44, Math.max((height - LINE - MARGIN) / 2, height * 0.3));
        return new Choice(grid, Caption.SPARSE, Math.clamp(sparseRadius, 1, MAX_RADIUS), sparseRadius + preference / 4);
    }

    private static double captionWidth(double cellWidth) {
        return Math.clamp(cellWidth * 0.47, MIN_CAPTION_WIDTH, CAPTION_WIDTH);
    }

    private void place(Choice choice) {
        Grid grid = choice.grid();
        double top = area.top();
        for (int first = 0; first < columns.size(); first += grid.perTier()) {
            double left = area.left();
            for (Column column : tier(first, grid.perTier())) {
                Box box = new Box(left, top, column.across(grid.rows()) * grid.cellWidth(), grid.tierHeight());
                fill(column, box, choice);
                left = box.right() + grid.gap();
            }
            top += grid.tierHeight() + 2 * NARROW_GAP;
        }
    }

    private void fill(Column column, Box box, Choice choice) {
        Grid grid = choice.grid();
        int across = column.across(grid.rows());

        groups.add(new Group(
                column.host(), column.members(), box, new Box(box.left(), box.bottom() - footer, box.width(), footer)));
        for (int i = 0; i < column.servers().size(); i++) {
            spots.add(spot(
                    column.servers().get(i),
                    cell(box, grid, i % across, i / across + (hasSentinels ? 1 : 0)),
                    choice,
                    false));
        }
        for (int i = 0; i < column.sentinels().size(); i++) {
            spots.add(spot(column.sentinels().get(i), cell(box, grid, i, 0), choice, true));
        }
    }

    private static Box cell(Box box, Grid grid, int column, int row) {
        return new Box(
                box.left() + column * grid.cellWidth(),
                box.top() + NARROW_GAP + row * grid.cellHeight(),
                grid.cellWidth(),
                grid.cellHeight());
    }

    /** @param isAbove whether a caption that is not beside the node goes above it; set for Sentinels, whose messages travel downwards */
    private Spot spot(NodeId id, Box cell, Choice choice, boolean isAbove) {
        double radius = choice.radius();
        boolean isFirstRow = cell.top() <= area.top() + NARROW_GAP;
        if (choice.caption() == Caption.BESIDE) {
            double shift = Math.max(0, radius + 1.5 * MARGIN + captionWidth(cell.width()) - cell.width() / 2);
            boolean isLeft = cell.middleX() < area.left() + area.width() / 3;
            double x = cell.middleX() + (isLeft ? shift : -shift);
            double room = cell.width() / 2 + shift - radius - MARGIN - NARROW_GAP;
            Box caption =
                    Box.around(x + (isLeft ? -1 : 1) * (radius + MARGIN + room / 2), cell.middleY(), room, 2 * LINE);
            return new Spot(
                    id,
                    x,
                    cell.middleY(),
                    radius,
                    caption,
                    isLeft ? 1 : 0,
                    isFirstRow ? cell.middleY() : area.top() + MARGIN);
        }
        double margin = choice.caption() == Caption.BELOW ? MARGIN : NARROW_GAP;
        double captionHeight = LINE * Math.clamp((int) ((cell.height() - 2 * radius - margin) / LINE), 0, 2);
        double y = cell.middleY() + (captionHeight == 0 ? 0 : (isAbove ? 1 : -1) * (captionHeight + margin) / 2);
        Box caption = Box.around(
                cell.middleX(),
                y + (isAbove ? -1 : 1) * (radius + margin + captionHeight / 2),
                cell.width() - NARROW_GAP,
                captionHeight);
        return new Spot(id, cell.middleX(), y, radius, caption, 0.5, isFirstRow ? y : area.top() + MARGIN);
    }
}
