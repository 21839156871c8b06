package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.theme.Token;

/** One thing to paint. All sizes are pixels at 100 % zoom, and y grows downwards. */
public sealed interface Figure {

    /** A colour of the theme, with an opacity from 0 to 1. */
    record Ink(Token token, double opacity) {
        public static final Ink NONE = new Ink(Token.SURFACE, 0);

        static Ink of(Token token) {
            return new Ink(token, 1);
        }
    }

    /**
     * How a shape is filled and outlined.
     *
     * @param width of the outline
     * @param dash length of the outline's dashes; 0 for a solid line
     */
    record Style(Ink fill, Ink stroke, double width, double dash) {
        static Style filled(Ink fill) {
            return new Style(fill, Ink.NONE, 0, 0);
        }

        static Style line(Ink stroke, double width) {
            return new Style(Ink.NONE, stroke, width, 0);
        }

        Style dashed(double length) {
            return new Style(fill, stroke, width, length);
        }

        /** The length of the gap between two dashes. */
        public double gap() {
            return Math.max(Math.min(4, 2 * dash), 2 * width - 2);
        }

        Style on(Ink ground) {
            return new Style(ground, stroke, width, dash);
        }
    }

    /** The font styles. None is smaller than 13 pixels. */
    enum Face {
        TEXT(13, false),
        BOLD(13, true),
        TITLE(16, true),
        LARGE(22, true);

        private final double size;
        private final boolean isBold;

        Face(double size, boolean isBold) {
            this.size = size;
            this.isBold = isBold;
        }

        public double size() {
            return size;
        }

        public boolean isBold() {
            return isBold;
        }

        double lineHeight() {
            return Math.ceil(size * 1.3);
        }
    }

    /** A rounded rectangle; {@code corner} is the radius of its corners. */
    record Rect(Box box, double corner, Style style) implements Figure {}

    /** Diagonal lines that fill a rectangle. */
    record Hatch(Box box, Ink ink) implements Figure {
        private static final double STEP = 8;

        public List<Stroke> lines() {
            List<Stroke> lines = new ArrayList<>();
            for (double foot = -box.height(); foot < box.width(); foot += STEP) {
                double from = Math.max(1, -foot + 1);
                double to = Math.min(box.height() - 1, box.width() - foot - 1);
                if (from < to) {
                    double x = box.left() + foot;
                    Curve line = Curve.bowed(x + from, box.bottom() - from, x + to, box.bottom() - to, 0);
                    lines.add(new Stroke(line, Style.line(ink, 2.5), false));
                }
            }
            return lines;
        }
    }

    /** A circle around a point. */
    record Disc(double x, double y, double radius, Style style) implements Figure {}

    /** A part of a circle, from its top clockwise; {@code fraction} is 0 … 1. */
    record Ring(double x, double y, double radius, double fraction, Style style) implements Figure {}

    /** A curve, which may end in the head of an arrow. */
    record Stroke(Curve curve, Style style, boolean hasHead) implements Figure {
        private static final double HEAD_WIDTHS = 2.6;

        /** The distance from the centre of the arrowhead to its tip; 0 without a head. */
        public double headLength() {
            return hasHead ? HEAD_WIDTHS * Math.max(2, style.width()) : 0;
        }

        /** The x at which the line ends: the centre of the arrowhead, so that the tip stays sharp. */
        public double endX() {
            return curve.toX() - headLength() * Math.cos(curve.endAngle());
        }

        /** The y at which the line ends; see {@link #endX}. */
        public double endY() {
            return curve.toY() - headLength() * Math.sin(curve.endAngle());
        }
    }

    /** A line of text that fills its box. */
    record Text(String text, Box box, Face face, Ink ink) implements Figure {}

    /** Where a {@link Band} begins and ends at one height. */
    record Section(double left, double right, double y) {
        static Section around(double x, double width, double y) {
            return new Section(x - width / 2, x + width / 2, y);
        }

        double middle() {
            return (left + right) / 2;
        }

        Section towards(Section other, double fraction) {
            return new Section(
                    left + (other.left - left) * fraction,
                    right + (other.right - right) * fraction,
                    y + (other.y - y) * fraction);
        }
    }

    /**
     * A ribbon that runs downwards through its sections, and bends smoothly between them. Only its two sides are outlined.
     *
     * @param isSideways whether it runs to the right instead: x and y of its sections are then exchanged
     */
    record Band(List<Section> sections, Style style, boolean isSideways) implements Figure {
        public double top() {
            return sections.getFirst().y();
        }

        public double bottom() {
            return sections.getLast().y();
        }

        /** Returns the left and right edge at a height between {@link #top} and {@link #bottom}. */
        public Section at(double y) {
            for (int i = 1; i < sections.size(); i++) {
                Section above = sections.get(i - 1);
                Section below = sections.get(i);
                if (y <= below.y() && below.y() > above.y()) {
                    Section edges = above.towards(below, ease((y - above.y()) / (below.y() - above.y())));
                    return new Section(edges.left(), edges.right(), y);
                }
            }
            return sections.getLast();
        }

        boolean contains(double x, double y) {
            double along = isSideways ? x : y;
            double across = isSideways ? y : x;
            return along >= top()
                    && along <= bottom()
                    && across >= at(along).left()
                    && across <= at(along).right();
        }

        /** Ease-in, ease-out function; maps 0 … 1 to 0 … 1. */
        static double ease(double fraction) {
            double t = Math.clamp(fraction, 0.0, 1.0);
            return t * t * (3 - 2 * t);
        }
    }
}
