package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.scene.Layout.Spot;

/**
 * Lays out one row for each shard, from left to right as a write travels: slot bar, ribbon, nodes, load. A row takes several <i>lines</i> if its nodes do not fit
 * side by side. Only the lines in view get spots.
 */
public final class Rows {
    static final double HEADING = 22;

    /** Where the ribbons bend from the bar to their rows. */
    static final double FAN = 34;

    private static final double BAR = 18;
    private static final double RANGE_WIDTH = 98;
    private static final double MIN_LINE = 22;

    /** From this height on, a node has two lines of text. */
    private static final double TALL_LINE = 46;

    private static final double MAX_LINE = 104;
    private static final double SCROLL_WIDTH = 14;
    private static final double MIN_THUMB = 24;
    private static final double FOOTER = 30;

    /** The widths of the picture from which it has the figures of the load, then the ranges of slots, and then gauges. */
    private static final double FOR_LOAD = 480;

    private static final double FOR_RANGES = 620;
    private static final double FOR_GAUGES = 800;

    /** @param nodes from left to right */
    record Line(ShardRow row, List<Actor> nodes) {}

    /** A line in view. */
    record Shown(int number, Line line, Box box) {}

    private final List<ShardRow> all;
    private final RowChoice choice;
    private final RowColumns columns;
    private final List<Line> lines = new ArrayList<>();
    private final Map<NodeId, Double> cellLefts = new HashMap<>();
    private final List<Shown> shown = new ArrayList<>();
    private final RowWindow window;
    private final Box body;
    private final Box titles;
    private final Box load;
    private final Optional<SlotBar> bar;
    private final Layout layout;

    /** @param urgency how much it matters that a node stays in view; 0 if not at all */
    Rows(
            List<ShardRow> all,
            List<Columns.Column> hosts,
            ToIntFunction<Actor> urgency,
            Box area,
            Moment moment,
            Focus focus,
            SceneWords words) {
        this.all = all;
        choice = focus.rows();
        double barLeft = area.left() + (focus.heat().isPresent() ? BarFigures.HEAT_HEIGHT : 2);
        double titleLeft = moment.hasSlots() ? barLeft + BAR + FAN : area.left() + 8;
        double left = titleLeft + (!moment.hasSlots() ? nameWidth(area) : area.width() >= FOR_RANGES ? RANGE_WIDTH : 0);
        double loadWidth = area.width() >= FOR_GAUGES ? 268 : area.width() >= FOR_LOAD ? 164 : 0;
        double loadLeft = area.right() - SCROLL_WIDTH - loadWidth;
        double right =
                loadLeft - (moment.isLab() && hosts.size() <= Layout.MAX_BY_HOST / 2 ? HostFigures.ADD_HOST_WIDTH : 0);
        columns = new RowColumns(all, hosts, new Box(left, 0, Math.max(1, right - left), 0), moment, words);
        all.forEach(this::addLines);
        boolean isByHost = columns.kind() == RowColumns.Kind.HOSTS;
        List<Group> strip = moment.isLab() && !isByHost ? HostStrip.below(hosts, area) : List.of();
        double bottom = isByHost
                ? area.bottom() - FOOTER
                : strip.isEmpty() ? area.bottom() - 2 : strip.getFirst().box().top() - 8;
        double room = Math.max(1, bottom - area.top() - HEADING);
        window = new RowWindow(
                lines.stream()
                        .map(line ->
                                line.nodes().stream().mapToInt(urgency).max().orElse(0))
                        .toList(),
                Math.max(1, (int) (room / (isNamed() ? TALL_LINE : MIN_LINE))),
                choice.first(),
                choice.revealed().map(this::lineOf).orElse(-1));
        List<Integer> numbers = window.shown();
        double height = Math.min(MAX_LINE, room / numbers.size());
        body = new Box(area.left(), area.top() + HEADING, area.width() - SCROLL_WIDTH, height * numbers.size());
        numbers.forEach(number -> shown.add(new Shown(
                number,
                lines.get(number),
                new Box(body.left(), body.top() + shown.size() * height, body.width(), height))));
        titles = new Box(titleLeft, body.top(), left - titleLeft, body.height());
        load = new Box(loadLeft, body.top(), loadWidth, body.height());
        bar = Optional.of(new SlotBar(new Box(barLeft, body.top(), BAR, body.height()), focus.zoomed(), true))
                .filter(any -> moment.hasSlots());
        layout = Layout.of(
                Layout.Grouping.ROWS,
                isByHost ? hostColumns(hosts) : strip,
                shown.stream().flatMap(this::spots).toList());
    }

    private boolean isNamed() {
        return all.stream().anyMatch(row -> row.name().isPresent());
    }

    private double nameWidth(Box area) {
        double widest = all.stream()
                .flatMap(row -> row.name().stream())
                .mapToDouble(name -> TextWidths.of(name, Face.TITLE))
                .max()
                .orElse(0);
        return all.getFirst().isOfSentinels() ? Math.min(Math.max(RANGE_WIDTH, widest + 14), area.width() / 4) : 0;
    }

    private void addLines(ShardRow row) {
        int first = lines.size();
        int[] counts = new int[columns.all().size()];
        for (Actor actor : row.members()) {
            RowColumns.Column column = columns.all().get(columns.of(actor));
            int place = counts[columns.of(actor)]++;
            if (first + place / column.across() == lines.size()) {
                lines.add(new Line(row, new ArrayList<>()));
            }
            lines.get(first + place / column.across()).nodes().add(actor);
            cellLefts.put(actor.id(), column.left() + place % column.across() * column.width() / column.across());
        }
        lines.subList(first, lines.size())
                .forEach(line -> line.nodes().sort(Comparator.comparingDouble(this::cellLeft)));
    }

    private double cellLeft(Actor actor) {
        return cellLefts.getOrDefault(actor.id(), 0.0);
    }

    private Stream<Spot> spots(Shown line) {
        Box box = line.box();
        boolean isTall = box.height() >= TALL_LINE;
        double text = (isTall ? 2 : 1) * Face.TEXT.lineHeight();
        return line.line().nodes().stream().map(actor -> {
            RowColumns.Column column = columns.all().get(columns.of(actor));
            double width = column.width() / column.across();
            boolean isRoomy = width >= RowColumns.NODE_WIDTH + columns.nameWidth() + 14;
            double radius = Math.min(box.height() * 0.34, isTall && isRoomy ? 16 : 9);
            double x = cellLeft(actor) + 12 + radius;
            double textLeft = x + radius + 7;
            Box caption = new Box(
                    textLeft, box.middleY() - text / 2, Math.max(0, cellLeft(actor) + width - 4 - textLeft), text);
            boolean isFirst = actor.equals(line.line().nodes().getFirst());
            return new Spot(
                    actor.id(),
                    x,
                    box.middleY(),
                    radius,
                    caption,
                    0,
                    isFirst ? box.middleY() : box.middleY() - Math.min(box.height() / 2 - 1, radius + 9));
        });
    }

    private List<Group> hostColumns(List<Columns.Column> hosts) {
        return IntStream.range(0, hosts.size())
                .mapToObj(i -> {
                    RowColumns.Column column = columns.all().get(i);
                    return new Group(
                            hosts.get(i).host(),
                            hosts.get(i).members(),
                            new Box(
                                    column.left(),
                                    body.top() - HEADING,
                                    column.width(),
                                    HEADING + body.height() + FOOTER),
                            new Box(column.left(), body.bottom(), column.width(), FOOTER));
                })
                .toList();
    }

    private int lineOf(NodeId node) {
        return IntStream.range(0, lines.size())
                .filter(number -> lines.get(number).nodes().stream()
                        .anyMatch(actor -> actor.id().equals(node)))
                .findFirst()
                .orElse(-1);
    }

    /** The choice that shows these very lines, scrolled on by so many. */
    public RowChoice scrolledBy(int count) {
        return choice.from(window.firstAfter(count));
    }

    /** The choice that puts the middle of the scroll bar's thumb at this height. */
    public RowChoice scrolledTo(double y) {
        double part = (y - body.top() - thumbHeight() / 2) / Math.max(1, body.height() - thumbHeight());
        return scrolledBy((int) Math.round(part * window.hidden()) - window.start());
    }

    /** The scroll bar; empty if all lines are in view. */
    public Optional<Box> track() {
        return Optional.of(new Box(body.right(), body.top(), SCROLL_WIDTH, body.height()))
                .filter(any -> window.hidden() > 0);
    }

    Optional<Box> thumb() {
        return track().map(track -> new Box(
                track.left() + 5,
                track.top() + (track.height() - thumbHeight()) * window.start() / window.hidden(),
                track.width() - 7,
                thumbHeight()));
    }

    private double thumbHeight() {
        return Math.min(body.height(), Math.max(MIN_THUMB, body.height() * shown.size() / lines.size()));
    }

    /** The nearest node in the line above ({@code step} is -1) or below (1), also if that is out of view. */
    public Optional<NodeId> beyond(NodeId node, int step) {
        int next = lineOf(node) + step;
        return next < 0 || next >= lines.size()
                ? Optional.empty()
                : lines.get(next).nodes().stream()
                        .min(Comparator.comparingDouble(
                                actor -> Math.abs(cellLeft(actor) - cellLefts.getOrDefault(node, 0.0))))
                        .map(Actor::id);
    }

    /** The master of the row at a point. */
    Optional<NodeId> masterAt(double x, double y) {
        return shown.stream()
                .filter(line -> line.box().contains(x, y) && !line.line().row().isOfSentinels())
                .map(line -> line.line().row().lead().id())
                .findFirst();
    }

    List<ShardRow> all() {
        return all;
    }

    List<Shown> shown() {
        return shown;
    }

    RowColumns columns() {
        return columns;
    }

    /** The room of all lines in view. */
    Box body() {
        return body;
    }

    /** The column of the ranges of slots, or of the names of masters. */
    Box titles() {
        return titles;
    }

    /** The two columns of memory and commands. */
    Box load() {
        return load;
    }

    Optional<SlotBar> bar() {
        return bar;
    }

    Layout layout() {
        return layout;
    }
}
