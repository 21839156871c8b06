package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.TextAlignment;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Curve;
import org.clusterarium.views.scene.Figure;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Hatch;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Section;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.theme.Typeface;

/** Paints figures on a canvas, in the colours of the theme and at the window's zoom. */
final class FigurePainter {
    private static final double BAND_STEP = 2;

    private final Palette palette;
    private final Map<Face, Font> fonts = new EnumMap<>(Face.class);

    FigurePainter(Palette palette) {
        this.palette = palette;
    }

    private Font font(Face face) {
        return fonts.computeIfAbsent(
                face, kind -> Typeface.of(kind.isBold() ? FontWeight.BOLD : FontWeight.NORMAL, kind.size()));
    }

    void paint(GraphicsContext graphics, List<? extends Figure> figures) {
        graphics.save();
        graphics.scale(palette.zoom(), palette.zoom());
        graphics.setTextAlign(TextAlignment.CENTER);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setLineCap(StrokeLineCap.BUTT);
        figures.forEach(figure -> paint(graphics, figure));
        graphics.restore();
    }

    /** Paints a text around the origin, with a rim that keeps lines away from its letters if it has one. */
    void paintLabel(GraphicsContext graphics, Figure.Text label, Optional<Rect> backing, boolean hasRim) {
        graphics.scale(palette.zoom(), palette.zoom());
        backing.ifPresent(it -> paint(
                graphics,
                new Rect(
                        Box.around(
                                it.box().middleX() - label.box().middleX(),
                                0,
                                it.box().width(),
                                it.box().height()),
                        it.corner(),
                        it.style())));
        graphics.setTextAlign(TextAlignment.CENTER);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setFont(font(label.face()));
        if (hasRim) {
            graphics.setStroke(palette.color(Token.RACK, 0.75));
            graphics.setLineWidth(3);
            graphics.setLineJoin(StrokeLineJoin.ROUND);
            graphics.strokeText(label.text(), 0, 0);
        }
        graphics.setFill(colour(label.ink()));
        graphics.fillText(label.text(), 0, 0);
    }

    private void paint(GraphicsContext graphics, Figure figure) {
        switch (figure) {
            case Rect(Box box, double corner, Style style) ->
                draw(
                        graphics,
                        style,
                        () -> graphics.fillRoundRect(
                                box.left(), box.top(), box.width(), box.height(), 2 * corner, 2 * corner),
                        () -> graphics.strokeRoundRect(
                                box.left(), box.top(), box.width(), box.height(), 2 * corner, 2 * corner));
            case Disc(double x, double y, double radius, Style style) ->
                draw(
                        graphics,
                        style,
                        () -> graphics.fillOval(x - radius, y - radius, 2 * radius, 2 * radius),
                        () -> graphics.strokeOval(x - radius, y - radius, 2 * radius, 2 * radius));
            case Figure.Ring(double x, double y, double radius, double fraction, Style style) ->
                draw(
                        graphics,
                        style,
                        () -> {},
                        () -> graphics.strokeArc(
                                x - radius, y - radius, 2 * radius, 2 * radius, 90, -360 * fraction, ArcType.OPEN));
            case Figure.Text(String text, Box box, Face face, Ink ink) -> {
                graphics.setFont(font(face));
                graphics.setFill(colour(ink));
                graphics.fillText(text, box.middleX(), box.middleY());
            }
            case Figure.Stroke line -> stroke(graphics, line);
            // a line is much cheaper than a path, and a bar has a hundred of them
            case Hatch hatch -> hatch.lines().forEach(line -> straight(graphics, line));
            case Band band -> band(graphics, band);
        }
    }

    private Color colour(Ink ink) {
        return palette.color(ink.token(), ink.opacity());
    }

    private void draw(GraphicsContext graphics, Style style, Runnable fill, Runnable outline) {
        if (style.fill().opacity() > 0) {
            graphics.setFill(colour(style.fill()));
            fill.run();
        }
        if (style.stroke().opacity() > 0) {
            graphics.setStroke(colour(style.stroke()));
            graphics.setLineWidth(style.width());
            graphics.setLineDashes(style.dash() > 0 ? new double[] {style.dash(), style.gap()} : new double[0]);
            outline.run();
        }
    }

    private void stroke(GraphicsContext graphics, Figure.Stroke line) {
        Curve curve = line.curve();
        double x = line.endX();
        double y = line.endY();
        draw(graphics, line.style(), () -> {}, () -> {
            graphics.beginPath();
            graphics.moveTo(curve.fromX(), curve.fromY());
            graphics.quadraticCurveTo(curve.controlX(), curve.controlY(), x, y);
            graphics.stroke();
        });
        if (line.hasHead()) {
            Brush.polygon(
                    graphics,
                    x,
                    y,
                    line.headLength(),
                    3,
                    Math.toDegrees(curve.endAngle()),
                    colour(line.style().stroke()));
        }
    }

    private void straight(GraphicsContext graphics, Figure.Stroke line) {
        Curve curve = line.curve();
        draw(
                graphics,
                line.style(),
                () -> {},
                () -> graphics.strokeLine(curve.fromX(), curve.fromY(), curve.toX(), curve.toY()));
    }

    /** The sections of a band, with enough others between them where it bends. */
    private static List<Section> steps(Band band) {
        List<Section> steps = new ArrayList<>();
        for (Section to : band.sections()) {
            Section from = steps.isEmpty() ? to : steps.getLast();
            int count = from.left() == to.left() && from.right() == to.right()
                    ? 0
                    : (int) ((to.y() - from.y()) / BAND_STEP);
            for (int i = 1; i < count; i++) {
                steps.add(band.at(from.y() + (to.y() - from.y()) * i / count));
            }
            steps.add(to);
        }
        return steps;
    }

    private void band(GraphicsContext graphics, Band band) {
        List<Section> steps = steps(band);
        int count = steps.size();
        // down the left side, and up the right one
        double[] across = new double[2 * count];
        double[] along = new double[2 * count];
        for (int i = 0; i < count; i++) {
            across[i] = steps.get(i).left();
            across[2 * count - 1 - i] = steps.get(i).right();
            along[i] = steps.get(i).y();
            along[2 * count - 1 - i] = steps.get(i).y();
        }
        double[] xs = band.isSideways() ? along : across;
        double[] ys = band.isSideways() ? across : along;
        draw(graphics, band.style(), () -> graphics.fillPolygon(xs, ys, 2 * count), () -> {
            graphics.strokePolyline(xs, ys, count);
            graphics.strokePolyline(
                    Arrays.copyOfRange(xs, count, 2 * count), Arrays.copyOfRange(ys, count, 2 * count), count);
        });
    }
}
