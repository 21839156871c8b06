package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Draws a node: a disc for a master, a ring for a replica, a square for a Sentinel, and a dashed outline for one that is down. */
final class NodeFigures {
    private static final List<Face> LARGEST_FIRST = List.of(Face.LARGE, Face.TITLE, Face.BOLD);
    private static final double MIN_LARGE_RADIUS = 26;
    private static final double MIN_DASHED_RADIUS = 11;
    private static final double MIN_RING_NAME_RADIUS = 14;

    private final SceneWords words;
    private final boolean isInRow;

    NodeFigures(SceneWords words, Layout.Grouping grouping) {
        isInRow = grouping == Layout.Grouping.ROWS;
        this.words = words;
    }

    List<Figure> draw(Actor actor, Spot spot, Focus focus) {
        List<Figure> figures = new ArrayList<>();
        figures.add(shape(
                actor,
                spot,
                actor.kind() == Actor.Kind.REPLICA && !actor.isDown() ? -ringWidth(spot) / 2 : 0,
                style(actor, spot)));
        double around = Math.min(6, spot.radius() / 3);
        Optional<String> viewer = focus.picture().seenBy();
        if (focus.selected().equals(Optional.of(actor.id())) || viewer.equals(Optional.of(actor.name()))) {
            figures.add(shape(actor, spot, around, Style.line(Ink.of(Token.ACCENT), 2.5)));
        } else if (focus.hovered().equals(Optional.of(actor.id()))) {
            figures.add(shape(actor, spot, around, Style.line(Ink.of(Token.TEXT), 2)));
        } else if (actor.kind() == Actor.Kind.MASTER
                && !actor.isDown()
                && actor.note().ink() == Token.DANGER) {
            // outside a cluster, no hatched slots show that a master refuses writes
            figures.add(shape(actor, spot, around, Style.line(Ink.of(Token.DANGER), Math.min(4, around))));
        } else if (actor.isTroubled()
                && !actor.isDown()
                && (isInRow || spot.caption().width() < Columns.MIN_CAPTION_WIDTH || viewer.isPresent())) {
            // without room for a caption, this outline is the only sign of the problem
            Token ink =
                    actor.note().isTrouble() ? actor.note().ink() : actor.role().ink();
            figures.add(shape(actor, spot, around, Style.line(Ink.of(ink), Math.min(2.5, around))));
        }
        if (!isInRow) {
            name(actor, spot).ifPresent(figures::add);
        }
        return figures;
    }

    /** Dashes around a node. */
    static Figure dashes(Actor actor, Spot spot, Token ink) {
        return shape(
                actor,
                spot,
                Math.min(6, spot.radius() / 3),
                Style.line(Ink.of(ink), 1.5).dashed(3));
    }

    private static double ringWidth(Spot spot) {
        return Math.max(Math.min(2.5, spot.radius() / 3), spot.radius() / 6);
    }

    private static Figure shape(Actor actor, Spot spot, double extraRadius, Style style) {
        if (actor.kind() == Actor.Kind.SENTINEL) {
            double side = 1.8 * spot.radius() + 2 * extraRadius;
            return new Rect(Box.around(spot.x(), spot.y(), side, side), side / 7, style);
        }
        return new Disc(spot.x(), spot.y(), spot.radius() + extraRadius, style);
    }

    private static Style style(Actor actor, Spot spot) {
        if (actor.isDown()) {
            // around a small node, dashes alone are too faint
            Ink inside = spot.radius() < MIN_DASHED_RADIUS ? new Ink(Token.DANGER, 0.55) : Ink.of(Token.BACKGROUND);
            return Style.line(Ink.of(Token.DANGER), Math.min(2, spot.radius() / 5))
                    .dashed(Math.min(5, spot.radius() / 3))
                    .on(inside);
        }
        return switch (actor.kind()) {
            case MASTER -> Style.filled(Ink.of(actor.colour()));
            case REPLICA -> Style.line(Ink.of(actor.colour()), ringWidth(spot)).on(Ink.of(Token.BACKGROUND));
            case UNKNOWN -> Style.line(Ink.of(Token.FAINT), 1.5).dashed(2).on(Ink.of(Token.SURFACE));
            case SENTINEL -> Style.line(Ink.of(actor.role().ink()), 3).on(Ink.of(Token.RAISED));
        };
    }

    private Optional<Figure.Text> name(Actor actor, Spot spot) {
        Token ink = actor.isDown() || actor.kind() == Actor.Kind.UNKNOWN
                ? Token.MUTED
                : actor.kind() == Actor.Kind.MASTER ? Token.ON_COLOUR : Token.TEXT;
        boolean isSmall = spot.radius() < MIN_RING_NAME_RADIUS;
        boolean isRing = actor.kind() == Actor.Kind.REPLICA;
        Box room =
                Box.around(spot.x(), spot.y(), (isSmall && !isRing ? 1.9 : 1.55) * spot.radius(), 1.55 * spot.radius());
        String mark = words.mark(actor);
        return LARGEST_FIRST.stream()
                .filter(face -> face != Face.LARGE || spot.radius() >= MIN_LARGE_RADIUS)
                .flatMap(face -> words.fit(Phrase.of(ink, mark), face, room, 0.5).stream())
                .findFirst();
    }

    /** Prefixes the phrase with the node's name if the name does not fit inside the node's shape. */
    Phrase withNameIfNeeded(Phrase phrase, Actor actor, Spot spot) {
        if (name(actor, spot).isPresent()) {
            return phrase;
        }
        String mark = words.mark(actor);
        return Phrase.of(phrase.ink(), actor.name() + " " + phrase.text(), mark + " " + phrase.text(), mark);
    }

    /** The two caption lines of a node, as far as they fit. If there is room for only one, a problem has priority. */
    List<Figure.Text> captions(Phrase first, Phrase second, Spot spot) {
        Box room = spot.caption();
        double line = Face.TEXT.lineHeight();
        if (room.height() < 2 * line) {
            Optional<Figure.Text> trouble =
                    second.isTrouble() ? words.fit(second, Face.TEXT, room, spot.align()) : Optional.empty();
            return trouble.or(() -> words.fit(first, Face.TEXT, room, spot.align())).stream()
                    .toList();
        }
        return Stream.of(
                        words.fit(first, Face.BOLD, new Box(room.left(), room.top(), room.width(), line), spot.align()),
                        words.fit(
                                second,
                                Face.TEXT,
                                new Box(room.left(), room.top() + line, room.width(), line),
                                spot.align()))
                .flatMap(Optional::stream)
                .toList();
    }
}
