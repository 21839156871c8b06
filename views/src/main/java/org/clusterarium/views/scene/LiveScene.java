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
 * arrow, replica. With many nodes, or several masters of Sentinels, it is turned into {@link Rows}.
 * It is a pure function of its arguments and knows no toolkit. {@link Motion} adds what changes with every frame.
 */
public final class LiveScene {
    private static final double MARGIN = 4;
    private static final double BAR_HEIGHT = 30;
    /** The space between the bar and the boxes, as a fraction of the height. */
    private static final double RIBBON_SHARE = 0.13;

    private final Moment moment;
    private final SceneWords words;
    private final RecentEvents events;
    private final Loads loads;
    private final PlannedChanges plan;
    private final Emphasis emphasis;
    private final TopLine topLine;
    private final Optional<Rows> rows;
    private final Optional<RowFigures> rowFigures;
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
    public LiveScene(Moment whole, Hearsay hearsay, Focus focus, Viewport viewport) {
        words = new SceneWords(whole.snapshot(), viewport.language());
        Optional<String> alone =
                focus.rows().alone().filter(whole.snapshot().sentinels().masterNames()::contains);
        moment = alone.map(whole::only).orElse(whole);
        events = new RecentEvents(moment);
        loads = new Loads(moment);
        plan = new PlannedChanges(focus.plan(), whole.snapshot(), words);
        servers = new ServerActors(moment, focus, events, words, loads);
        emphasis = new Emphasis(moment, focus, plan, loads, events);
        addActors(hearsay, focus);
        bounds = new Box(
                MARGIN,
                MARGIN,
                Math.max(1, viewport.width() - 2 * MARGIN),
                Math.max(1, viewport.height() - 2 * MARGIN));
        boolean isRing = focus.picture().isRing() && actors.size() <= Layout.MAX_RING;
        topLine = new TopLine(bounds, alone, hasRows(focus) && !isRing, words);
        Optional<Rows> table =
                hasRows(focus) && (!isRing || focus.turn() < 1) ? Optional.of(rows(focus)) : Optional.empty();
        rows = table.filter(any -> !isRing);
        bar = rows.isPresent() ? rows.get().bar() : bar(focus);
        Box area = area(isRing, viewport);
        layout = arrange(isRing, table, focus, viewport);
        // the layout is that of the truth, so that another view moves no node
        Optional<OwnWorld> world = focus.picture().seenBy().flatMap(name -> OwnWorld.of(name, moment, words));
        world.ifPresent(own -> actors.replaceAll((id, actor) -> own.believed(actor)));
        Moment shown = world.map(OwnWorld::moment).orElse(moment);
        hosts = new HostFigures(moment, layout, focus, words, viewport);
        rowFigures = rows.map(lines -> new RowFigures(lines, moment, loads, words, focus));
        NodeFigures nodes = new NodeFigures(words, layout.grouping());
        labels.addAll(new Captions(shown.snapshot(), words, layout, nodes, rows.map(Rows::columns))
                .of(actors, focus.picture().showsEpochs()));
        routes = new Routes(
                layout,
                rows.isPresent() ? labels.stream().map(Figure.Text::box).toList() : layout.labelAreas(),
                new Box(area.left(), area.top(), area.width(), area.height() - layout.footerHeight()));
        links = new LinkFigures(shown, events, actors, layout, routes);
        lines = new ArrayList<>(links.draw(focus, plan, hearsay.hasArrows()));
        addLabels(hearsay, focus);
        news = new SceneNews(
                moment,
                hearsay,
                words,
                new NewsFigures(layout, routes, takenRoom()),
                isRing ? Ring.panel(area) : Optional.empty());
        news.draw(focus.picture(), newsRoom(isRing ? Ring.room(area) : area, area.bottom()));
        lines.addAll(news.arrows());
        addFigures(nodes, shown, world.isPresent() ? Map.of() : servers.refusals(), focus);
        pillTracks = new PillTracks(
                layout,
                Stream.concat(labels.stream().map(Figure.Text::box), news.boxes().stream())
                        .toList(),
                hosts.switches(),
                bounds);
    }

    /** Where the labels of news can stand: beside the slot bar, or among rows anywhere. */
    private Box newsRoom(Box nodes, double bottom) {
        double top = bar.map(slots -> slots.box().bottom() + 6).orElse(topLine.bottom());
        return rows.isPresent() ? bounds : new Box(nodes.left(), top, nodes.width(), bottom - top);
    }

    private void addLabels(Hearsay hearsay, Focus focus) {
        boolean hasBanner =
                hearsay.followed().isPresent() || focus.picture().seenBy().isPresent();
        topLine.draw(focus.rows(), rows, moment.snapshot().hosts().size(), hasBanner && rows.isPresent());
        labels.addAll(topLine.labels());
        labels.addAll(hosts.labels());
        rowFigures.ifPresent(drawn -> labels.addAll(drawn.labels()));
    }

    private void addFigures(NodeFigures nodes, Moment shown, Map<NodeId, Refusal> refusals, Focus focus) {
        figures.addAll(hosts.figures());
        rowFigures.ifPresent(drawn -> figures.addAll(drawn.figures()));
        figures.addAll(
                layout.grouping() == Layout.Grouping.RING
                        ? new RingFigures(layout).draw(moment, actors)
                        : hosts.cuts(links.working()));
        bar.ifPresent(slots -> {
            drawRibbons(ribbons(slots), focus);
            figures.addAll(new BarFigures(slots, words).draw(actors.values(), refusals, shown, focus));
        });
        figures.addAll(lines);
        for (Spot spot : layout.spots()) {
            actor(spot.id()).ifPresent(actor -> {
                figures.addAll(nodes.draw(actor, spot, focus));
                emphasis.dashes(actor, rows).ifPresent(ink -> figures.add(NodeFigures.dashes(actor, spot, ink)));
            });
        }
        figures.addAll(news.marks());
    }

    /** The nodes that a plan adds do not count, so that no plan turns the picture. */
    private boolean hasRows(Focus focus) {
        return moment.size() > Layout.MAX_BY_HOST
                ? !focus.byHost() || moment.size() > Layout.MAX_RING
                : moment.snapshot().sentinels().masterNames().size() > 1;
    }

    private Rows rows(Focus focus) {
        return new Rows(
                ShardRow.of(moment, actors.values(), plan, loads, focus.rows().order()),
                new Arrangement(moment, actors, words, Set.of()).hosts(),
                emphasis::urgency,
                new Box(
                        bounds.left(),
                        topLine.bottom(),
                        bounds.width(),
                        Math.max(1, bounds.bottom() - topLine.bottom())),
                moment,
                focus,
                words);
    }

    private void addActors(Hearsay hearsay, Focus focus) {
        SentinelActors sentinels = new SentinelActors(moment, events, words);
        Stream.concat(servers.all().stream(), sentinels.all().stream())
                .forEach(actor -> actors.put(actor.id(), plan.noted(actor)));
        new Timeouts(moment, events, words, actors, hearsay).addToActors();
        focus.plan().stream()
                .flatMap(staged ->
                        Stream.concat(servers.newcomers(staged).stream(), sentinels.newcomers(staged).stream()))
                .forEach(actor -> actors.putIfAbsent(actor.id(), actor));
    }

    private Optional<SlotBar> bar(Focus focus) {
        double top = topLine.bottom() + (focus.heat().isPresent() ? BarFigures.HEAT_HEIGHT : 2);
        return Optional.of(new SlotBar(new Box(bounds.left(), top, bounds.width(), BAR_HEIGHT), focus.zoomed(), false))
                .filter(any -> moment.hasSlots() && !actors.isEmpty());
    }

    /** The room for the boxes, or for the ring, which has no ribbons. */
    private Box area(boolean isRing, Viewport viewport) {
        double top = bar.filter(shown -> !shown.isUpright())
                .map(shown -> shown.box().bottom() + (isRing ? 2 * MARGIN : bounds.height() * RIBBON_SHARE))
                .orElse(topLine.bottom());
        boolean addsHosts = moment.isLab() && viewport.addsNodes();
        return new Box(
                bounds.left(),
                top,
                Math.max(1, bounds.width() - (addsHosts ? HostFigures.ADD_HOST_WIDTH : 0)),
                Math.max(1, bounds.bottom() - top));
    }

    /** The layout, with the nodes on their way if the user has just turned it, or a replica has just been promoted. */
    private Layout arrange(boolean isRing, Optional<Rows> table, Focus focus, Viewport viewport) {
        Set<NodeId> masters = Moment.serving(moment.snapshot());
        Layout target = arrange(isRing, masters, table, viewport);
        if (focus.turn() < 1 && actors.size() <= Layout.MAX_RING) {
            isSwinging = true;
            return target.from(arrange(!isRing, masters, table, viewport), focus.turn());
        } else if (rows.isPresent()) {
            return target;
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
        return isSwinging ? target.from(arrange(false, before, table, viewport), fraction) : target;
    }

    private Layout arrange(boolean isRing, Set<NodeId> masters, Optional<Rows> table, Viewport viewport) {
        Arrangement arrangement = new Arrangement(moment, actors, words, masters);
        Box area = area(isRing, viewport);
        return isRing ? arrangement.ring(area) : table.map(Rows::layout).orElseGet(() -> arrangement.in(area));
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
                    .filter(any -> isSwinging && rows.isEmpty())
                    .flatMap(promotion -> layout.spot(promotion.formerMaster())
                            .map(former -> maker.swinging(ribbon, former, swung(promotion))))
                    .orElse(ribbon));
        }
        ribbons.forEach(ribbon -> figures.add(ribbon.band()));
        Stream.of(focus.planned(moment), moment.flowing(), moment.manualMigrations())
                .flatMap(List::stream)
                .forEach(move -> band(move.slots(), move.target()).ifPresent(figures::add));
        plan.gains().forEach((master, slots) -> band(slots, master).ifPresent(figures::add));
    }

    private Ribbons ribbons(SlotBar slots) {
        return new Ribbons(
                slots, layout, rows.map(shown -> shown.titles().right()).orElse(0.0));
    }

    /** The dashed ribbon along which slots would go to a master. */
    Optional<Band> band(SlotSet slots, NodeId target) {
        return layout.spot(target)
                .flatMap(spot ->
                        band(slots, spot, actor(target).map(Actor::colour).orElse(Token.TEXT)));
    }

    Optional<Band> band(SlotSet slots, Spot end, Token colour) {
        return bar.flatMap(shown -> ribbons(shown).planned(slots, end, colour));
    }

    /** The bottom layer, in painting order. It stays equal while nothing happens. */
    public List<Figure> figures() {
        return figures;
    }

    /** What to paint above the figures: the texts that change often. */
    public List<Figure.Text> labels() {
        return labels;
    }

    /** What to paint above the figures: the gauges of the load, which change with each poll. */
    public List<Figure.Rect> gauges() {
        return rowFigures.map(RowFigures::gauges).orElse(List.of());
    }

    /** What to paint below a label that a line crosses. */
    public Optional<Figure.Rect> backing(Figure.Text label) {
        return Backing.of(label, lines, layout);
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

    /** The rows; empty if the nodes stand in their hosts, or in a ring. */
    public Optional<Rows> rows() {
        return rows;
    }

    /** The texts that sort the rows, or choose among the masters of Sentinels. */
    public List<RowChoice.Offer> offers() {
        return Stream.concat(topLine.offers().stream(), rowFigures.stream().flatMap(drawn -> drawn.offers().stream()))
                .toList();
    }

    /** What a click at a point makes of the rows; empty unless it hits one of the {@link #offers}, or the scroll bar. */
    public Optional<RowChoice> choiceAt(double x, double y) {
        return offers().stream()
                .filter(offer -> offer.box().contains(x, y))
                .map(RowChoice.Offer::choice)
                .findFirst()
                .or(() -> rows.filter(shown -> shown.track()
                                .filter(track -> track.contains(x, y))
                                .isPresent())
                        .map(shown -> shown.scrolledTo(y)));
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
     * The node whose messages are shown in a large scene: an election's candidate or recent winner, or else the first running node. Among very many nodes,
     * only an election selects one.
     */
    public Optional<NodeId> featuredNode() {
        return actors.keySet().stream()
                .filter(events::isElecting)
                .findFirst()
                .or(() -> layout.spots().stream()
                        .filter(spot -> actors.size() <= Layout.MAX_RING)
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
                .map(shown -> shown.slotAt(shown.along(x, y)))
                .orElse(-1);
    }

    /** The master that claims a slot. */
    public Optional<NodeId> ownerOf(int slot) {
        return actors.values().stream()
                .filter(actor -> slot >= 0 && actor.slots().contains(slot))
                .map(Actor::id)
                .findFirst();
    }

    /** The node whose shape, caption, range of the bar, ribbon or load is at a point. */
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
                        .findFirst())
                .or(() -> rows.filter(shown -> shown.load().contains(x, y)).flatMap(shown -> shown.masterAt(x, y)));
    }

    /** The drop target at a point: the result of {@link #nodeAt}, or else the master of the row there, or the nearest one in the box. */
    public Optional<NodeId> targetAt(double x, double y) {
        return nodeAt(x, y)
                .or(() -> rows.flatMap(shown -> shown.masterAt(x, y)))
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
