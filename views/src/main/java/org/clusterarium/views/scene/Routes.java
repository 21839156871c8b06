package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Layout.Spot;

/** The curves between nodes. A curve bends around a node in its way, so that a message never seems to stop at a third node. */
final class Routes {
    /** The bends to try, in node radii. The first one that crosses nothing is used. */
    private static final double[] BENDS = {0, 0.6, -0.6, 1.2, -1.2, 1.8, -1.8, 2.5, -2.5, 3.3, -3.3};

    private static final int STEPS = 40;
    private static final double CLEARANCE = 7;
    private static final double MIN_ARROW = 14;
    /** The two directions of a link pass each other at twice this distance. */
    private static final double LANE = 4;
    /** The cost of each sample point that lies on a node or outside the area. A point on a label costs 4. */
    private static final double NODE_WEIGHT = 20;

    private final Layout layout;
    private final List<Box> labelAreas;
    private final Box area;
    private final Map<List<NodeId>, Curve> lanes = new HashMap<>();

    /** @param labelAreas the label areas, which arrows avoid if they can */
    Routes(Layout layout, List<Box> labelAreas, Box area) {
        this.layout = layout;
        this.labelAreas = labelAreas;
        this.area = area;
    }

    /** An arrow from the edge of one node to the edge of another. */
    Curve arrow(Spot from, Spot to) {
        return best(from, to, labelAreas).between(from.radius() + CLEARANCE, to.radius() + CLEARANCE);
    }

    /** The arrow from a master to its replica. In a row it is straight between neighbours, and otherwise passes below the texts. */
    Curve replication(Spot master, Spot replica) {
        if (layout.grouping() != Layout.Grouping.ROWS) {
            return arrow(master, replica);
        }
        double reach = master.radius() + 3;
        if (master.y() != replica.y()) {
            double x = master.x() - reach;
            boolean isBelow = Math.abs(master.x() - replica.x()) < reach;
            return isBelow
                    ? new Curve(x + 2, master.y(), x - 14, (master.y() + replica.y()) / 2, x + 2, replica.y())
                    : arrow(master, replica);
        }
        Spot left = master.x() < replica.x() ? master : replica;
        Spot right = master.x() < replica.x() ? replica : master;
        double from = labelAreas.stream()
                        .filter(label -> label.overlap(left.caption()) > 0)
                        .mapToDouble(Box::right)
                        .max()
                        .orElse(left.x() + reach)
                + 6;
        boolean isFree = right.x() - reach - from >= MIN_ARROW
                && layout.spots().stream()
                        .noneMatch(other -> other.y() == left.y() && other.x() > left.x() && other.x() < right.x());
        double low = left.caption().bottom() + 1;
        Curve rightwards = isFree
                ? Curve.bowed(from, left.y(), right.x() - reach, left.y(), 0)
                : new Curve(
                        left.x() + reach * 0.7,
                        low,
                        (left.x() + right.x()) / 2,
                        low + 2.4 * (left.radius() - 6),
                        right.x() - reach * 0.7,
                        low);
        return left.equals(master) ? rightwards : rightwards.reversed();
    }

    /** The curve along which messages travel from one node to another. */
    Curve lane(Spot from, Spot to) {
        return lanes.computeIfAbsent(List.of(from.id(), to.id()), pair -> {
            Curve link = from.id().compareTo(to.id()) < 0
                    ? best(from, to, List.of())
                    : best(to, from, List.of()).reversed();
            return link.between(from.radius() + LANE, to.radius() + LANE).lane(LANE);
        });
    }

    private Curve best(Spot from, Spot to, List<Box> avoided) {
        Curve best = Curve.bowed(from.x(), from.y(), to.x(), to.y(), 0);
        if (layout.grouping() == Layout.Grouping.ROWS) {
            // no curve avoids the nodes of so many rows; a bent one at least leaves their column
            return Curve.bowed(
                    from.x(),
                    from.y(),
                    to.x(),
                    to.y(),
                    Math.min(36, Math.hypot(to.x() - from.x(), to.y() - from.y()) / 6));
        }
        double minCost = Double.MAX_VALUE;
        for (int i = 0; i < BENDS.length && minCost > 0; i++) {
            Curve curve = Curve.bowed(from.x(), from.y(), to.x(), to.y(), BENDS[i] * from.radius());
            double cost = cost(curve, from, to, avoided);
            // adding i penalizes wider bends
            if (cost + i < minCost) {
                best = curve;
                minCost = cost == 0 ? 0 : cost + i;
            }
        }
        return best;
    }

    /** Only what is near the curve is sampled: a scene of 30 nodes tries thousands of curves. */
    private double cost(Curve curve, Spot from, Spot to, List<Box> avoided) {
        Samples points = new Samples(curve);
        double cost = NODE_WEIGHT * (points.x.length - points.in(area));
        for (Spot other : layout.byId().values()) {
            double reach = other.radius() + Math.min(CLEARANCE, other.radius() / 4);
            if (curve.isNear(Box.around(other.x(), other.y(), 2 * reach, 2 * reach))
                    && !other.id().equals(from.id())
                    && !other.id().equals(to.id())) {
                cost += NODE_WEIGHT * points.around(other, reach);
            }
        }
        for (Box label : avoided) {
            cost += curve.isNear(label) ? 4 * points.in(label) : 0;
        }
        return cost;
    }

    /** Points along a curve, without its ends. */
    private static final class Samples {
        final double[] x = new double[STEPS - 1];
        final double[] y = new double[STEPS - 1];

        Samples(Curve curve) {
            for (int i = 0; i < x.length; i++) {
                x[i] = curve.xAt((i + 1.0) / STEPS);
                y[i] = curve.yAt((i + 1.0) / STEPS);
            }
        }

        int in(Box box) {
            int count = 0;
            for (int i = 0; i < x.length; i++) {
                count += box.contains(x[i], y[i]) ? 1 : 0;
            }
            return count;
        }

        int around(Spot node, double reach) {
            int count = 0;
            for (int i = 0; i < x.length; i++) {
                double dx = x[i] - node.x();
                double dy = y[i] - node.y();
                count += dx * dx + dy * dy < reach * reach ? 1 : 0;
            }
            return count;
        }
    }
}
