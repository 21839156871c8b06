package org.clusterarium.views.topology;

import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import org.clusterarium.model.topology.NodeId;

/**
 * The curves along which messages and replication run in a layout. A curve bends around a node that stands in its way, so that a
 * message between two nodes never seems to stop at a third.
 */
final class TopologyLinks {
    private static final double LANE = 2.5;
    private static final double CLEARANCE = 10;
    private static final double ARROW_CLEARANCE = 6;
    private static final double CAPTION_HALF_HEIGHT = 8;
    private static final double REPLICATION_BOW = 0.07;
    private static final double[] OTHER_BENDS = {0.4, 0, -0.4, -1, 2, -2, 3, -3, 4, -4};
    private static final int CURVE_STEPS = 16;

    private final TopologyLayout layout;
    private final double top;
    private final double bottom;
    private final Map<Pair, Curve> lanes = new HashMap<>();

    private final Map<Pair, Curve> moves = new HashMap<>();

    private record Pair(NodeId from, NodeId to) {}

    TopologyLinks(TopologyLayout layout) {
        this.layout = layout;
        top = layout.racks().stream().mapToDouble(RackShape::y).min().orElse(0);
        bottom = layout.racks().stream()
                .mapToDouble(rack -> rack.y() + rack.height())
                .max()
                .orElseGet(() -> layout.shards().stream()
                        .mapToDouble(shard -> shard.y() + shard.height())
                        .max()
                        .orElse(0));
    }

    /** The link between two nodes, the same for both directions. */
    Curve link(NodeShape a, NodeShape b) {
        boolean forward = a.node().id().compareTo(b.node().id()) < 0;
        NodeShape first = forward ? a : b;
        NodeShape second = forward ? b : a;
        double bow = bow(first, second);
        return Curve.bowed(first.x(), first.y(), second.x(), second.y(), bow).between(first.reach(), second.reach());
    }

    /** The lane of messages from one node to another: beside the link, on the right. */
    Curve lane(NodeShape from, NodeShape to) {
        return lanes.computeIfAbsent(new Pair(from.node().id(), to.node().id()), pair -> {
            Curve link = link(from, to);
            boolean forward = pair.from().compareTo(pair.to()) < 0;
            return (forward ? link : link.reversed()).lane(LANE * layout.zoom());
        });
    }

    /** The way of slots from one master to another: passes no third node. */
    Curve move(NodeShape source, NodeShape target) {
        return moves.computeIfAbsent(
                new Pair(source.node().id(), target.node().id()), pair -> replication(source, target));
    }

    /** The arrow of a replication, from master to replica: bent so that it passes no third node, and no more than a little to spare words. */
    Curve replication(NodeShape master, NodeShape replica) {
        double enough = ARROW_CLEARANCE * layout.zoom();
        double length = Math.hypot(replica.x() - master.x(), replica.y() - master.y());
        double outwards = (length * REPLICATION_BOW + 6 * layout.zoom()) * (master.x() <= replica.x() ? -1 : 1);
        Curve best = bent(master, replica, outwards);
        double bestRoom = room(best, master, replica);
        double bestWords = Math.min(enough, wordsRoom(best));
        for (double bend : OTHER_BENDS) {
            boolean isFree = bestRoom >= enough;
            if (isFree && (bestWords >= enough || Math.abs(bend) > 1)) {
                break;
            }
            Curve curve = bent(master, replica, bend * outwards);
            double room = room(curve, master, replica);
            double words = Math.min(enough, wordsRoom(curve));
            if (isFree ? room >= enough && words > bestWords : room > bestRoom) {
                best = curve;
                bestRoom = room;
                bestWords = words;
            }
        }
        return best;
    }

    private Curve bent(NodeShape master, NodeShape replica, double bow) {
        return Curve.bowed(master.x(), master.y(), replica.x(), replica.y(), bow)
                .between(master.reach() + 2 * layout.zoom(), replica.reach() + 4 * layout.zoom());
    }

    /** The smallest distance of a curve from other nodes, the middle of the words below them, and the edge of the picture. */
    private double room(Curve curve, NodeShape from, NodeShape to) {
        return least(curve, (x, y) -> {
            double room = Math.min(y - top, bottom - y);
            for (NodeShape other : layout.nodes().values()) {
                if (!other.node().id().equals(from.node().id())
                        && !other.node().id().equals(to.node().id())) {
                    room = Math.min(room, Math.hypot(other.x() - x, other.y() - y) - other.reach());
                    room = Math.min(room, captionRoom(other, other.reach(), x, y));
                }
            }
            return room;
        });
    }

    /** The smallest distance of a curve from the words below all nodes. */
    private double wordsRoom(Curve curve) {
        return least(
                curve,
                (x, y) -> layout.nodes().values().stream()
                        .mapToDouble(node -> captionRoom(node, node.captionWidth(layout.zoom()) / 2, x, y))
                        .min()
                        .orElse(Double.MAX_VALUE));
    }

    private static double least(Curve curve, DoubleBinaryOperator roomAt) {
        double room = Double.MAX_VALUE;
        for (int step = 1; step < CURVE_STEPS; step++) {
            double t = step / (double) CURVE_STEPS;
            room = Math.min(room, roomAt.applyAsDouble(curve.xAt(t), curve.yAt(t)));
        }
        return room;
    }

    private double captionRoom(NodeShape node, double halfWidth, double x, double y) {
        if (layout.detail() != Detail.FULL) {
            return Double.MAX_VALUE;
        }
        double aside = Math.max(0, Math.abs(x - node.x()) - halfWidth);
        double above = Math.max(0, Math.abs(y - node.captionY(layout.zoom())) - CAPTION_HALF_HEIGHT * layout.zoom());
        return Math.hypot(aside, above);
    }

    private double bow(NodeShape from, NodeShape to) {
        double length = Math.max(1, Math.hypot(to.x() - from.x(), to.y() - from.y()));
        double normalX = (to.y() - from.y()) / length;
        double normalY = -(to.x() - from.x()) / length;
        for (NodeShape other : layout.nodes().values()) {
            double along = ((other.x() - from.x()) * (to.x() - from.x()) + (other.y() - from.y()) * (to.y() - from.y()))
                    / (length * length);
            double aside = (other.x() - from.x()) * normalX + (other.y() - from.y()) * normalY;
            boolean between = along > 0.02 && along < 0.98;
            if (between && Math.abs(aside) < other.reach()) {
                return detour(other, aside, normalY, from);
            }
        }
        return 0;
    }

    /**
     * How far and to which side a link goes around a node. When the node is right on the line: outwards, and above a single row, whose words are
     * below.
     */
    private double detour(NodeShape other, double aside, double normalY, NodeShape from) {
        double distance = other.reach() + CLEARANCE * layout.zoom() - Math.abs(aside);
        if (Math.abs(aside) > 1) {
            return aside > 0 ? -distance : distance;
        }
        boolean upwards = from.y() - from.reach() <= (top + bottom) / 2;
        boolean leftIsUp = normalY < 0;
        return upwards == leftIsUp ? distance : -distance;
    }
}
