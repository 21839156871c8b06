package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Draws the news that the picture follows: a numbered arrow for each message that has carried it, and a badge at each node that knows it. */
final class NewsFigures {
    static final Ink SIGNAL = Ink.of(Token.WARN);

    /** More arrows would hide the nodes; the oldest give way. */
    private static final int MAX_ARROWS = 16;

    private static final double MARK = 11;
    /** Arrows of news keep this far to the right, so that they hide neither each other nor an arrow of replication. */
    private static final double LANE = 5;

    private static final double LABEL_HEIGHT = 24;
    private static final double[] PLACES = {0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8};

    private final Layout layout;
    private final Routes routes;
    private final LabelPlacer placer;
    private final List<Figure> arrows = new ArrayList<>();
    private final List<Figure> marks = new ArrayList<>();
    private final Map<Integer, Curve> curves = new LinkedHashMap<>();
    private final Map<Integer, Box> numbers = new LinkedHashMap<>();

    /** @param placer knows the room that nodes, captions and buttons take */
    NewsFigures(Layout layout, Routes routes, LabelPlacer placer) {
        this.layout = layout;
        this.routes = routes;
        this.placer = placer;
    }

    /** @param opened the number of the arrow that stands out */
    void draw(NewsSpread spread, int opened, String subjectMark) {
        spread.knowing().forEach(node -> layout.spot(node).ifPresent(spot -> badge(spot, subjectMark)));
        List<BeliefChanged> all = spread.arrows();
        for (int number = 1; number <= all.size(); number++) {
            if (number == opened || number > all.size() - MAX_ARROWS) {
                BeliefChanged arrow = all.get(number - 1);
                Optional<Spot> from = layout.spot(arrow.carrier().orElseThrow().from());
                Optional<Spot> to = layout.spot(arrow.node());
                if (from.isPresent() && to.isPresent()) {
                    arrow(
                            number,
                            routes.arrow(from.get(), to.get()).lane(LANE),
                            number == opened,
                            Math.clamp(to.get().radius() / 7, 2, 4));
                }
            }
        }
    }

    private void arrow(int number, Curve curve, boolean isOpened, double width) {
        curves.put(number, curve);
        arrows.add(new Figure.Stroke(curve, Style.line(new Ink(SIGNAL.token(), isOpened ? 1 : 0.65), width), true));
        Box box = placer.best(DoubleStream.of(PLACES)
                .mapToObj(t -> Box.around(curve.xAt(t), curve.yAt(t), 2 * MARK, 2 * MARK))
                .toList());
        numbers.put(number, box);
        marks.add(new Disc(
                box.middleX(),
                box.middleY(),
                MARK,
                Style.line(SIGNAL, isOpened ? 2.5 : 1.5).on(Ink.of(Token.SURFACE))));
        marks.add(text(Integer.toString(number), box, SIGNAL));
    }

    private void badge(Spot spot, String mark) {
        double radius = Math.min(MARK, spot.radius() * 0.6);
        Box box = layout.grouping() == Layout.Grouping.RING
                ? outside(spot, 2 * radius)
                :
                // on the side without the caption
                Box.around(
                        spot.x() + (spot.align() == 0 ? -0.9 : 0.9) * (spot.radius() + 3),
                        spot.y() - 0.7 * (spot.radius() + 3),
                        2 * radius,
                        2 * radius);
        placer.reserve(box);
        marks.add(new Disc(
                box.middleX(),
                box.middleY(),
                radius + 1,
                Style.line(Ink.of(Token.SURFACE), 2).on(SIGNAL)));
        if (radius >= MARK - 2) {
            marks.add(
                    text(TextWidths.of(mark, Face.BOLD) <= 2 * radius - 2 ? mark : "!", box, Ink.of(Token.BACKGROUND)));
        }
    }

    /** A place on the outer side of a ring, where no arrow ends, and beside the caption. */
    private Box outside(Spot spot, double size) {
        double right = Math.signum(spot.x()
                + 0.5
                - layout.spots().stream().mapToDouble(Spot::x).average().orElseThrow());
        double down = Math.signum(spot.y()
                + 0.5
                - layout.spots().stream().mapToDouble(Spot::y).average().orElseThrow());
        boolean isCaptionBeside = spot.align() != 0.5;
        return Box.around(
                spot.x() + right * (isCaptionBeside ? 0.65 : 1) * spot.radius(),
                spot.y() + down * (isCaptionBeside ? 0.95 : 0.6) * spot.radius(),
                size,
                size);
    }

    /** Puts the content of an arrow beside its number, where it covers the least. */
    void label(int number, String text, Box room) {
        Box mark = numbers.get(number);
        if (mark == null || pillWidth(text) > room.width()) {
            return;
        }
        double width = pillWidth(text);
        List<Box> places = new ArrayList<>();
        for (int row : new int[] {0, 1, -1, 2, -2}) {
            for (int side : row == 0 ? new int[] {1, -1} : new int[] {0, 1, -1}) {
                double x = Math.clamp(
                        mark.middleX() + side * (width / 2 + (row == 0 ? MARK + 3 : -MARK)),
                        room.left() + width / 2,
                        room.right() - width / 2);
                places.add(Box.around(x, mark.middleY() + row * (LABEL_HEIGHT + 2), width, LABEL_HEIGHT));
            }
        }
        marks.addAll(pill(text, placer.best(places), SIGNAL));
    }

    /** Puts a line of text along the upper edge of a room, where it covers the least. The first wording that fits is used. */
    void banner(Phrase phrase, Box room) {
        phrase.wordings().stream()
                .filter(text -> pillWidth(text) <= room.width())
                .findFirst()
                .ifPresent(text -> {
                    double width = pillWidth(text);
                    List<Box> places = Stream.of(room.top(), room.top() + LABEL_HEIGHT + 2)
                            .flatMap(top -> DoubleStream.of(0, 1, 0.5, 0.25, 0.75)
                                    .mapToObj(align -> new Box(
                                            room.left() + align * (room.width() - width), top, width, LABEL_HEIGHT)))
                            .toList();
                    marks.addAll(pill(text, placer.best(places), Ink.of(phrase.ink())));
                });
    }

    private static double pillWidth(String text) {
        return Math.ceil(TextWidths.of(text, Face.BOLD)) + LABEL_HEIGHT - 4;
    }

    private static List<Figure> pill(String text, Box box, Ink ink) {
        return List.of(
                new Rect(box, LABEL_HEIGHT / 2, Style.line(ink, 1.5).on(Ink.of(Token.SURFACE))), text(text, box, ink));
    }

    private static Figure.Text text(String text, Box around, Ink ink) {
        return new Figure.Text(
                text,
                Box.around(
                        around.middleX(),
                        around.middleY(),
                        Math.ceil(TextWidths.of(text, Face.BOLD)),
                        Face.BOLD.lineHeight()),
                Face.BOLD,
                ink);
    }

    /** What to paint below the nodes. */
    List<Figure> arrows() {
        return arrows;
    }

    /** What to paint above the nodes. */
    List<Figure> marks() {
        return marks;
    }

    /** The room of all numbers, badges and labels, which messages in flight keep clear of. */
    List<Box> boxes() {
        return marks.stream()
                .flatMap(mark -> mark instanceof Figure.Text text
                        ? Stream.of(Box.around(
                                text.box().middleX(),
                                text.box().middleY(),
                                text.box().width() + MARK,
                                LABEL_HEIGHT))
                        : Stream.empty())
                .toList();
    }

    /** The number of the arrow at a point. */
    Optional<Integer> at(double x, double y) {
        return numbers.entrySet().stream()
                .filter(one -> one.getValue().contains(x, y))
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> curves.entrySet().stream()
                        .filter(one -> one.getValue().passes(x, y, 5))
                        .map(Map.Entry::getKey)
                        .reduce((older, newer) -> newer));
    }
}
