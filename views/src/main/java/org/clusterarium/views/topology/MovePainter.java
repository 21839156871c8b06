package org.clusterarium.views.topology;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.StrokeLineCap;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.WordPlaces;
import org.clusterarium.views.control.WordPlaces.Box;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/**
 * Draws slots on their way at both ends: a band from source to target with arrows that run along it, the part of the source's ring that will
 * go as a gap, and what the target will get as a dashed arc in the source's colour.
 */
final class MovePainter {
    private static final double BAND = 11;
    private static final double ARROW_GAP = 17;
    private static final double ARROWS_PER_SECOND = 1.1;
    private static final double LEAST_DEGREES = 3;
    /** Arrows remain to be seen beside the words. */
    private static final double MOST_OF_BAND = 0.6;
    /** Parts of the way at which words may stand, the best first. */
    private static final double[] ON_BAND = {0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74};

    private static final double TITLE = 28;

    private final Brush brush;
    private final Messages messages;
    private final Quantities quantities;

    MovePainter(Brush brush, Messages messages) {
        this.brush = brush;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
    }

    /** @param still whether the arrows rest */
    void draw(
            GraphicsContext graphics,
            TopologyLayout layout,
            TopologyLinks links,
            List<SlotMove> moves,
            long nowMicros,
            boolean still) {
        Map<NodeId, Integer> gone = new HashMap<>();
        Map<NodeId, Integer> come = new HashMap<>();
        for (SlotMove move : moves) {
            NodeShape source = layout.nodes().get(move.source());
            NodeShape target = layout.nodes().get(move.target());
            if (source == null || target == null) {
                continue;
            }
            double phase = still ? 0.5 : nowMicros / 1e6 * ARROWS_PER_SECOND % 1;
            Curve way = links.move(source, target);
            drawBand(graphics, way, source, phase);
            if (layout.detail() != Detail.DOTS) {
                int size = move.slots().size();
                int before = gone.merge(move.source(), size, Integer::sum);
                int arrived = come.merge(move.target(), size, Integer::sum) - size;
                drawLeaving(graphics, source, before, size);
                drawComing(graphics, target, source, arrived, size);
            }
        }
    }

    /** How much is left on each band, above the messages and where no other words are. */
    void drawWords(GraphicsContext graphics, TopologyLayout layout, TopologyLinks links, List<SlotMove> moves) {
        if (layout.detail() == Detail.DOTS || moves.isEmpty()) {
            return;
        }
        WordPlaces places = words(layout);
        for (SlotMove move : moves) {
            NodeShape source = layout.nodes().get(move.source());
            NodeShape target = layout.nodes().get(move.target());
            if (source != null && target != null) {
                Curve way = links.move(source, target);
                int size = move.slots().size();
                String count = quantities.count(size);
                double room = Math.hypot(way.toX() - way.fromX(), way.toY() - way.fromY()) * MOST_OF_BAND;
                String text = brush.fitting(room, Brush.Lettering.BADGE, messages.get("moving", size, count), count);
                double width = brush.badgeWidth(text);
                Box box = places.best(Arrays.stream(ON_BAND)
                        .mapToObj(t -> Box.around(way.xAt(t), way.yAt(t), width, 18 * brush.zoom()))
                        .toList());
                double x = box.left() + box.width() / 2;
                double y = box.top() + box.height() / 2;
                brush.badge(graphics, text, x, y, Token.INFO, Token.INFO_SURFACE);
            }
        }
    }

    /** What is written already: titles of hosts; nodes with the words above and below them. */
    private WordPlaces words(TopologyLayout layout) {
        WordPlaces places = new WordPlaces();
        double zoom = brush.zoom();
        layout.racks().forEach(rack -> places.take(new Box(rack.x(), rack.y(), rack.width(), TITLE * zoom)));
        for (NodeShape node : layout.nodes().values()) {
            double reach = node.reach();
            places.take(Box.around(node.x(), node.y(), 2 * reach, 2 * reach));
            if (layout.detail() == Detail.FULL) {
                places.take(Box.around(node.x(), node.captionY(zoom), node.captionWidth(zoom), 15 * zoom));
            }
        }
        return places;
    }

    private void drawBand(GraphicsContext graphics, Curve way, NodeShape source, double phase) {
        double zoom = brush.zoom();
        Palette palette = brush.palette();
        Token shade = Shades.of(source.shard());
        graphics.setLineCap(StrokeLineCap.BUTT);
        graphics.setStroke(palette.color(shade, 0.24));
        graphics.setLineWidth(BAND * zoom);
        graphics.beginPath();
        graphics.moveTo(way.fromX(), way.fromY());
        graphics.quadraticCurveTo(way.controlX(), way.controlY(), way.toX(), way.toY());
        graphics.stroke();
        graphics.setStroke(palette.color(shade));
        graphics.setLineWidth(1.8 * zoom);
        double length = Math.hypot(way.toX() - way.fromX(), way.toY() - way.fromY());
        int arrows = Math.max(1, (int) (length / (ARROW_GAP * zoom)));
        for (int arrow = 0; arrow < arrows; arrow++) {
            drawArrow(graphics, way, (arrow + phase) / arrows);
        }
    }

    private void drawArrow(GraphicsContext graphics, Curve way, double t) {
        double size = 3.6 * brush.zoom();
        double angle = Math.atan2(way.yAt(t + 0.01) - way.yAt(t - 0.01), way.xAt(t + 0.01) - way.xAt(t - 0.01));
        double x = way.xAt(t);
        double y = way.yAt(t);
        for (double turn : new double[] {2.4, -2.4}) {
            graphics.strokeLine(x, y, x + size * 1.4 * Math.cos(angle + turn), y + size * 1.4 * Math.sin(angle + turn));
        }
    }

    /** @param gone slots that are about to leave, these included */
    private void drawLeaving(GraphicsContext graphics, NodeShape source, int gone, int size) {
        double end = degrees(source.node().slots().size() - gone + size);
        graphics.setStroke(brush.palette().color(Token.RACK, 0.72));
        arc(graphics, source, end - degrees(size), degrees(size), 0.16);
    }

    /** @param arrived slots drawn before that the target gets too */
    private void drawComing(GraphicsContext graphics, NodeShape target, NodeShape source, int arrived, int size) {
        graphics.setStroke(brush.palette().color(Shades.of(source.shard())));
        double dash = 3 * brush.zoom();
        graphics.setLineDashes(dash, dash);
        arc(graphics, target, degrees(target.node().slots().size() + arrived), degrees(size), 0.13);
        graphics.setLineDashes();
    }

    private static double degrees(int slots) {
        return 360.0 * slots / HashSlot.COUNT;
    }

    private static void arc(GraphicsContext graphics, NodeShape node, double from, double extent, double width) {
        double ring = node.ring();
        graphics.setLineCap(StrokeLineCap.BUTT);
        graphics.setLineWidth(node.radius() * width);
        graphics.strokeArc(
                node.x() - ring,
                node.y() - ring,
                2 * ring,
                2 * ring,
                90 - from,
                -Math.max(LEAST_DEGREES, extent),
                ArcType.OPEN);
    }
}
