package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Draws the static lines between nodes: replication, each Sentinel to the master it reports, and the nodes that have met in a new cluster. */
final class LinkFigures {
    /** With more nodes than this, grouped by host, only the arrows of the hovered or selected node are drawn. */
    private static final int MAX_ALL_ARROWS = 20;

    /** A planned arrow keeps this far from the present one, which a failover reverses. */
    private static final double PLANNED_LANE = 4;

    private final Moment moment;
    private final RecentEvents events;
    private final Map<NodeId, Actor> actors;
    private final Layout layout;
    private final Routes routes;
    private final List<Figure> figures = new ArrayList<>();
    private final Map<NodeId, Curve> replication = new LinkedHashMap<>();
    private final List<Curve> working = new ArrayList<>();

    LinkFigures(Moment moment, RecentEvents events, Map<NodeId, Actor> actors, Layout layout, Routes routes) {
        this.moment = moment;
        this.events = events;
        this.actors = actors;
        this.layout = layout;
        this.routes = routes;
    }

    /** @param stepsBack whether arrows of news need the attention */
    List<Figure> draw(Focus focus, PlannedChanges plan, boolean stepsBack) {
        plan.masters()
                .forEach((replica, master) -> between(
                        master,
                        replica,
                        (from, to) -> new Figure.Stroke(
                                routes.replication(from, to).lane(PLANNED_LANE),
                                Style.line(Ink.of(Token.TEXT), 2).dashed(5),
                                true)));
        if (layout.grouping() == Layout.Grouping.RING
                && moment.snapshot().topology().has(Capability.BUS)) {
            // the lines of a ring belong to the bus
            return figures;
        }
        if (actors.size() <= Layout.MAX_BY_HOST && layout.grouping() != Layout.Grouping.ROWS) {
            if (!stepsBack) {
                drawKnownNodeLinks();
            }
            moment.snapshot().sentinels().all().stream()
                    .filter(SentinelReport::answers)
                    .forEach(this::drawSentinelLinks);
        }
        boolean showsAll = layout.grouping() != Layout.Grouping.HOSTS || actors.size() <= MAX_ALL_ARROWS;
        for (ClusterNode replica : moment.snapshot().topology().nodes()) {
            replica.masterId()
                    .filter(master -> layout.spot(replica.id()).isPresent())
                    .filter(master -> showsAll
                            || focus.hoveredOrSelected()
                                    .filter(List.of(master, replica.id())::contains)
                                    .isPresent())
                    .map(actors::get)
                    .ifPresent(master -> arrow(master, replica, stepsBack));
        }
        return figures;
    }

    /** The arrows of replication that {@link #draw} has drawn as healthy. */
    List<Curve> working() {
        return working;
    }

    /** The arrow of each replica that receives data. */
    Map<NodeId, Curve> replication() {
        return replication;
    }

    private void arrow(Actor master, ClusterNode replica, boolean stepsBack) {
        NodeStatus status = moment.snapshot().nodes().get(replica.id());
        // in the view of one node, a link counts as working unless that node has lost one of its ends
        boolean works = !master.isDown()
                && (moment.snapshot().nodes().isEmpty()
                        ? !replica.isFlagged() && !master.isTroubled()
                        : !moment.isCut(master.address(), replica.address())
                                && status != null
                                && status.reachable()
                                && status.masterLinkUp());
        between(master.id(), replica.id(), (from, to) -> {
            Style line = Style.line(
                    new Ink(master.colour(), works && !stepsBack ? 1 : 0.4), Math.clamp(from.radius() / 10, 1.5, 3.5));
            Curve route = routes.replication(from, to);
            if (works) {
                working.add(route);
            }
            if (works || status != null && status.copying()) {
                replication.put(replica.id(), route);
            }
            return new Figure.Stroke(route, works ? line : line.dashed(2), true);
        });
    }

    /** Draws a line from a Sentinel to each master it reports. Sentinels that disagree thus point to different servers. */
    private void drawSentinelLinks(SentinelReport sentinel) {
        for (MasterReport master : sentinel.masters()) {
            Style line = events.downState(sentinel, master.instance()) == InstanceReport.DownState.UP
                    ? Style.line(Ink.of(Token.LINE_STRONG), 1.2)
                            .dashed(
                                    moment.isCut(
                                                    sentinel.address(),
                                                    master.instance().address())
                                            ? 2
                                            : 0)
                    : Style.line(Ink.of(Token.DANGER), 1.4).dashed(2);
            between(
                    sentinel.key(),
                    AddressId.of(master.instance().address()),
                    (from, to) -> new Figure.Stroke(routes.lane(from, to), line, false));
        }
    }

    /** Draws a line from each node to every node it knows, but only while some nodes do not know each other yet. */
    private void drawKnownNodeLinks() {
        Map<NodeId, ClusterTopology> views = moment.snapshot().views();
        if (!moment.snapshot().topology().has(Capability.BUS)
                || views.values().stream().allMatch(view -> view.byId().keySet().containsAll(views.keySet()))) {
            return;
        }
        views.forEach((one, view) -> view.nodes().stream()
                .filter(other -> !other.id().equals(one))
                .forEach(other -> between(
                        one,
                        other.id(),
                        (from, to) -> new Figure.Stroke(
                                routes.lane(from, to), Style.line(Ink.of(Token.LINE_STRONG), 1), false))));
    }

    private void between(NodeId one, NodeId other, BiFunction<Spot, Spot, Figure> line) {
        layout.spot(one).ifPresent(from -> layout.spot(other).ifPresent(to -> figures.add(line.apply(from, to))));
    }
}
