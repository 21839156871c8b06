package org.clusterarium.views.topology;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.ArcType;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.WordPlaces.Box;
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
import org.clusterarium.views.scene.Ruler;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.theme.Typeface;

/** Paints figures on a canvas, in the colours of the theme and at the window's zoom. It also measures their texts. */
final class FigurePainter implements Ruler {
    private static final int MAX_WIDTHS = 4_000;
    private static final double HATCH_STEP = 8;
    private static final double BAND_STEP = 2;
    private static final double HEAD_WIDTHS = 2.6;

    private final Palette palette;
    private final Map<Face, Font> fonts = new EnumMap<>(Face.class);
    private final Map<String, Double> widths = new HashMap<>();
    private final Text measure = new Text();

    FigurePainter(Palette palette) {
        this.palette = palette;
    }

    private Font font(Face face) {
        return fonts.computeIfAbsent(
                face, kind -> Typeface.of(kind.isBold() ? FontWeight.BOLD : FontWeight.NORMAL, kind.size()));
    }

    @Override
    public double width(String text, Face face) {
        if (widths.size() > MAX_WIDTHS) {
            widths.clear();
        }
        return widths.computeIfAbsent(face.ordinal() + text, key -> {
            measure.setFont(font(face));
            measure.setText(text);
            return measure.getLayoutBounds().getWidth();
        });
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

    /** Paints a text around the origin, with a rim that keeps lines away from its letters. */
    void paintLabel(GraphicsContext graphics, Figure.Words label) {
        graphics.scale(palette.zoom(), palette.zoom());
        graphics.setTextAlign(TextAlignment.CENTER);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setFont(font(label.face()));
        graphics.setStroke(palette.color(Token.RACK, 0.75));
        graphics.setLineWidth(3);
        graphics.setLineJoin(StrokeLineJoin.ROUND);
        graphics.strokeText(label.text(), 0, 0);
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
            case Figure.Words(String text, Box box, Face face, Ink ink) -> {
                graphics.setFont(font(face));
                graphics.setFill(colour(ink));
                graphics.fillText(text, box.middleX(), box.middleY());
            }
            case Figure.Stroke line -> stroke(graphics, line);
            case Hatch hatch -> hatch(graphics, hatch);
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
            graphics.setLineDashes(
                    style.dash() > 0
                            ? new double[] {style.dash(), Math.max(Math.min(4, 2 * style.dash()), 2 * style.width() - 2)
                            }
                            : new double[0]);
            outline.run();
        }
    }

    private void stroke(GraphicsContext graphics, Figure.Stroke line) {
        Curve curve = line.curve();
        // the line ends inside the head, so that the tip stays sharp
        double head = line.hasHead() ? HEAD_WIDTHS * Math.max(2, line.style().width()) : 0;
        double x = curve.toX() - head * Math.cos(curve.endAngle());
        double y = curve.toY() - head * Math.sin(curve.endAngle());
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
                    head,
                    3,
                    Math.toDegrees(curve.endAngle()),
                    colour(line.style().stroke()));
        }
    }

    private void hatch(GraphicsContext graphics, Hatch hatch) {
        Box box = hatch.box();
        draw(graphics, new Style(Ink.NONE, hatch.ink(), 2.5, 0), () -> {}, () -> {
            for (double foot = -box.height(); foot < box.width(); foot += HATCH_STEP) {
                double from = Math.max(1, -foot + 1);
                double to = Math.min(box.height() - 1, box.width() - foot - 1);
                if (from < to) {
                    graphics.strokeLine(
                            box.left() + foot + from, box.bottom() - from, box.left() + foot + to, box.bottom() - to);
                }
            }
        });
    }

    private void band(GraphicsContext graphics, Band band) {
        int count = 2 + (int) ((band.bottom() - band.top()) / BAND_STEP);
        // down the left side, and up the right one
        double[] xs = new double[2 * count];
        double[] ys = new double[2 * count];
        for (int i = 0; i < count; i++) {
            Section section = band.at(band.top() + (band.bottom() - band.top()) * i / (count - 1));
            xs[i] = section.left();
            xs[2 * count - 1 - i] = section.right();
            ys[i] = section.y();
            ys[2 * count - 1 - i] = section.y();
        }
        draw(graphics, band.style(), () -> graphics.fillPolygon(xs, ys, 2 * count), () -> {
            graphics.strokePolyline(xs, ys, count);
            graphics.strokePolyline(
                    Arrays.copyOfRange(xs, count, 2 * count), Arrays.copyOfRange(ys, count, 2 * count), count);
        });
    }
}
