package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.scene.Layout.Spot;

/** Lays out the nodes in a ring, so that each pair has a line of its own. The nodes of a host are neighbours, and the hosts' buttons stand in a row below. */
final class Ring {
    /** The space around a node that the shape of its host takes. */
    static final double HULL = 7;

    private static final double MAX_RADIUS = 26;
    private static final double MIN_NAMED_RADIUS = 17;
    private static final double CAPTION_WIDTH = 108;
    private static final double LINE = Face.TEXT.lineHeight();
    private static final double FOOTER = 30;
    private static final double MIN_FOOTER_WIDTH = 76;

    /** A narrower ring takes the room beside it, and has its captions above and below. */
    private static final double MIN_WIDTH = 260;

    /** Without a panel, the news has a line above the ring. */
    private static final double BANNER = 26;

    private static final double MIN_PANEL_WIDTH = 200;
    private static final double MAX_PANEL_WIDTH = 290;
    private static final double PANEL_GAP = 24;

    private final List<Group> groups = new ArrayList<>();
    private final List<Spot> spots = new ArrayList<>();

    Ring(List<Columns.Column> hosts, Box area) {
        double gap = Columns.GAP;
        double width = (area.width() - gap * (hosts.size() - 1)) / Math.max(1, hosts.size());
        boolean hasFooters = width >= MIN_FOOTER_WIDTH;
        List<NodeId> order = new ArrayList<>();
        for (Columns.Column host : hosts) {
            List<NodeId> members = Stream.concat(host.sentinels().stream(), host.servers().stream())
                    .toList();
            Box box = hasFooters
                    ? new Box(area.left() + groups.size() * (width + gap), area.bottom() - FOOTER, width, FOOTER)
                    : new Box(area.left(), area.bottom(), 0, 0);
            groups.add(new Group(host.host(), members, box, box));
            order.addAll(members);
        }
        Box room = room(area);
        double banner = panel(area).isPresent() ? 0 : BANNER;
        place(order, new Box(room.left(), room.top() + banner, room.width(), Math.max(1, room.height() - banner)));
    }

    /** The room for the text about the news; empty if the ring needs the whole width. */
    static Optional<Box> panel(Box area) {
        double width = Math.clamp(area.width() * 0.31, MIN_PANEL_WIDTH, MAX_PANEL_WIDTH);
        return Optional.of(new Box(area.right() - width, area.top(), width, area.height() - FOOTER - 4))
                .filter(any -> area.width() - width - PANEL_GAP >= MIN_WIDTH);
    }

    /** The room for the nodes and their captions. */
    static Box room(Box area) {
        return new Box(
                area.left(),
                area.top(),
                area.width()
                        - panel(area).map(beside -> beside.width() + PANEL_GAP).orElse(0.0),
                Math.max(1, area.height() - FOOTER - 4));
    }

    private void place(List<NodeId> order, Box room) {
        int count = Math.max(1, order.size());
        double size = Math.min(room.width(), room.height());
        double radius = Math.clamp(Math.min(Math.max(MIN_NAMED_RADIUS, size / 15), size * 0.85 / count), 2, MAX_RADIUS);
        double reach = radius + HULL + 1;
        boolean isBeside = room.width() - 2 * (CAPTION_WIDTH + reach) >= MIN_WIDTH;
        // the first node stands at the left, and the others follow clockwise
        double[] angles = IntStream.range(0, order.size())
                .mapToDouble(i -> Math.PI * (1 + 2.0 * i / count))
                .toArray();
        double highest = Math.max(
                0.5,
                DoubleStream.of(angles)
                        .map(angle -> Math.abs(Math.sin(angle)))
                        .max()
                        .orElse(1));
        double radiusY = Math.max(1, room.height() / 2 - reach - (isBeside ? 0 : LINE)) / highest;
        double radiusX =
                Math.min(1.6 * radiusY, Math.max(1, room.width() / 2 - reach - (isBeside ? CAPTION_WIDTH : HULL)));
        radiusY = Math.min(radiusY, 1.3 * radiusX);
        LabelPlacer taken = new LabelPlacer();
        List<Box> discs = new ArrayList<>();
        for (double angle : angles) {
            discs.add(Box.around(
                    room.middleX() + radiusX * Math.cos(angle),
                    room.middleY() + radiusY * Math.sin(angle),
                    2 * radius,
                    2 * radius));
            taken.reserve(discs.getLast());
        }
        for (int i = 0; i < angles.length; i++) {
            spots.add(spot(order.get(i), discs.get(i), room, isBeside, taken));
        }
    }

    /** A caption stands on the outer side of its node. One that would touch a neighbour is left out. */
    private static Spot spot(NodeId id, Box disc, Box room, boolean isBeside, LabelPlacer taken) {
        double x = disc.middleX();
        double y = disc.middleY();
        double reach = disc.width() / 2 + HULL + 1;
        boolean isLeft = x < room.middleX() - 1;
        double width = Math.min(CAPTION_WIDTH, 2 * Math.min(x - room.left(), room.right() - x));
        Box wanted = isBeside
                ? Box.around(x + (isLeft ? -1 : 1) * (reach + CAPTION_WIDTH / 2), y, CAPTION_WIDTH, 2 * LINE)
                : Box.around(x, y + (y < room.middleY() - 1 ? -1 : 1) * (reach + LINE / 2), width, LINE);
        Box caption = taken.free(List.of(wanted)).orElse(Box.around(x, y, 0, 0));
        return new Spot(id, x, y, disc.width() / 2, caption, !isBeside ? 0.5 : isLeft ? 1 : 0, y);
    }

    Layout layout() {
        return Layout.of(Layout.Grouping.RING, groups, spots);
    }
}
