package org.clusterarium.views.scene;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * The positions of the boxes and nodes of a scene.
 *
 * @param groups the boxes of the hosts
 * @param spots the positions of the nodes that are in view
 */
public record Layout(Grouping grouping, List<Group> groups, List<Spot> spots, Map<NodeId, Spot> byId) {
    /** Above this number, nodes stand in rows, unless the user chooses grouping by host. */
    public static final int MAX_BY_HOST = 12;
    /** Above this number, nodes fit neither into a ring nor into the boxes of their hosts. */
    public static final int MAX_RING = 60;

    private static final double TYPICAL_LABEL_WIDTH = 84;

    /** How nodes are grouped into boxes. */
    public enum Grouping {
        HOSTS,
        /** One row for each shard; see {@link Rows}. */
        ROWS,
        /** The nodes in a ring, and below it a flat box for each host. */
        RING
    }

    /**
     * The box of a host.
     *
     * @param footer its lowest part, for its name and its buttons
     */
    public record Group(HostStatus host, List<NodeId> members, Box box, Box footer) {
        private Box usualName() {
            return new Box(footer.left(), footer.top(), Math.min(TYPICAL_LABEL_WIDTH, footer.width()), footer.height());
        }
    }

    /**
     * The position of a node.
     *
     * @param caption room for two lines of text; it may be too small for any
     * @param align the caption's alignment: 0 left, 0.5 centre, 1 right
     * @param laneTop the y from which its ribbon passes beside other nodes; the node's own y if no node is above it
     */
    public record Spot(NodeId id, double x, double y, double radius, Box caption, double align, double laneTop) {
        /** Extra hit area around a node, so that even the smallest one can be clicked. */
        private static final double TOLERANCE = 3;

        boolean contains(double pointX, double pointY) {
            return Math.hypot(pointX - x, pointY - y) <= radius + TOLERANCE;
        }

        /** The place of a tag of this size: at the lower edge, where it covers neither the name nor the ribbon. It gives way to the caption, which tells the node's state. */
        Box tag(double width, double height) {
            double drop = Math.max(radius, height) - 2;
            Box below = Box.around(x, y + drop, width, height);
            if (below.overlap(caption) == 0) {
                return below;
            }
            // a caption below the node leaves only the upper edge
            return align == 0.5
                    ? Box.around(x, y - drop, width, height)
                    : new Box(below.left(), caption.bottom(), width, height);
        }

        private Spot towards(Spot other, double part) {
            double dx = (other.x - x) * part;
            double dy = (other.y - y) * part;
            Box moved = new Box(caption.left() + dx, caption.top() + dy, caption.width(), caption.height());
            return new Spot(
                    id,
                    x + dx,
                    y + dy,
                    radius + (other.radius - radius) * part,
                    moved,
                    align,
                    laneTop < y ? laneTop : y + dy);
        }

        private Box usualCaption() {
            double width = Math.min(TYPICAL_LABEL_WIDTH, caption.width());
            return new Box(caption.left() + (caption.width() - width) * align, caption.top(), width, caption.height());
        }
    }

    static Layout of(Grouping grouping, List<Group> groups, List<Spot> spots) {
        Map<NodeId, Spot> byId = new LinkedHashMap<>();
        spots.forEach(spot -> byId.put(spot.id(), spot));
        return new Layout(grouping, groups, spots, byId);
    }

    /** This layout, with its nodes a part of the way from where an earlier one has them; {@code fraction} is 0 … 1. */
    Layout from(Layout earlier, double fraction) {
        double rest = 1 - Figure.Band.ease(fraction);
        return of(
                grouping,
                groups,
                spots.stream()
                        .map(spot -> earlier.spot(spot.id())
                                .map(old -> spot.towards(old, rest))
                                .orElse(spot))
                        .toList());
    }

    /** Whether each host has a box with room for its buttons. */
    boolean isByHost() {
        return grouping == Grouping.HOSTS || footerHeight() > 0;
    }

    /** Where a node is; empty if it is not in the picture. */
    public Optional<Spot> spot(NodeId node) {
        return Optional.ofNullable(byId.get(node));
    }

    /** The height of the footers of the lowest boxes. They hold buttons, so lines must not cross them. */
    double footerHeight() {
        return groups.isEmpty() ? 0 : groups.getLast().footer().height();
    }

    /** The areas that captions and box names typically cover. They do not depend on the text, so that arrows stay still when it changes. */
    List<Box> labelAreas() {
        Stream<Box> captions = byId.values().stream().map(Spot::usualCaption);
        return Stream.concat(captions, groups.stream().map(Group::usualName))
                .filter(box -> box.height() > 0)
                .toList();
    }

    /** The node whose shape is at a point. */
    public Optional<NodeId> nodeAt(double x, double y) {
        return spots.stream()
                .filter(spot -> spot.contains(x, y))
                .min(Comparator.comparingDouble(spot -> Math.hypot(spot.x() - x, spot.y() - y)))
                .map(Spot::id);
    }

    /** The box at a point. */
    public Optional<Group> groupAt(double x, double y) {
        return groups.stream().filter(group -> group.box().contains(x, y)).findFirst();
    }

    /** The nearest node in a direction; {@code dx} and {@code dy} are -1, 0 or 1. */
    public Optional<NodeId> neighbour(Spot from, int dx, int dy) {
        ToDoubleFunction<Spot> along = spot -> (spot.x() - from.x()) * dx + (spot.y() - from.y()) * dy;
        ToDoubleFunction<Spot> across =
                spot -> Math.abs((spot.x() - from.x()) * dy) + Math.abs((spot.y() - from.y()) * dx);
        return byId.values().stream()
                .filter(spot -> along.applyAsDouble(spot) > across.applyAsDouble(spot) / 4 + 1)
                .min(Comparator.comparingDouble(spot -> along.applyAsDouble(spot) + 2.5 * across.applyAsDouble(spot)))
                .map(Spot::id);
    }
}
