package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Band;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Section;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Spot;
import org.clusterarium.views.theme.Token;

/** Builds the ribbons: the coloured bands that connect the ranges of the slot bar to their masters. */
public final class Ribbons {
    /** How long a ribbon swings from a failed master to the promoted replica. */
    static final long SWING_MICROS = 1_200_000;

    /** A master with more ranges than this counts as having scattered slots. */
    private static final int MAX_RANGES_EACH = 3;
    /** The maximum number of ribbons for the master under the pointer. */
    private static final int MAX_RIBBONS = 100;

    private static final double LANE_WIDTH = 16;

    /** The width of a ribbon below the title of its row. */
    private static final double ROW_WIDTH = 19;

    /** The ribbon from one range to the master that claims it. */
    public record Ribbon(NodeId master, SlotRange range, Band band) {}

    private final SlotBar bar;
    private final Layout layout;
    private final double columnsLeft;

    /** @param columnsLeft beside an upright bar, where the columns of the nodes begin */
    Ribbons(SlotBar bar, Layout layout, double columnsLeft) {
        this.columnsLeft = columnsLeft;
        this.bar = bar;
        this.layout = layout;
    }

    /** Scattered slots get one ribbon for each master, from its largest range. The master under the pointer gets all. */
    List<Ribbon> of(Collection<Actor> actors, Focus focus) {
        List<Ribbon> ribbons = new ArrayList<>();
        for (Actor actor : actors) {
            Spot spot = layout.byId().get(actor.id());
            if (spot != null) {
                List<SlotRange> ranges = largestFirst(actor.slots());
                boolean showsAll = ranges.size() <= MAX_RANGES_EACH
                        || focus.hoveredOrSelected().equals(Optional.of(actor.id()));
                for (SlotRange range : ranges.subList(0, Math.min(ranges.size(), showsAll ? MAX_RIBBONS : 1))) {
                    List<Section> path = path(range, spot);
                    // in a row, the ribbons of a master join before its title
                    boolean joins = bar.isUpright() && !range.equals(ranges.getFirst());
                    ribbons.add(new Ribbon(
                            actor.id(),
                            range,
                            new Band(joins ? path.subList(0, 2) : path, style(actor), bar.isUpright())));
                }
            }
        }
        return ribbons;
    }

    private static Style style(Actor master) {
        return master.isDown()
                ? Style.line(Ink.of(Token.DANGER), 1.4).dashed(4).on(new Ink(Token.DANGER, 0.06))
                : Style.filled(new Ink(master.colour(), 0.24));
    }

    private List<SlotRange> largestFirst(SlotSet slots) {
        return slots.ranges().stream()
                .filter(bar::shows)
                .sorted(Comparator.comparingInt(range -> -range.size()))
                .toList();
    }

    /** A ribbon part of the way from the former master to the new one; {@code fraction} is 0 … 1. */
    Ribbon swinging(Ribbon ribbon, Spot former, double fraction) {
        List<Section> from = path(ribbon.range(), former);
        List<Section> sections = IntStream.range(0, from.size())
                .mapToObj(i -> from.get(i).towards(ribbon.band().sections().get(i), Band.ease(fraction)))
                .toList();
        return new Ribbon(
                ribbon.master(),
                ribbon.range(),
                new Band(sections, ribbon.band().style(), bar.isUpright()));
    }

    /** The dashed ribbon from the largest range of slots that will go to a master. */
    Optional<Band> planned(SlotSet slots, Spot target, Token colour) {
        Style style = Style.line(Ink.of(Token.TEXT), 1.4).dashed(4).on(new Ink(colour, 0.2));
        return largestFirst(slots).stream()
                .findFirst()
                .map(range -> new Band(path(range, target), style, bar.isUpright()));
    }

    /** A ribbon's path to a master in a row. It passes the nodes at the master's left along the upper edge of the row. */
    private List<Section> sideways(Box part, Spot to) {
        DoubleUnaryOperator upTo = x -> Math.max(part.right(), Math.min(x, to.x()));
        boolean passes = to.laneTop() < to.y();
        double lane = passes ? 3 : to.radius() * 1.3;
        return List.of(
                new Section(part.top(), part.bottom(), part.right()),
                Section.around(to.y(), ROW_WIDTH, upTo.applyAsDouble(part.right() + Rows.FAN)),
                Section.around(
                        to.y(), ROW_WIDTH, upTo.applyAsDouble(Math.max(part.right() + Rows.FAN, columnsLeft - 10))),
                Section.around(to.laneTop(), lane, upTo.applyAsDouble(columnsLeft + 10)),
                Section.around(
                        to.laneTop(), lane, upTo.applyAsDouble(Math.max(columnsLeft + 10, to.x() - 2.5 * to.radius()))),
                Section.around(to.y(), to.radius(), upTo.applyAsDouble(to.x())));
    }

    /** A ribbon's path: always four sections, so that one path can morph into another. It passes the nodes in higher rows on the side without captions. */
    private List<Section> path(SlotRange range, Spot to) {
        Box part = bar.part(range, 1.5);
        if (bar.isUpright()) {
            return sideways(part, to);
        }
        Section start = new Section(part.left(), part.right(), part.bottom());
        double width = Math.min(to.radius() * 1.5, Math.max(LANE_WIDTH / 2, part.width()));
        Section end = Section.around(to.x(), width, Math.max(start.y(), to.y() - to.radius() * 0.5));
        boolean hasNoNodeAbove = to.laneTop() >= to.y();
        if (hasNoNodeAbove) {
            return List.of(start, end, end, end);
        }
        double laneWidth = Math.min(width, Math.min(LANE_WIDTH, to.radius() * 0.6));
        // -1 passes at the left, 1 at the right; with a centred caption, take the side on which the range lies
        double side = to.align() == 0.5 ? Math.signum(start.middle() - to.x() + 0.1) : 2 * to.align() - 1;
        double x = to.x() + side * (to.radius() + laneWidth * 0.9);
        double laneStartY = Math.min(end.y(), to.laneTop() + 2 * to.radius());
        return List.of(
                start,
                Section.around(x, laneWidth, laneStartY),
                Section.around(x, laneWidth, Math.max(laneStartY, to.y() - 2.4 * to.radius())),
                end);
    }
}
