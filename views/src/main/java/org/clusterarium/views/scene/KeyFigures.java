package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyJourney;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.TraceEvent.KeyCommand;
import org.clusterarium.model.trace.TraceEvent.KeyReply;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Draws the key that the user follows: a mark at its slot, the command and its replies in flight, and a tag at each node that has the key. */
final class KeyFigures {
    private static final double HEIGHT = 22;
    private static final double PADDING = 8;
    private static final double MARK = 11;
    private static final int MAX_LETTERS = 10;
    /** The client stands above the left end of the picture. */
    private static final double CLIENT_X = 60;

    private final LiveScene scene;
    private final KeyTrail trail;
    private final KeyJourney journey;
    private final long nowMicros;
    private final List<Sprite> sprites = new ArrayList<>();

    private record Point(double x, double y) {
        Point towards(Point other, long departureMicros, long nowMicros) {
            double part = Band.ease((nowMicros - departureMicros) / (double) KeyJourney.LEG_MICROS);
            return new Point(x + (other.x - x) * part, y + (other.y - y) * part);
        }
    }

    KeyFigures(LiveScene scene, KeyTrail trail, long nowMicros) {
        this.scene = scene;
        this.trail = trail;
        this.nowMicros = nowMicros;
        journey = KeyJourney.of(trail, scene.bar().isPresent());
        scene.bar().ifPresent(this::markSlot);
        trail.copies().forEach(this::drawCopy);
        trail.loss().flatMap(loss -> scene.layout().spot(loss.master())).ifPresent(this::drawLoss);
        journey.legAt(nowMicros).ifPresentOrElse(this::drawLeg, this::drawWaiting);
    }

    List<Sprite> sprites() {
        return sprites;
    }

    private void markSlot(SlotBar bar) {
        if (bar.shown().first() <= trail.slot() && trail.slot() <= bar.shown().last()) {
            Style style = Style.line(Ink.of(Token.BACKGROUND), 1).on(Ink.of(Token.TEXT));
            sprites.add(new Sprite(
                    "slot",
                    bar.isUpright()
                            ? Box.around(bar.box().right(), start().y(), MARK + 2, MARK + 2)
                            : Box.around(start().x(), bar.box().bottom(), MARK + 2, MARK + 2),
                    List.of(new Rect(Box.around(0, 0, MARK, MARK), 2, style))));
        }
    }

    /** Where the client sends from: the slot of the key, or without slots the top of the picture. */
    private Point start() {
        return scene.bar()
                .map(bar -> bar.part(trail.slot()))
                .map(part -> new Point(part.middleX(), part.middleY()))
                .orElseGet(this::client);
    }

    private Point client() {
        return new Point(scene.bounds().left() + CLIENT_X, scene.bounds().top() + HEIGHT / 2);
    }

    private void addTag(Spot spot, String text, Style style) {
        Box tag = spot.tag(letters(text) + 2 * PADDING, HEIGHT);
        add(spot.id(), text, new Point(tag.middleX(), tag.middleY()), style);
    }

    private void drawCopy(NodeId node, KeyTrail.Copy copy) {
        long arrivalMicros = journey.arrivalMicros(copy);
        boolean hasArrived = nowMicros >= arrivalMicros;
        Optional<Spot> place = scene.layout().spot(node);
        if (place.isEmpty()
                || trail.loss().filter(loss -> loss.master().equals(node)).isPresent()) {
            return;
        }
        boolean isDown = scene.actor(node).filter(Actor::isDown).isPresent();
        (hasArrived ? copy.value() : copy.before()).ifPresent(value -> {
            boolean isStale = hasArrived && nowMicros > journey.endMicros() && trail.isStale(copy.value());
            Style style = isDown || isStale ? outlined(isDown ? Token.MUTED : Token.WARN) : solid();
            addTag(place.get(), assignment(value), style);
        });
        long departureMicros = arrivalMicros - KeyJourney.LEG_MICROS;
        if (!hasArrived && nowMicros >= departureMicros) {
            Optional<Curve> route = copy.source().flatMap(source -> arrow(source, node));
            if (route.isPresent() && copy.value().isPresent()) {
                double part = Band.ease((nowMicros - departureMicros) / (double) KeyJourney.LEG_MICROS);
                Point at = new Point(route.get().xAt(part), route.get().yAt(part));
                add(List.of("copy", node), assignment(copy.value().get()), at, solid());
            }
        }
    }

    private Optional<Curve> arrow(NodeId from, NodeId to) {
        return scene.layout()
                .spot(from)
                .flatMap(start ->
                        scene.layout().spot(to).map(end -> scene.routes().replication(start, end)));
    }

    private void drawLoss(Spot master) {
        String write = trail.write()
                .flatMap(KeyTrail.Write::value)
                .map(this::assignment)
                .orElse("DEL " + truncate(trail.key()));
        addTag(master, scene.words().text("key.lost", write), Style.filled(Ink.of(Token.DANGER)));
    }

    private void drawLeg(KeyJourney.Leg leg) {
        Point node = atNode(leg.hop());
        Point place = switch (leg.way()) {
            case TO_SLOT -> client().towards(start(), leg.leavesMicros(), nowMicros);
            case TO_NODE -> start().towards(node, leg.leavesMicros(), nowMicros);
            case TO_CLIENT -> node.towards(start(), leg.leavesMicros(), nowMicros);
        };
        if (leg.way() == KeyJourney.Direction.TO_CLIENT) {
            add("leg", replyText(leg.hop()), place, outlined(colour(leg.hop().reply())));
        } else {
            add("leg", command(leg.hop()), place, solid());
        }
    }

    /** Draws a command that is still pending at its node, for example because the node is paused. */
    private void drawWaiting() {
        if (trail.latest().reply() == KeyReply.PENDING && nowMicros >= journey.endMicros()) {
            add(
                    "leg",
                    command(trail.latest()),
                    atNode(trail.latest()),
                    outlined(Token.WARN).dashed(4));
        }
    }

    private Point atNode(KeyCommand hop) {
        return scene.layout()
                .spot(hop.node())
                .map(spot -> new Point(spot.x(), spot.y() - spot.radius()))
                .orElseGet(this::start);
    }

    private static String command(KeyCommand hop) {
        return hop.words().stream().map(KeyFigures::truncate).collect(Collectors.joining(" "));
    }

    private String replyText(KeyCommand hop) {
        return switch (hop.reply()) {
            case DONE -> "OK";
            case VALUE -> '"' + truncate(hop.text()) + '"';
            case NIL -> "(nil)";
            case MOVED, ASK -> hop.reply() + " → " + scene.words().names().ofRedirection(hop.text());
            case REFUSED -> hop.text().split(" ", -1)[0];
            case PENDING, UNANSWERED -> scene.words().text("key.unanswered");
        };
    }

    private static Token colour(KeyReply reply) {
        return switch (reply) {
            case DONE, VALUE, NIL -> Token.OK;
            case MOVED, ASK -> Token.WARN;
            case PENDING, REFUSED, UNANSWERED -> Token.DANGER;
        };
    }

    private String assignment(String value) {
        return truncate(trail.key()) + " = " + truncate(value);
    }

    private static String truncate(String word) {
        return word.length() > MAX_LETTERS ? word.substring(0, MAX_LETTERS - 1) + "…" : word;
    }

    private static Style solid() {
        return Style.line(Ink.of(Token.BACKGROUND), 1.5).on(Ink.of(Token.TEXT));
    }

    private static Style outlined(Token colour) {
        return Style.line(Ink.of(colour), 1.5).on(Ink.of(Token.SURFACE));
    }

    private static double letters(String text) {
        return Math.ceil(TextWidths.of(text, Face.BOLD));
    }

    private void add(Object name, String text, Point centre, Style style) {
        double letters = letters(text);
        double width = letters + 2 * PADDING;
        Box bounds = scene.bounds();
        double x = Math.max(bounds.left() + width / 2, Math.min(centre.x(), bounds.right() - width / 2));
        Ink ink = style.fill().token() == Token.SURFACE ? style.stroke() : Ink.of(Token.BACKGROUND);
        sprites.add(new Sprite(
                List.of("key", name),
                Box.around(x, centre.y(), width + 2, HEIGHT + 2),
                List.of(
                        new Rect(Box.around(0, 0, width, HEIGHT), 4, style),
                        new Figure.Text(text, Box.around(0, 0, letters, Face.BOLD.lineHeight()), Face.BOLD, ink))));
    }
}
