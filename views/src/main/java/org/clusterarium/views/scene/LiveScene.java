package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.scene.Ribbons.Ribbon;
import org.clusterarium.views.theme.Token;

/**
 * The picture of a deployment at one moment: shapes, texts and hit areas. It reads from top to bottom, as a write travels: slot bar, ribbon, master,
 * arrow, replica. It is a pure function of its arguments and knows no toolkit. {@link Motion} adds what changes with every frame.
 */
public final class LiveScene {
    private static final double MARGIN = 4;
    private static final double BAR_HEIGHT = 30;
    /** The space between the bar and the boxes, as a fraction of the height. */
    private static final double RIBBON_SHARE = 0.13;

    private final Moment moment;
    private final SceneWords words;
    private final RecentEvents events;
    private final ServerActors servers;
    private final Map<NodeId, Actor> actors = new LinkedHashMap<>();
    private final Optional<SlotBar> bar;
    private final Box bounds;
    private final Layout layout;
    private final Routes routes;
    private final PillTracks pillTracks;
    private final HostFigures hosts;
    private final LinkFigures links;
    private final SceneNews news;
    private final List<Figure> lines;
    private final List<Ribbon> ribbons = new ArrayList<>();
    private final List<Figure> figures = new ArrayList<>();
    private final List<Figure.Text> labels = new ArrayList<>();
    private boolean isSwinging;

    /** Builds a scene without news. */
    public LiveScene(Moment moment, Focus focus, Viewport viewport) {
        this(moment, Hearsay.NONE, focus, viewport);
    }

    /** Builds the scene of a moment for a viewport. */
    public LiveScene(Moment moment, Hearsay hearsay, Focus focus, Viewport viewport) {
        this.moment = moment;
        words = new SceneWords(moment.snapshot(), viewport.language());
        events = new RecentEvents(moment);
        servers = new ServerActors(moment, focus, events, words);
        addActors(hearsay, focus);
        bounds = new Box(
                MARGIN,
                MARGIN,
                Math.max(1, viewport.width() - 2 * MARGIN),
                Math.max(1, viewport.height() - 2 * MARGIN));
        bar = bar(focus);
        boolean isRing = focus.picture().isRing() && actors.size() <= Layout.MAX_FULL_SIZE;
        Box area = area(isRing, focus, viewport);
        layout = arrange(isRing, focus, viewport);
        // the layout is that of the truth, so that another view moves no node
        Optional<OwnWorld> world = focus.picture().seenBy().flatMap(name -> OwnWorld.of(name, moment, words));
        world.ifPresent(own -> actors.replaceAll((id, actor) -> own.believed(actor)));
        Moment shown = world.map(OwnWorld::moment).orElse(moment);
        hosts = new HostFigures(moment, layout, focus, words, viewport);
        NodeFigures nodes = new NodeFigures(words, layout.grouping());
        labels.addAll(new Captions(shown.snapshot(), words, layout, nodes)
                .of(actors, focus.picture().showsEpochs()));
        routes = new Routes(
                layout,
                layout.labelAreas(),
                new Box(area.left(), area.top(), area.width(), area.height() - layout.footerHeight()));
        links = new LinkFigures(shown, events, actors, layout, routes);
        lines = new ArrayList<>(links.draw(focus, hearsay.hasArrows()));
        labels.addAll(hosts.labels());
        news = new SceneNews(
                moment,
                hearsay,
                words,
                new NewsFigures(layout, routes, takenRoom()),
                isRing ? Ring.panel(area) : Optional.empty());
        double newsTop = bar.map(slots -> slots.box().bottom() + 6).orElse(bounds.top());
        news.draw(
                focus.picture(),
                new Box(area.left(), newsTop, (isRing ? Ring.room(area) : area).width(), area.bottom() - newsTop));
        lines.addAll(news.arrows());
        figures.addAll(hosts.figures());
        figures.addAll(isRing ? new RingFigures(layout).draw(moment, actors) : hosts.cuts(links.working()));
        bar.ifPresent(slots -> {
            drawRibbons(new Ribbons(slots, layout), focus);
            figures.addAll(new BarFigures(slots, words)
                    .draw(actors.values(), world.isPresent() ? Map.of() : servers.refusals(), shown, focus));
        });
        figures.addAll(lines);
        layout.spots()
                .forEach(spot -> actor(spot.id()).ifPresent(actor -> figures.addAll(nodes.draw(actor, spot, focus))));
        figures.addAll(news.marks());
        pillTracks = new PillTracks(
                layout,
                Stream.concat(labels.stream().map(Figure.Text::box), news.boxes().stream())
                        .toList(),
                hosts.switches(),
                bounds);
    }

    private void addActors(Hearsay hearsay, Focus focus) {
        SentinelActors sentinels = new SentinelActors(moment, events, words);
        Stream.concat(servers.all().stream(), sentinels.all().stream()).forEach(actor -> actors.put(actor.id(), actor));
        new Timeouts(moment, events, words, actors, hearsay).addToActors();
        focus.plan().stream()
                .flatMap(plan -> Stream.concat(servers.newcomers(plan).stream(), sentinels.newcomers(plan).stream()))
                .forEach(actor -> actors.putIfAbsent(actor.id(), actor));
    }

    private Optional<SlotBar> bar(Focus focus) {
        double top = bounds.top() + (focus.heat().isPresent() ? BarFigures.HEAT_HEIGHT : 2);
        return Optional.of(new SlotBar(new Box(bounds.left(), top, bounds.width(), BAR_HEIGHT), focus.zoomed()))
                .filter(any -> moment.snapshot().topology().has(Capability.SLOTS) && !actors.isEmpty())
                // until a server has answered, a deployment counts as a cluster, but Sentinels watch none
                .filter(any -> moment.snapshot().sentinels().isEmpty());
    }

    /** The room for the boxes, or for the ring, which has no ribbons. */
    private Box area(boolean isRing, Focus focus, Viewport viewport) {
        double top = bar.map(shown -> shown.box().bottom() + (isRing ? 2 * MARGIN : bounds.height() * RIBBON_SHARE))
                .orElse(bounds.top());
        boolean addsHosts = moment.isLab()
                && viewport.addsNodes()
                && actors.size() <= (focus.byHost() || isRing ? Layout.MAX_FULL_SIZE : Layout.MAX_BY_HOST);
        return new Box(
                bounds.left(),
                top,
                Math.max(1, bounds.width() - (addsHosts ? HostFigures.ADD_HOST_WIDTH : 0)),
                Math.max(1, bounds.bottom() - top));
    }

    /** The layout, with the nodes on their way if the user has just turned it, or a replica has just been promoted. */
    private Layout arrange(boolean isRing, Focus focus, Viewport viewport) {
        Set<NodeId> masters = Moment.serving(moment.snapshot());
        Layout target = arrange(isRing, masters, focus, viewport);
        if (actors.size() > Layout.MAX_FULL_SIZE) {
            return target;
        } else if (focus.turn() < 1) {
            isSwinging = true;
            return target.from(arrange(!isRing, masters, focus, viewport), focus.turn());
        }
        Set<NodeId> before = new HashSet<>(masters);
        double fraction = 1;
        for (NodeId master : masters) {
            for (TraceEvent.Promoted promotion : swing(master).stream().toList()) {
                before.remove(master);
                before.add(promotion.formerMaster());
                fraction = Math.min(fraction, swung(promotion));
            }
        }
        isSwinging = fraction < 1 && !isRing && !focus.reducesMotion();
        return isSwinging ? target.from(arrange(false, before, focus, viewport), fraction) : target;
    }

    private Layout arrange(boolean isRing, Set<NodeId> masters, Focus focus, Viewport viewport) {
        Arrangement arrangement = new Arrangement(moment, actors, events, masters);
        Box area = area(isRing, focus, viewport);
        return isRing ? arrangement.ring(area) : arrangement.in(area, focus);
    }

    /** The promotion of a master whose ribbon is still on its way. */
    private Optional<TraceEvent.Promoted> swing(NodeId master) {
        return events.promotion(master).filter(promotion -> swung(promotion) < 1);
    }

    private double swung(TraceEvent.Promoted promotion) {
        return (moment.nowMicros() - promotion.timeMicros()) / (double) Ribbons.SWING_MICROS;
    }

    /** The nodes, texts and buttons, which the numbers and labels of news avoid. */
    private LabelPlacer takenRoom() {
        LabelPlacer taken = new LabelPlacer();
        layout.spots()
                .forEach(spot -> taken.reserve(Box.around(spot.x(), spot.y(), 2 * spot.radius(), 2 * spot.radius())));
        labels.forEach(label -> taken.reserve(label.box()));
        layout.groups().forEach(group -> taken.reserve(group.footer()));
        return taken;
    }

    private void drawRibbons(Ribbons maker, Focus focus) {
        for (Ribbon ribbon :
                layout.grouping() == Layout.Grouping.RING ? List.<Ribbon>of() : maker.of(actors.values(), focus)) {
            ribbons.add(swing(ribbon.master())
                    .filter(any -> isSwinging)
                    .flatMap(promotion -> layout.spot(promotion.formerMaster())
                            .map(former -> maker.swinging(ribbon, former, swung(promotion))))
                    .orElse(ribbon));
        }
        ribbons.forEach(ribbon -> figures.add(ribbon.band()));
        Stream.of(focus.planned(moment), moment.flowing(), moment.manualMigrations())
                .flatMap(List::stream)
                .forEach(move -> band(move.slots(), move.target()).ifPresent(figures::add));
    }

    /** The dashed ribbon along which slots would go to a master. */
    Optional<Band> band(SlotSet slots, NodeId target) {
        return layout.spot(target)
                .flatMap(spot ->
                        band(slots, spot, actor(target).map(Actor::colour).orElse(Token.TEXT)));
    }

    Optional<Band> band(SlotSet slots, Spot end, Token colour) {
        return bar.flatMap(shown -> new Ribbons(shown, layout).planned(slots, end, colour));
    }

    /** The bottom layer, in painting order. It stays equal while nothing happens. */
    public List<Figure> figures() {
        return figures;
    }

    /** What to paint above the figures: the texts that change often. */
    public List<Figure.Text> labels() {
        return labels;
    }

    /** What to paint below a label that a line could not avoid. The line shows faintly through it, so that the eye can follow it. */
    public Optional<Figure.Rect> backing(Figure.Text label) {
        Box text = label.box();
        Box box = Box.around(text.middleX(), text.middleY(), text.width() + 6, text.height() + 2);
        // a thick line touches the label even if its middle does not
        Box near = Box.around(box.middleX(), box.middleY(), box.width() + 4, box.height() + 4);
        boolean isCrossed = false;
        double left = box.left();
        double right = box.right();
        for (Figure figure : lines) {
            if (figure instanceof Figure.Stroke line && line.curve().crosses(near)) {
                isCrossed = true;
                // the head of an arrow tells its direction, so the backing ends before it
                if (line.hasHead() && box.contains(line.endX(), line.endY())) {
                    if (line.endX() < box.middleX()) {
                        left = line.endX() + line.headLength();
                    } else {
                        right = line.endX() - line.headLength();
                    }
                }
            }
        }
        if (!isCrossed) {
            return Optional.empty();
        }
        boolean isOff = layout.groupAt(box.middleX(), box.middleY())
                .filter(HostFigures::isOff)
                .isPresent();
        return Optional.of(new Figure.Rect(
                new Box(left, box.top(), right - left, box.height()),
                3,
                Figure.Style.filled(new Figure.Ink(isOff ? Token.RACK_DANGER : Token.RACK, 0.88))));
    }

    /** The buttons and their positions. */
    public List<Switch> switches() {
        return hosts.switches();
    }

    public List<Ribbon> ribbons() {
        return ribbons;
    }

    public Layout layout() {
        return layout;
    }

    /** The slot bar; empty if the deployment is not a cluster. */
    public Optional<SlotBar> bar() {
        return bar;
    }

    /** All servers, then all Sentinels. */
    public Collection<Actor> actors() {
        return actors.values();
    }

    public Optional<Actor> actor(NodeId id) {
        return Optional.ofNullable(actors.get(id));
    }

    /**
     * The node whose messages are shown in a large scene: an election's candidate or recent winner, or else the first running node. If nodes are drawn as cells,
     * only an election selects a node.
     */
    public Optional<NodeId> featuredNode() {
        return actors.keySet().stream()
                .filter(events::isElecting)
                .findFirst()
                .or(() -> layout.spots().stream()
                        .filter(spot -> layout.grouping() != Layout.Grouping.CELLS)
                        .flatMap(spot -> actor(spot.id()).stream())
                        .filter(actor -> !actor.isDown())
                        .map(Actor::id)
                        .findFirst());
    }

    /** Whether some hosts are cut off from the others. */
    public boolean isCut() {
        return !moment.faults().cutOff().isEmpty();
    }

    /** Whether a label shows a running time in seconds. */
    public boolean showsStopwatch() {
        return hosts.showsStopwatch() || servers.showsStopwatch();
    }

    /** Whether nodes and ribbons are on their way to other places, so that the next frame needs a new scene. */
    public boolean isSwinging() {
        return isSwinging;
    }

    /** The slot at a point of the bar; -1 elsewhere. */
    public int slotAt(double x, double y) {
        return bar.filter(shown -> shown.box().contains(x, y))
                .map(shown -> shown.slotAt(x))
                .orElse(-1);
    }

    /** The master that claims a slot. */
    public Optional<NodeId> ownerOf(int slot) {
        return actors.values().stream()
                .filter(actor -> slot >= 0 && actor.slots().contains(slot))
                .map(Actor::id)
                .findFirst();
    }

    /** The node whose shape, caption, range of the bar or ribbon is at a point. */
    public Optional<NodeId> nodeAt(double x, double y) {
        return layout.nodeAt(x, y)
                .or(() -> layout.byId().values().stream()
                        .filter(spot -> spot.caption().contains(x, y)
                                && labels.stream().anyMatch(label -> label.box().contains(x, y)))
                        .map(Spot::id)
                        .findFirst())
                .or(() -> ownerOf(slotAt(x, y)))
                .or(() -> ribbons.reversed().stream()
                        .filter(ribbon -> ribbon.band().contains(x, y))
                        .map(Ribbon::master)
                        .findFirst());
    }

    /** The drop target at a point: the result of {@link #nodeAt}, or else the nearest master in the box at that point. */
    public Optional<NodeId> targetAt(double x, double y) {
        return nodeAt(x, y)
                .or(() -> layout.groupAt(x, y).stream()
                        .flatMap(group -> group.members().stream())
                        .filter(id -> actor(id)
                                .filter(actor -> actor.kind() == Actor.Kind.MASTER)
                                .isPresent())
                        .flatMap(id -> layout.spot(id).stream())
                        .min(Comparator.comparingDouble(spot -> Math.hypot(spot.x() - x, spot.y() - y)))
                        .map(Spot::id));
    }

    public SceneNews news() {
        return news;
    }

    Map<NodeId, Curve> replication() {
        return links.replication();
    }

    /** How far a message gets on its lane, 0 … 1: to the cut, or else all the way. */
    double reach(Particle message, Curve lane) {
        boolean isBlocked = isCut()
                && actor(message.from())
                        .flatMap(from ->
                                actor(message.to()).filter(to -> moment.isBlocked(from.address(), to.address())))
                        .isPresent();
        return isBlocked ? hosts.toCut(lane) : 1;
    }

    Moment moment() {
        return moment;
    }

    SceneWords words() {
        return words;
    }

    Routes routes() {
        return routes;
    }

    PillTracks pillTracks() {
        return pillTracks;
    }

    RecentEvents events() {
        return events;
    }

    Box bounds() {
        return bounds;
    }
}
