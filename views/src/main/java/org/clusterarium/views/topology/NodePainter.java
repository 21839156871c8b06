package org.clusterarium.views.topology;

import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.Sprites;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;

/** Draws nodes: a master as a filled disc whose arc is its share of the slots, a replica as a dotted ring. The arc of an outdated claim is hatched. */
final class NodePainter {
    private static final double DEAD_OPACITY = 0.42;

    private final Brush brush;
    private final NodeWords words;

    NodePainter(Brush brush, NodeWords words) {
        this.brush = brush;
        this.words = words;
    }

    void draw(GraphicsContext graphics, NodeShape shape, Detail detail, boolean selected, boolean hovered) {
        boolean dead = words.isDown(shape);
        if (selected || hovered) {
            drawHalo(graphics, shape, selected);
        }
        graphics.setGlobalAlpha(dead ? DEAD_OPACITY : 1);
        if (detail == Detail.DOTS) {
            drawDot(graphics, shape);
        } else {
            drawDisc(graphics, shape);
            drawRing(graphics, shape);
            // words stay readable in every state of the node
            graphics.setGlobalAlpha(1);
            drawInside(graphics, shape, detail, dead ? Token.MUTED : Token.TEXT);
        }
        graphics.setGlobalAlpha(1);
    }

    void drawHalo(GraphicsContext graphics, NodeShape shape, boolean selected) {
        double radius = shape.reach() + 4 * brush.zoom();
        graphics.setStroke(brush.palette().color(Token.FOCUS, selected ? 1 : 0.5));
        graphics.setLineWidth((selected ? 2.2 : 1.4) * brush.zoom());
        graphics.strokeOval(shape.x() - radius, shape.y() - radius, 2 * radius, 2 * radius);
    }

    private void drawDot(GraphicsContext graphics, NodeShape shape) {
        double radius = shape.radius();
        if (shape.node().isMaster()) {
            graphics.setFill(brush.palette().color(Shades.of(shape.shard())));
            graphics.fillOval(shape.x() - radius, shape.y() - radius, 2 * radius, 2 * radius);
        } else {
            graphics.setStroke(brush.palette().color(Shades.of(shape.shard())));
            graphics.setLineWidth(Math.max(1, radius * 0.35));
            double ring = radius * 0.8;
            graphics.strokeOval(shape.x() - ring, shape.y() - ring, 2 * ring, 2 * ring);
        }
    }

    private void drawDisc(GraphicsContext graphics, NodeShape shape) {
        Palette palette = brush.palette();
        double radius = shape.radius();
        boolean master = shape.node().isMaster();
        Token shade = Shades.of(shape.shard());
        graphics.setFill(master ? masterGround(palette, shade) : palette.mix(Token.NODE, shade, 0.04));
        graphics.fillOval(shape.x() - radius, shape.y() - radius, 2 * radius, 2 * radius);
        graphics.setStroke(palette.color(shade, master ? 0.65 : 0.3));
        graphics.setLineWidth((master ? 1.5 : 1) * brush.zoom());
        graphics.strokeOval(shape.x() - radius, shape.y() - radius, 2 * radius, 2 * radius);
    }

    static Color masterGround(Palette palette, Token shard) {
        return palette.mix(Token.NODE, shard, 0.26);
    }

    /** Quieter than the port above it, and readable on the colour of every shard. */
    static Color roleInk(Palette palette) {
        return palette.mix(Token.MUTED, Token.TEXT, 0.5);
    }

    private void drawRing(GraphicsContext graphics, NodeShape shape) {
        Palette palette = brush.palette();
        double ring = shape.ring();
        double left = shape.x() - ring;
        double top = shape.y() - ring;
        double width = shape.radius() * 0.13;
        Token shade = Shades.of(shape.shard());
        if (shape.node().isReplica()) {
            graphics.setStroke(palette.color(shade));
            graphics.setLineWidth(width * 0.55);
            graphics.setLineCap(StrokeLineCap.ROUND);
            graphics.setLineDashes(0.1, width * 1.15);
            graphics.strokeOval(left, top, 2 * ring, 2 * ring);
            graphics.setLineDashes();
            graphics.setLineCap(StrokeLineCap.BUTT);
            return;
        }
        graphics.setLineWidth(width);
        graphics.setStroke(palette.color(shade, 0.16));
        graphics.strokeOval(left, top, 2 * ring, 2 * ring);
        double share = (double) shape.node().slots().size() / HashSlot.COUNT;
        graphics.setStroke(palette.color(shade));
        if (shape.outdated()) {
            graphics.setLineWidth(width * 1.6);
            graphics.setLineDashes(width * 0.45, width * 0.55);
        } else {
            graphics.setLineCap(StrokeLineCap.ROUND);
        }
        if (share > 0) {
            graphics.strokeArc(left, top, 2 * ring, 2 * ring, 90, -360 * share, ArcType.OPEN);
        }
        graphics.setLineDashes();
        graphics.setLineCap(StrokeLineCap.BUTT);
    }

    private void drawInside(GraphicsContext graphics, NodeShape shape, Detail detail, Token ink) {
        double zoom = brush.zoom();
        boolean full = detail == Detail.FULL;
        Lettering size = full ? Lettering.LARGE : Lettering.SMALL;
        String port = Integer.toString(shape.node().address().port());
        if (brush.width(port, size) > shape.radius() * 1.9) {
            size = Lettering.TINY;
        }
        graphics.setFill(brush.palette().color(ink));
        brush.text(graphics, port, shape.x(), shape.y() - (full ? 7 * zoom : 0), size, TextAlignment.CENTER);
        if (full) {
            graphics.setFill(
                    ink == Token.TEXT
                            ? roleInk(brush.palette())
                            : brush.palette().color(ink));
            brush.text(
                    graphics,
                    words.role(shape),
                    shape.x(),
                    shape.y() + 10 * zoom,
                    Lettering.SMALL,
                    TextAlignment.CENTER);
        }
    }

    /** A line of text below a node, on a patch of the ground so that links and messages pass beneath it. */
    void showCaption(Sprites captions, NodeShape shape, long nowMicros, int colours) {
        record Appearance(String text, Token ground, int colours) {}
        double zoom = brush.zoom();
        boolean down = words.isDown(shape);
        String[] wordings = down ? new String[] {words.lastSeen(shape, nowMicros), ""} : words.captions(shape);
        String text = brush.fitting(shape.captionWidth(zoom), Lettering.SMALL, wordings);
        Token ground = down ? Token.RACK_DANGER : Token.RACK;
        double width = brush.width(text, Lettering.SMALL) + 6 * zoom;
        double height = 15 * zoom;
        captions.show(
                shape.node().id(),
                shape.x(),
                shape.captionY(zoom),
                width / 2,
                height / 2,
                new Appearance(text, ground, colours),
                graphics -> {
                    graphics.setFill(brush.palette().color(ground, 0.85));
                    graphics.fillRoundRect(-width / 2, -height / 2, width, height, 6, 6);
                    graphics.setFill(brush.palette().color(Token.MUTED));
                    brush.text(graphics, text, 0, 0, Lettering.SMALL, TextAlignment.CENTER);
                });
    }

    /** The one word above a node, which lies above the messages. Without room for it, a cross means trouble and a ring a promotion. */
    void drawState(GraphicsContext graphics, NodeShape shape, Detail detail, boolean promoted) {
        Badge badge = Badge.of(shape, promoted);
        double zoom = brush.zoom();
        if (badge == Badge.NONE) {
            return;
        }
        // words of neighbours would cover each other and the ports
        boolean isCrowded = detail == Detail.DOTS
                || detail == Detail.COMPACT && brush.badgeWidth(words.badge(Badge.PROMOTED)) > shape.cellWidth();
        graphics.setStroke(brush.palette().color(badge.ink()));
        graphics.setLineWidth(1.5 * zoom);
        if (!isCrowded) {
            double y = shape.y() - shape.reach() - (detail == Detail.FULL ? 9 : 2) * zoom;
            brush.badge(graphics, words.badge(badge), shape.x(), y, badge.ink(), badge.surface());
        } else if (badge == Badge.PROMOTED) {
            double ring = shape.reach() + 2 * zoom;
            graphics.strokeOval(shape.x() - ring, shape.y() - ring, 2 * ring, 2 * ring);
        } else {
            Brush.cross(graphics, shape.x(), shape.y(), shape.radius());
        }
    }
}
