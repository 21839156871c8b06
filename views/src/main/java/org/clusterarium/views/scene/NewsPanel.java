package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.theme.Token;

/** The text beside the ring: the news, who has told whom, and the inside of one message. It is part of the scene, so that every still picture has it. */
final class NewsPanel {
    private static final double LINE = Face.TEXT.lineHeight();
    private static final double INDENT = 22;
    private static final double GAP = 6;

    private final Box room;
    private final List<Figure> figures = new ArrayList<>();
    private final Map<Integer, Box> arrows = new LinkedHashMap<>();
    private double top;

    /** @param arrow the number of the arrow that it is about; 0 for none */
    private record Paragraph(List<String> lines, Face face, Token ink, int arrow) {
        double height() {
            return lines.size() * LINE;
        }
    }

    NewsPanel(Box room) {
        this.room = room;
        top = room.top();
        figures.add(new Figure.Stroke(
                Curve.bowed(room.left() - 2 * GAP, room.top(), room.left() - 2 * GAP, room.bottom(), 0),
                Style.line(Ink.of(Token.LINE), 1),
                false));
    }

    void drawHint(String hint) {
        draw(paragraph(hint, Face.TEXT, Token.MUTED, 0));
    }

    /**
     * @param opened the number of the arrow whose message is shown; 0 if there is none
     * @param isAsked whether the user has opened that message. In a low panel it then takes the room of the list
     */
    void draw(NewsSpread spread, int opened, boolean isAsked, NewsWords words, String title) {
        draw(paragraph(title, Face.BOLD, Token.WARN, 0));
        draw(paragraph(words.counter(spread), Face.BOLD, Token.TEXT, 0));
        words.tally(spread).ifPresent(text -> draw(paragraph(text, Face.TEXT, Token.TEXT, 0)));
        top += GAP;
        List<Paragraph> list = new ArrayList<>();
        words.origin(spread).ifPresent(text -> list.add(paragraph(text, Face.TEXT, Token.MUTED, 0)));
        int first = list.size();
        List<BeliefChanged> all = spread.arrows();
        for (int number = 1; number <= all.size(); number++) {
            list.add(paragraph(
                    words.line(spread.news(), all.get(number - 1)),
                    Face.TEXT,
                    number == opened ? Token.WARN : Token.TEXT,
                    number));
        }
        words.unaware(spread).forEach(text -> list.add(paragraph(text, Face.TEXT, Token.MUTED, 0)));
        List<Paragraph> inside = opened == 0
                ? List.of()
                : inside(words.title(opened, all.get(opened - 1)), words.inside(spread.news(), all.get(opened - 1)));
        double left = room.bottom() - top;
        boolean showsInside = isAsked || height(list) + GAP + height(inside) <= left;
        around(list, Math.max(0, first + opened - 1), showsInside ? left - GAP - height(inside) : left)
                .forEach(this::draw);
        if (showsInside) {
            top += GAP;
            inside.forEach(this::draw);
        }
    }

    private List<Paragraph> inside(String title, List<String> fields) {
        List<Paragraph> all = new ArrayList<>(List.of(paragraph(title, Face.BOLD, Token.TEXT, 0)));
        for (int i = 0; i < fields.size(); i++) {
            all.add(paragraph(fields.get(i), Face.TEXT, i == fields.size() - 1 ? Token.WARN : Token.TEXT, 0));
        }
        return all;
    }

    /** As many paragraphs around one of them as fit into a height. */
    private static List<Paragraph> around(List<Paragraph> list, int wanted, double height) {
        int from = 0;
        int to = list.size();
        while (from < to && height(list.subList(from, to)) > height) {
            if (to - 1 - wanted > Math.max(1, wanted - from) || from == wanted) {
                to--;
            } else {
                from++;
            }
        }
        return list.subList(from, to);
    }

    private static double height(List<Paragraph> paragraphs) {
        return paragraphs.stream().mapToDouble(Paragraph::height).sum();
    }

    private Paragraph paragraph(String text, Face face, Token ink, int arrow) {
        return new Paragraph(TextWidths.wrap(text, face, room.width() - (arrow > 0 ? INDENT : 0)), face, ink, arrow);
    }

    private void draw(Paragraph paragraph) {
        if (top + paragraph.height() > room.bottom()) {
            return;
        }
        if (paragraph.arrow() > 0) {
            arrows.put(paragraph.arrow(), new Box(room.left(), top, room.width(), paragraph.height()));
            line(Integer.toString(paragraph.arrow()), room.left(), Face.BOLD, Token.WARN);
        }
        for (String text : paragraph.lines()) {
            line(text, room.left() + (paragraph.arrow() > 0 ? INDENT : 0), paragraph.face(), paragraph.ink());
            top += LINE;
        }
    }

    private void line(String text, double left, Face face, Token ink) {
        figures.add(new Figure.Text(text, new Box(left, top, TextWidths.of(text, face), LINE), face, Ink.of(ink)));
    }

    List<Figure> figures() {
        return figures;
    }

    /** The number of the arrow whose line is at a point. */
    Optional<Integer> at(double x, double y) {
        return arrows.entrySet().stream()
                .filter(one -> one.getValue().contains(x, y))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
