package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.Layout.Group;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.FaultWords;

/** Draws the boxes of hosts, with the name, the state and the buttons of each host, and the cuts between hosts. */
final class HostFigures {
    /** Room beside the hosts of a lab for the button that adds one. */
    static final double ADD_HOST_WIDTH = 34;

    private static final double BUTTON = 26;
    private static final double CUT_HEIGHT = 48;
    private static final double POWER_WIDTH = 72;
    private static final double PADDING = 14;
    /** A host needs this width for its name and the word on its power button. */
    private static final double WORDED_FOOTER_WIDTH = 185;

    /** A narrower host has no room to spare for a margin. */
    private static final double WIDE_FOOTER_WIDTH = 205;

    private static final double MIN_NAME_WIDTH = 44;
    private static final double ZIGZAG = 10;
    private static final double CLEARANCE = 24;

    private final Moment moment;
    private final SceneWords words;
    private final boolean hasButtons;
    private final boolean addsNodes;
    private final List<Figure> figures = new ArrayList<>();
    private final List<Figure.Text> labels = new ArrayList<>();
    private final List<Switch> switches = new ArrayList<>();
    private final List<Curve> zigzags = new ArrayList<>();
    private boolean showsStopwatch;

    HostFigures(Moment moment, Layout layout, Focus focus, SceneWords words, Viewport viewport) {
        this.moment = moment;
        this.words = words;
        hasButtons = viewport.hasButtons() && layout.isByHost();
        addsNodes = viewport.addsNodes();
        List<Group> groups = layout.groups();
        groups.stream().filter(group -> group.box().width() > 0).forEach(group -> draw(group, focus));
        if (layout.isByHost() && moment.isLab() && !groups.isEmpty()) {
            IntStream.range(1, groups.size()).forEach(right -> link(groups, right));
            double right = groups.stream()
                    .mapToDouble(group -> group.box().right())
                    .max()
                    .orElse(0);
            Box first = groups.getFirst().box();
            add(
                    Switch.Kind.ADD_HOST,
                    "",
                    new Box(right + ADD_HOST_WIDTH - BUTTON, first.top(), BUTTON, first.height()),
                    Optional.empty());
        }
    }

    List<Figure> figures() {
        return figures;
    }

    /**
     * The marks of the cuts. They leave a gap for each link that works: the hosts on both sides of a host that is cut off still reach each other.
     *
     * @param working the lines of the links that work
     */
    List<Figure> cuts(List<Curve> working) {
        return zigzags.stream()
                .filter(piece ->
                        working.stream().noneMatch(link -> link.passes(piece.xAt(0.5), piece.yAt(0.5), CLEARANCE)))
                .<Figure>map(piece -> new Figure.Stroke(piece, Style.line(Ink.of(Token.DANGER), 2), false))
                .toList();
    }

    /** How far a line gets before it meets the mark of a cut, 0 … 1; its middle if it meets none. */
    double toCut(Curve line) {
        for (double t = 0; t < 1; t += 0.02) {
            for (Curve piece : zigzags) {
                if (Math.abs(piece.xAt(0.5) - line.xAt(t)) < ZIGZAG
                        && Math.abs(piece.yAt(0.5) - line.yAt(t)) < 2 * CUT_HEIGHT) {
                    return t;
                }
            }
        }
        return 0.5;
    }

    List<Figure.Text> labels() {
        return labels;
    }

    List<Switch> switches() {
        return switches;
    }

    /** Whether a host's label shows a running time in seconds. */
    boolean showsStopwatch() {
        return showsStopwatch;
    }

    static boolean isOff(Group group) {
        return group.host().state() == ProcessState.KILLED;
    }

    private void draw(Group group, Focus focus) {
        boolean isOff = isOff(group);
        boolean isSelected = focus.host().equals(Optional.of(group.host().host().name()));
        boolean isWhatIf = focus.whatIfHosts().contains(group.host().host().name());
        Token usualEdge = isOff ? Token.RACK_DANGER_LINE : isWhatIf ? Token.WARN : Token.RACK_LINE;
        Style style = Style.line(Ink.of(isSelected ? Token.ACCENT : usualEdge), isSelected || isWhatIf ? 2 : 1.2)
                .dashed(isOff || isWhatIf ? 6 : 0)
                .on(Ink.of(isOff ? Token.RACK_DANGER : Token.RACK));
        figures.add(new Rect(
                group.box(),
                Math.min(10, Math.min(group.box().width(), group.box().height()) / 6),
                style));
        footer(group.host(), group.footer());
    }

    private void footer(HostStatus host, Box footer) {
        double padding = footer.width() >= WIDE_FOOTER_WIDTH ? PADDING : 5;
        double left = footer.left() + padding;
        double right = buttons(host, footer);
        Phrase name = words.host(Token.TEXT, host);
        Box room = new Box(left, footer.top(), right - left, footer.height());
        Optional<Figure.Text> nameText = Optional.of(room)
                .filter(any -> footer.height() > BUTTON + 6)
                .flatMap(any -> words.fit(Phrase.of(Token.TEXT, name.text()), Face.TITLE, room, 0))
                .or(() -> words.fit(name, Face.BOLD, room, 0));
        nameText.ifPresent(figures::add);
        double from = nameText.map(text -> text.box().right() + padding * 0.7).orElse(left);
        words.fit(state(host), Face.TEXT, new Box(from, footer.top(), right - from, footer.height()), 0)
                .ifPresent(labels::add);
    }

    private Phrase state(HostStatus host) {
        List<Fault.Lasting> faults = moment.faults().of(host.host().name());
        // nodes stop by themselves on a full disk, and a boot does not help
        boolean isDiskFull = faults.stream().anyMatch(Fault.FullDisk.class::isInstance);
        if (host.state() == ProcessState.KILLED && !isDiskFull || host.state() == ProcessState.PAUSED) {
            showsStopwatch = true;
            String time = words.age(moment.nowMicros() - host.sinceMicros());
            return host.state() == ProcessState.KILLED
                    ? words.phrase(Token.DANGER, "host.off", time)
                    : words.phrase(Token.WARN, "host.paused", time);
        }
        if (faults.isEmpty()) {
            return Phrase.NONE;
        }
        List<String> marks =
                faults.stream().map(new FaultWords(words.language())::mark).toList();
        return Phrase.of(Token.WARN, String.join(" · ", marks), marks.getFirst(), "!");
    }

    /** Places the buttons from the right, as many as leave room for the name. Returns their left edge. */
    private double buttons(HostStatus host, Box footer) {
        double right = footer.right() - 4;
        // a host that only a plan knows has no menu yet
        if (!hasButtons || !moment.snapshot().hosts().contains(host)) {
            return right;
        }
        String name = host.host().name();
        boolean isOff = host.state() == ProcessState.KILLED;
        // it has no process to kill or boot; a host of the user's own servers has no name
        boolean isEmptyLabHost = moment.isLab()
                && host.nodes().isEmpty()
                && !name.equals(host.host().address());
        List<Switch.Kind> kinds = moment.isLab() && host.state() != ProcessState.UNKNOWN
                ? List.of(Switch.Kind.MENU, powerKind(host), Switch.Kind.ADD_NODE)
                : isEmptyLabHost ? List.of(Switch.Kind.MENU, Switch.Kind.ADD_NODE) : List.of(Switch.Kind.MENU);
        for (Switch.Kind kind : kinds) {
            boolean isPower = kind.isPower();
            double width = isPower && footer.width() >= WORDED_FOOTER_WIDTH ? POWER_WIDTH : BUTTON;
            boolean leavesRoomForName = right - width - footer.left() >= MIN_NAME_WIDTH;
            // omit the add button on a host that is off, which needs the room for its stopwatch
            boolean isOffered = kind != Switch.Kind.ADD_NODE || (addsNodes && !isOff);
            if (leavesRoomForName && isOffered) {

                add(
                        kind,
                        name,
                        Box.around(right - width / 2, footer.middleY(), width, Math.min(BUTTON, footer.height() - 6)),
                        Optional.of(power(host)).filter(any -> isPower));
                right -= width + 2;
            }
        }
        boolean noButtonFits = right == footer.right() - 4;
        if (noButtonFits && kinds.size() > 1 && host.nodes().size() == 1) {
            // in a narrow picture, as on a phone, put the power button above the name; a single node leaves room there
            Box above = Box.around(
                    footer.middleX(), footer.top() - BUTTON / 2.0 + 6, Math.min(BUTTON, footer.width()), BUTTON - 4);
            add(kinds.get(1), name, above, Optional.of(power(host)));
        }
        return right;
    }

    private static Switch.Kind powerKind(HostStatus host) {
        return switch (host.state()) {
            case KILLED -> Switch.Kind.BOOT;
            case PAUSED -> Switch.Kind.RESUME;
            case RUNNING, UNKNOWN -> Switch.Kind.KILL;
        };
    }

    private static Fault power(HostStatus host) {
        String name = host.host().name();
        return switch (host.state()) {
            case KILLED -> new Fault.BootHost(name);
            case PAUSED -> new Fault.ResumeHost(name);
            case RUNNING, UNKNOWN -> new Fault.KillHost(name);
        };
    }

    private void add(Switch.Kind kind, String host, Box box, Optional<Fault> fault) {
        if (hasButtons && (addsNodes || kind != Switch.Kind.ADD_HOST)) {
            switches.add(new Switch(kind, host, box, fault));
        }
    }

    /** Draws the cut mark and adds the button in the gap left of a host. A cut there separates the hosts on the left from those on the right. */
    private void link(List<Group> groups, int right) {
        Box before = groups.get(right - 1).box();
        Box gap =
                new Box(before.right(), before.top(), groups.get(right).box().left() - before.right(), before.height());
        List<String> names =
                groups.stream().map(group -> group.host().host().name()).toList();
        Set<String> cut = moment.faults().cutOff();
        boolean isCut = cut.contains(names.get(right - 1)) != cut.contains(names.get(right));
        if (isCut && gap.width() > 0) {
            zigzag(gap);
        }
        // a partition has only two sides, so a second cut would join hosts that the first has parted
        if (gap.width() >= Columns.GAP - 1 && (isCut || cut.isEmpty())) {
            add(
                    isCut ? Switch.Kind.CONNECT : Switch.Kind.CUT,
                    names.get(right - 1),
                    // only around the scissors: messages cross the rest of the gap, and can be clicked
                    new Box(
                            gap.left(),
                            gap.bottom() - Math.min(gap.height(), CUT_HEIGHT),
                            gap.width(),
                            Math.min(gap.height(), CUT_HEIGHT)),
                    Optional.of(toggleCut(names, right, cut)));
        }
    }

    /** The fault that toggles the cut at one gap and keeps the other gaps. A lab's partition has only two sides, so all hosts on the left change sides. */
    static Fault toggleCut(List<String> names, int right, Set<String> cut) {
        List<String> one = names.stream()
                .filter(name -> cut.contains(name) != (names.indexOf(name) < right))
                .toList();
        List<String> other = names.stream().filter(name -> !one.contains(name)).toList();
        List<String> smaller = one.size() <= other.size() ? one : other;
        return smaller.isEmpty() ? new Fault.HealPartition() : new Fault.Partition(smaller);
    }

    private void zigzag(Box gap) {
        double side = gap.width() / 5;
        for (double y = gap.top(); y + ZIGZAG <= gap.bottom() - (hasButtons ? BUTTON + ZIGZAG : 0); y += ZIGZAG) {
            zigzags.add(Curve.bowed(gap.middleX() - side, y, gap.middleX() + side, y + ZIGZAG, 0));
            side = -side;
        }
    }
}
