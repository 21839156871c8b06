package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Disc;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Section;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/**
 * The per-frame animation of a {@link LiveScene}: messages, timers, moving keys and dragged slots. Like the scene, it depends only on its inputs. A
 * <i>pill</i> is a label on a rounded background. A {@link Spot} is the place of a node in the picture.
 */
public final class Motion {
    private static final double DOT = 4;

    /** Tails point in so many directions, so that the window can use the picture of one dot for another. */
    private static final int DIRECTIONS = 24;
    /** The largest radius of a dot, including the fading ring of a lost message. */
    private static final double DOT_REACH = 13;

    private static final double PILL_PADDING = 12;
    /** The maximum number of labelled messages. Each draws a trail in the overlay, and more would hide the picture. */
    private static final int MAX_LABELLED = 12;

    /** A timer ring is this much wider around a square, so that it clears the corners. */
    private static final double AROUND_SQUARE = 1.12;

    private static final int TIMER_STEPS = 60;
    private static final int KEYS_ON_RIBBON = 6;
    private static final int MAX_FLOWING_MOVES = 8;
    private static final long KEY_FLIGHT_MICROS = 1_800_000;

    private final LiveScene scene;
    private final long nowMicros;
    private final List<Figure> overlay = new ArrayList<>();
    private final List<Sprite> sprites = new ArrayList<>();
    private final Map<Particle, Box> messages = new LinkedHashMap<>();
    private final LabelPlacer pills = new LabelPlacer();
    private final List<Box> labelBoxes = new ArrayList<>();

    /** Begins with the rings of the timers that run at this time, in microseconds of the deployment's clock. */
    public Motion(LiveScene scene, long nowMicros) {
        this.scene = scene;
        this.nowMicros = nowMicros;
        for (Actor actor : scene.actors()) {
            if (actor.timer().isPresent()) {
                scene.layout()
                        .spot(actor.id())
                        .ifPresent(spot -> addTimerRing(
                                spot, actor.kind(), actor.timer().orElseThrow().fraction(nowMicros)));
            }
        }
    }

    LiveScene scene() {
        return scene;
    }

    long nowMicros() {
        return nowMicros;
    }

    /** What to paint above the scene's figures. It changes less often than the sprites. */
    public List<Figure> overlay() {
        return overlay;
    }

    /** What to paint above all else. */
    public List<Sprite> sprites() {
        return sprites;
    }

    /** Where each message is. */
    public Map<Particle, Box> messages() {
        return messages;
    }

    /** The message whose label covers a point. Without one, the nearest message among those whose box is within {@code reach} pixels of it. */
    public Optional<Particle> messageAt(double x, double y, double reach) {
        Optional<Box> label = labelAt(x, y).filter(messages::containsValue);
        return messages.entrySet().stream()
                .filter(one -> label.map(one.getValue()::equals).orElse(true))
                .filter(one -> one.getValue().overlap(Box.around(x, y, 2 * reach, 2 * reach)) > 0)
                .min(Comparator.comparingDouble(one ->
                        Math.hypot(one.getValue().middleX() - x, one.getValue().middleY() - y)))
                .map(Map.Entry::getKey);
    }

    /** Whether a message's label covers a point. Labels are painted above the nodes. */
    public boolean hasLabelAt(double x, double y) {
        return labelAt(x, y).isPresent();
    }

    private Optional<Box> labelAt(double x, double y) {
        return sprites.stream()
                .filter(Sprite::hasText)
                .map(Sprite::box)
                .filter(box -> box.contains(x, y))
                .findFirst();
    }

    private void addTimerRing(Spot spot, Actor.Kind kind, double fraction) {
        double width = Math.min(4, spot.radius() / 4);
        double radius = spot.radius() * (kind == Actor.Kind.SENTINEL ? AROUND_SQUARE : 1) + 1.5 * width;
        List<Figure> ring = List.of(
                new Disc(0, 0, radius, Style.line(Ink.of(Token.LINE), width)),
                new Figure.Ring(
                        0,
                        0,
                        radius,
                        Math.floor(fraction * TIMER_STEPS) / TIMER_STEPS,
                        Style.line(Ink.of(Token.WARN), width)));
        sprites.add(new Sprite(
                spot.id(), Box.around(spot.x(), spot.y(), 2 * (radius + width), 2 * (radius + width)), ring));
    }

    /** Shows the key that the user follows: its command in flight, and the nodes that have it. Call this before adding messages. */
    public void addFollowedKey() {
        scene.moment().key().ifPresent(trail -> {
            for (Sprite sprite : new KeyFigures(scene, trail, nowMicros).sprites()) {
                sprites.add(sprite);
                pills.reserve(sprite.box());
            }
        });
    }

    /**
     * Shows the syncs of replicas.
     *
     * @param withWrites whether to show the writes too, which never rest
     */
    public void addReplication(boolean withWrites) {
        sprites.addAll(ReplicationFlow.at(scene, nowMicros, withWrites));
    }

    /** Lets keys run down the ribbons of the slots that move. */
    public void addMigratingKeys() {
        for (SlotMove move :
                scene.moment().flowing().stream().limit(MAX_FLOWING_MOVES).toList()) {
            Token colour = scene.actor(move.source()).map(Actor::colour).orElse(Token.TEXT);
            List<Figure> key = List.of(new Rect(
                    Box.around(0, 0, 9, 9), 2, Style.line(Ink.of(Token.TEXT), 1).on(Ink.of(colour))));
            scene.band(move.slots(), move.target()).ifPresent(band -> {
                for (int i = 0; i < KEYS_ON_RIBBON; i++) {
                    double progress = (Math.floorMod(nowMicros, KEY_FLIGHT_MICROS) / (double) KEY_FLIGHT_MICROS
                                    + i / (double) KEYS_ON_RIBBON)
                            % 1;
                    Section at = band.at(band.top() + progress * (band.bottom() - band.top() - DOT_REACH));
                    sprites.add(new Sprite(
                            List.of(move.source(), move.target(), i),
                            band.isSideways()
                                    ? Box.around(at.y(), at.middle(), 12, 12)
                                    : Box.around(at.middle(), at.y(), 12, 12),
                            key));
                }
            });
        }
    }

    /**
     * Shows slots that are dragged.
     *
     * @param target the master that would get them; without one, the ribbon ends at the pointer
     */
    public void addDrag(SlotSet slots, Optional<NodeId> target, double x, double y) {
        Spot pointer =
                new Spot(AddressId.of(new NodeAddress("", 0, 0)), x, y + 5, 10, Box.around(x, y, 0, 0), 0.5, y + 5);
        target.flatMap(master -> scene.band(slots, master))
                .or(() -> scene.band(slots, pointer, Token.TEXT))
                .ifPresent(overlay::add);
        scene.bar()
                .ifPresent(bar -> slots.ranges().stream()
                        .filter(bar::shows)
                        .forEach(range ->
                                overlay.add(new Rect(bar.part(range, 2), 3, Style.line(Ink.of(Token.TEXT), 2)))));
    }

    /** Shows a link's number of messages per second as a line's width, instead of drawing each message. */
    public void addFlow(NodeId from, NodeId to, MessageKind kind, int count) {
        Style line = Style.line(new Ink(kind.colour(), kind.isGossip() ? 0.45 : 1), Math.min(4, 1 + Math.log(count)));
        lane(from, to).ifPresent(lane -> overlay.add(new Figure.Stroke(lane, line, !kind.isGossip())));
    }

    /** Whether the label of a message lies over a part of this box. */
    public boolean hasLabelAt(Box box) {
        return labelBoxes.stream().anyMatch(label -> label.overlap(box) > 0);
    }

    /** Shows a message: with a label if it changes something and there is room, otherwise as a dot. */
    public void addMessage(Particle message) {
        addMessage(message, overlay.size() < MAX_LABELLED ? labelOf(message) : "");
    }

    /** Shows a message with this label, or as a dot if the text is empty. */
    public void addMessage(Particle message, String text) {
        lane(message.from(), message.to()).ifPresent(lane -> {
            Particle stopped = message.at(Math.min(message.progress(), scene.reach(message, lane)));
            Optional<Box> pill =
                    text.isEmpty() || message.fadeOut() > 0 ? Optional.empty() : pillOn(lane, stopped, text);
            Box box = pill.orElseGet(() -> Box.around(
                    lane.xAt(stopped.progress()), lane.yAt(stopped.progress()), 2 * DOT_REACH, 2 * DOT_REACH));
            messages.put(message, box);
            pill.ifPresent(labelBoxes::add);
            if (!text.isEmpty() || !isBehindLabel(message, box)) {
                sprites.add(new Sprite(
                        message.identity(), box, pill.isPresent() ? pill(message, text, box) : dot(message, lane)));
            }
            if (!text.isEmpty()) {
                overlay.add(new Figure.Stroke(
                        lane, Style.line(Ink.of(message.kind().colour()), 1.4).dashed(2), false));
            }
        });
    }

    /** Whether a message without a label is hidden for a moment. Inside a label, its dot would look like a letter. */
    private boolean isBehindLabel(Particle message, Box box) {
        return message.fadeOut() == 0
                && scene.pillTracks().touchesLabel(Box.around(box.middleX(), box.middleY(), 2 * DOT, 2 * DOT));
    }

    private Optional<Curve> lane(NodeId from, NodeId to) {
        return scene.layout()
                .spot(from)
                .flatMap(start ->
                        scene.layout().spot(to).map(end -> scene.routes().lane(start, end)));
    }

    /** A message's label, or "" for none. Vote requests and FAIL messages go to all nodes, but are labelled only when sent to a node that can vote. */
    private String labelOf(Particle message) {
        boolean isBroadcast = message.kind() == MessageKind.AUTH_REQUEST || message.kind() == MessageKind.FAIL;
        // an arrow of news says the same, and stays
        boolean isOnArrow = (message.kind() == MessageKind.FAIL || message.kind() == MessageKind.MEET)
                && !scene.news().arrows().isEmpty();
        boolean receiverCanVote = scene.actor(message.to())
                .filter(actor -> !actor.isDown()
                        && (actor.kind() == Actor.Kind.SENTINEL
                                || !actor.slots().isEmpty()))
                .isPresent();
        if (message.kind().isGossip()
                || message.kind() == MessageKind.OTHER
                || isOnArrow
                || isBroadcast && !receiverCanVote) {
            return "";
        }
        SceneWords words = scene.words();
        return message.kind() == MessageKind.FAIL && message.about().isEmpty()
                ? message.kind().name()
                : words.text(
                        "say." + message.kind(),
                        words.name(message.from()),
                        message.about().map(words::name).orElse(""));
    }

    /** The position of a message's label on its lane; empty if another message's label is there. */
    private Optional<Box> pillOn(Curve lane, Particle message, String text) {
        double width = Math.ceil(TextWidths.of(text, Face.BOLD)) + 2 * PILL_PADDING;
        return pills.free(List.of(scene.pillTracks().place(message, lane, width)));
    }

    private static List<Figure> pill(Particle message, String text, Box box) {
        Ink ink = Ink.of(message.kind().colour());
        Style edge = Style.line(ink, 1.5).dashed(message.inferred() ? 4 : 0).on(Ink.of(Token.SURFACE));
        return List.of(
                new Rect(Box.around(0, 0, box.width() - 2, PillTracks.PILL_HEIGHT), PillTracks.PILL_HEIGHT / 2, edge),
                new Figure.Text(
                        text,
                        Box.around(0, 0, box.width() - 2 * PILL_PADDING, Face.BOLD.lineHeight()),
                        Face.BOLD,
                        ink));
    }

    /** A tail shows the direction, and an estimated message is hollow. A lost one stops, breaks into a cross, and a ring spreads where it was. */
    private static List<Figure> dot(Particle message, Curve lane) {
        Token colour = message.kind().colour();
        if (message.fadeOut() > 0) {
            double fade = 1 - message.fadeOut();
            Style cross = Style.line(new Ink(Token.DANGER, fade), 1.6);
            return List.of(
                    new Figure.Stroke(Curve.bowed(-DOT, -DOT, DOT, DOT, 0), cross, false),
                    new Figure.Stroke(Curve.bowed(-DOT, DOT, DOT, -DOT, 0), cross, false),
                    new Disc(
                            0,
                            0,
                            DOT + (DOT_REACH - DOT - 1) * message.fadeOut(),
                            Style.line(new Ink(colour, fade * 0.8), 1.2)));
        }
        Style style = message.inferred() ? Style.line(Ink.of(colour), 1.8) : Style.filled(Ink.of(colour));
        double step = 2 * Math.PI / DIRECTIONS;
        double angle =
                step * Math.floor(Math.atan2(lane.toY() - lane.fromY(), lane.toX() - lane.fromX()) / step + 0.501);
        Curve tail = Curve.bowed(
                -DOT * Math.cos(angle),
                -DOT * Math.sin(angle),
                -DOT_REACH * Math.cos(angle),
                -DOT_REACH * Math.sin(angle),
                0);
        // vary the shape too: colour alone does not distinguish the kinds
        boolean isHeartbeat = message.kind() == MessageKind.PING || message.kind() == MessageKind.PONG;
        double side = message.kind().isGossip() ? 1.8 * DOT : 2.6 * DOT;
        return List.of(
                new Figure.Stroke(tail, Style.line(new Ink(colour, 0.55), 2.5), false),
                isHeartbeat ? new Disc(0, 0, DOT, style) : new Rect(Box.around(0, 0, side, side), 2, style));
    }
}
