package org.clusterarium.views.scene;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Hatch;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Section;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.theme.Token;

/** Paints figures as elements of SVG, for web pages. Colours are the CSS variables of the theme, such as {@code --cl-text}. Sizes are rounded to tenths of a pixel. */
public final class SceneSvg {
    private final StringBuilder svg = new StringBuilder();

    private SceneSvg() {}

    /** The SVG of the static layer: the scene's figures and labels. */
    public static String of(LiveScene scene) {
        SceneSvg painter = new SceneSvg();
        scene.figures().forEach(painter::paint);
        scene.gauges().forEach(painter::paint);
        scene.labels().forEach(label -> scene.backing(label).ifPresent(painter::paint));
        painter.svg
                .append("<g paint-order=\"stroke\" stroke-linejoin=\"round\" stroke-width=\"3\" stroke-opacity=\".75\"")
                .append(" style=\"stroke:" + colour(Token.RACK) + "\">");
        scene.labels().forEach(painter::paint);
        return painter.svg.append("</g>").toString();
    }

    /** The SVG of the moving layer, to be painted above the static one. */
    public static String of(Motion motion) {
        SceneSvg painter = new SceneSvg();
        motion.overlay().forEach(painter::paint);
        motion.sprites().stream().filter(sprite -> !sprite.hasText()).forEach(painter::paint);
        motion.sprites().stream().filter(Sprite::hasText).forEach(painter::paint);
        return painter.svg.toString();
    }

    /** The CSS {@code var()} expression for a theme colour. */
    public static String colour(Token token) {
        return "var(-" + token.cssName() + ")";
    }

    private void paint(Sprite sprite) {
        svg.append("<g transform=\"translate("
                + pair(sprite.box().middleX(), sprite.box().middleY()) + ")\">");
        sprite.figures().forEach(this::paint);
        svg.append("</g>");
    }

    private void paint(Figure figure) {
        switch (figure) {
            case Rect it ->
                shape(
                        "rect" + attribute("x", it.box().left())
                                + attribute("y", it.box().top())
                                + attribute("width", Math.max(0, it.box().width()))
                                + attribute("height", Math.max(0, it.box().height()))
                                + attribute("rx", Math.max(0, it.corner())),
                        it.style());
            case Disc it ->
                shape(
                        "circle" + attribute("cx", it.x()) + attribute("cy", it.y())
                                + attribute("r", Math.max(0, it.radius())),
                        it.style());
            case Figure.Ring it -> ring(it);
            case Figure.Text it -> words(it);
            case Figure.Stroke it -> stroke(it);
            case Hatch it -> it.lines().forEach(this::stroke);
            case Band it -> band(it);
        }
    }

    /** Draws a ring as two arcs, because one SVG arc cannot be a whole circle. */
    private void ring(Figure.Ring ring) {
        StringBuilder pathData = new StringBuilder("M" + pair(ring.x(), ring.y() - ring.radius()));
        for (double angle : new double[] {Math.PI * ring.fraction(), 2 * Math.PI * ring.fraction()}) {
            pathData.append("A" + pair(ring.radius(), ring.radius()) + " 0 0 1 ")
                    .append(pair(
                            ring.x() + ring.radius() * Math.sin(angle), ring.y() - ring.radius() * Math.cos(angle)));
        }
        path(pathData.toString(), ring.style());
    }

    /** Draws a text with an explicit {@code textLength}, so that it fits its box in any font. */
    private void words(Figure.Text words) {
        svg.append("<text" + attribute("x", words.box().middleX())
                        + attribute(
                                "y", words.box().middleY() + 0.36 * words.face().size()))
                .append(attribute("font-size", words.face().size())
                        + (words.face().isBold() ? " font-weight=\"700\"" : ""))
                .append(attribute("textLength", TextWidths.of(words.text(), words.face())))
                .append(" lengthAdjust=\"spacingAndGlyphs\" text-anchor=\"middle\" style=\"" + ink("fill", words.ink())
                        + "\">")
                .append(words.text().replace("&", "&amp;").replace("<", "&lt;"))
                .append("</text>");
    }

    private void stroke(Figure.Stroke line) {
        Curve curve = line.curve();
        path(
                "M" + pair(curve.fromX(), curve.fromY()) + "Q" + pair(curve.controlX(), curve.controlY()) + " "
                        + pair(line.endX(), line.endY()),
                line.style());
        if (line.hasHead()) {
            String corners = IntStream.range(0, 3)
                    .mapToDouble(corner -> curve.endAngle() + corner * 2 * Math.PI / 3)
                    .mapToObj(angle -> pair(
                            line.endX() + line.headLength() * Math.cos(angle),
                            line.endY() + line.headLength() * Math.sin(angle)))
                    .collect(Collectors.joining("L"));
            path("M" + corners + "Z", Style.filled(line.style().stroke()));
        }
    }

    private void band(Band band) {
        svg.append(band.isSideways() ? "<g transform=\"matrix(0 1 1 0 0 0)\">" : "");
        String down = side(band.sections(), Section::left);
        String up = side(band.sections().reversed(), Section::right);
        path("M" + down + "L" + up + "Z", Style.filled(band.style().fill()));
        if (band.style().stroke().opacity() > 0) {
            path("M" + down + "M" + up, band.style().on(Ink.NONE));
        }
        svg.append(band.isSideways() ? "</g>" : "");
    }

    /** The path data of one side of a band. Its cubic curves match {@link Band#ease} exactly. */
    private static String side(List<Section> sections, ToDoubleFunction<Section> edge) {
        StringBuilder pathData = new StringBuilder(pair(
                edge.applyAsDouble(sections.getFirst()), sections.getFirst().y()));
        for (int i = 1; i < sections.size(); i++) {
            Section from = sections.get(i - 1);
            Section to = sections.get(i);
            double third = (to.y() - from.y()) / 3;
            pathData.append("C" + pair(edge.applyAsDouble(from), from.y() + third))
                    .append(" " + pair(edge.applyAsDouble(to), to.y() - third))
                    .append(" " + pair(edge.applyAsDouble(to), to.y()));
        }
        return pathData.toString();
    }

    private void path(String pathData, Style style) {
        shape("path d=\"" + pathData + '"', style);
    }

    private void shape(String element, Style style) {
        svg.append('<').append(element).append(" style=\"").append(ink("fill", style.fill()));
        if (style.stroke().opacity() > 0) {
            svg.append(ink("stroke", style.stroke()) + "stroke-width:" + number(style.width()));
            svg.append(style.dash() > 0 ? ";stroke-dasharray:" + pair(style.dash(), style.gap()) : "");
        }
        svg.append("\"/>");
    }

    private static String ink(String part, Ink ink) {
        if (ink.opacity() <= 0) {
            return part + ":none;";
        }
        String opacity = ink.opacity() < 1 ? part + "-opacity:" + Math.round(100 * ink.opacity()) + "%;" : "";
        return part + ':' + colour(ink.token()) + ';' + opacity;
    }

    private static String attribute(String name, double value) {
        return " " + name + "=\"" + number(value) + '"';
    }

    private static String pair(double x, double y) {
        return number(x) + ' ' + number(y);
    }

    /** Rounds to tenths. Many sizes end in exactly .05; the small offset keeps floating-point noise from deciding how they are rounded. */
    private static String number(double value) {
        int tenths = (int) Math.floor(Math.abs(value) * 10 + 0.5001);
        return (value < 0 && tenths > 0 ? "-" : "") + tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10);
    }
}
