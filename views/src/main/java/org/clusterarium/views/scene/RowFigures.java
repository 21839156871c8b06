package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.scene.RowChoice.Offer;
import org.clusterarium.views.scene.RowChoice.Order;
import org.clusterarium.views.theme.Token;

/** Draws all that {@link Rows} have beside their nodes and ribbons: columns, headings, the title and the load of each row, and the scroll bar. */
final class RowFigures {
    private static final double LINE = Face.TEXT.lineHeight();
    private static final double PADDING = 12;
    private static final double FIGURE_WIDTH = 70;
    private static final double MIN_GAUGE = 30;

    private final Rows rows;
    private final Moment moment;
    private final Loads loads;
    private final SceneWords words;
    private final RowChoice choice;
    private final Abbreviations masterNames;
    private final List<Figure> figures = new ArrayList<>();
    private final List<Figure.Text> labels = new ArrayList<>();
    private final List<Rect> gauges = new ArrayList<>();
    private final List<Offer> offers = new ArrayList<>();

    RowFigures(Rows rows, Moment moment, Loads loads, SceneWords words, Focus focus) {
        this.rows = rows;
        this.moment = moment;
        this.loads = loads;
        this.words = words;
        choice = focus.rows();
        masterNames = new Abbreviations(moment.snapshot().sentinels().masterNames());
        if (rows.columns().kind() != RowColumns.Kind.HOSTS) {
            rows.columns().all().forEach(this::column);
        }
        headings();
        List<Rows.Shown> lines = rows.shown();
        for (int first = 0, end = 1; first < lines.size(); first = end++) {
            ShardRow row = lines.get(first).line().row();
            while (end < lines.size()
                    && lines.get(end).line().row().lead().id().equals(row.lead().id())) {
                end++;
            }
            Box top = lines.get(first).box();
            row(row, top, new Box(top.left(), top.top(), top.width(), top.height() * (end - first)), focus);
            if (first > 0 && lines.get(first).number() > lines.get(first - 1).number() + 1) {
                gap(top);
            }
        }
        rows.thumb()
                .ifPresent(thumb -> figures.add(new Rect(thumb, thumb.width() / 2, Style.filled(Ink.of(Token.FAINT)))));
    }

    private void column(RowColumns.Column column) {
        boolean isOff = !column.hosts().isEmpty()
                && column.hosts().stream().allMatch(host -> host.state() == ProcessState.KILLED);
        Box box = new Box(
                column.left(),
                rows.body().top() - Rows.HEADING,
                column.width(),
                rows.body().height() + Rows.HEADING + 2);
        figures.add(new Rect(
                box,
                8,
                Style.line(Ink.of(isOff ? Token.RACK_DANGER_LINE : Token.RACK_LINE), 1.2)
                        .dashed(isOff ? 6 : 0)
                        .on(Ink.of(isOff ? Token.RACK_DANGER : Token.RACK))));
        heading(column.heading(), column.left() + PADDING, column.width() - PADDING, Order.MASTER);
    }

    private void headings() {
        double left = moment.hasSlots() ? rows.body().left() + 2 : rows.titles().left();
        heading(
                words.phrase(Token.MUTED, moment.hasSlots() ? "rows.slots" : "rows.name"),
                left,
                rows.titles().right() - left,
                Order.USUAL);
        Phrase memory = loads.sharedLimitBytes()
                .map(limit -> words.phrase(
                        Token.MUTED, "rows.memory.of", words.quantities().bytes(limit)))
                .orElseGet(() -> words.phrase(Token.MUTED, "rows.memory"));
        double half = rows.load().width() / 2;
        heading(memory, rows.load().left() + PADDING, half - PADDING, Order.MEMORY);
        heading(
                words.phrase(Token.MUTED, "rows.commands"),
                rows.load().middleX() + PADDING,
                half - PADDING + 10,
                Order.COMMANDS);
    }

    private void heading(Phrase phrase, double left, double width, Order order) {
        Box room = new Box(left, rows.body().top() - Rows.HEADING, width, Rows.HEADING);
        boolean isChosen = order == choice.order();
        words.fit(
                        new Phrase(isChosen && order != Order.USUAL ? Token.ACCENT : Token.MUTED, phrase.wordings()),
                        Face.BOLD,
                        room,
                        0)
                .ifPresent(text -> {
                    labels.add(text);
                    offers.add(new Offer(
                            words.text("rows.sort." + order), room, choice.sortedBy(isChosen ? Order.USUAL : order)));
                });
    }

    /** Marks where rows are scrolled away beside one that stays in view. */
    private void gap(Box below) {
        figures.add(new Figure.Stroke(
                Curve.bowed(rows.titles().left(), below.top(), below.right(), below.top(), 0),
                Style.line(Ink.of(Token.FAINT), 1).dashed(2),
                false));
    }

    /** @param line the first of its lines that is in view */
    private void row(ShardRow row, Box line, Box whole, Focus focus) {
        Box title = new Box(rows.titles().left() + 2, line.top(), rows.titles().width() - 8, line.height());
        if (row.members().stream().anyMatch(member -> focus.selected().equals(Optional.of(member.id())))) {
            figures.add(new Rect(
                    new Box(title.left(), whole.top(), whole.right() - title.left(), whole.height()),
                    4,
                    Style.filled(new Ink(Token.ACCENT, 0.1))));
        }
        if (row.isOfSentinels()) {
            twoLines(words.phrase(Token.TEXT, "rows.sentinels"), quorum(), title);
        } else if (row.name().isPresent()) {
            named(row, row.name().get(), title, whole);
        } else if (moment.hasSlots()) {
            words.fit(slots(row.lead().slots()), Face.TEXT, title, 0).ifPresent(labels::add);
        }
        loads.of(row.lead().id()).ifPresent(load -> {
            Box left = new Box(rows.load().left(), line.top(), rows.load().width() / 2, line.height());
            Box right = new Box(left.right(), left.top(), left.width(), left.height());
            gauge(left, loads.memoryShare(load), load.memoryStandsOut(), words.memory(load));
            gauge(
                    right,
                    loads.commandsShare(load),
                    load.commandsStandOut(),
                    words.quantities().count(load.commands()));
        });
    }

    private Phrase slots(SlotSet slots) {
        List<SlotRange> ranges = slots.ranges();
        return ranges.size() == 1
                ? Phrase.of(Token.TEXT, BarFigures.text(ranges.getFirst()))
                : words.phrase(Token.TEXT, "note.slots", slots.size());
    }

    private Phrase quorum() {
        List<Integer> quorums = moment.snapshot().sentinels().all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .map(master -> master.settings().quorum())
                .distinct()
                .toList();
        return quorums.size() == 1 ? words.phrase(Token.MUTED, "rows.quorum", quorums.getFirst()) : Phrase.NONE;
    }

    private void named(ShardRow row, String name, Box title, Box whole) {
        HealthState state = row.state(moment);
        Token ink = switch (state) {
            case OUTAGE -> Token.DANGER;
            case UNKNOWN, AT_RISK -> Token.WARN;
            case MAINTENANCE, HEALTHY -> Token.MUTED;
        };
        twoLines(
                new Phrase(Token.TEXT, masterNames.of(name)),
                Phrase.of(ink, row.isSplit(moment) ? words.text("rows.split") : words.state(state)),
                title);
        if (state == HealthState.OUTAGE) {
            figures.add(new Rect(
                    Box.around(whole.middleX(), whole.middleY(), whole.width(), whole.height() - 2),
                    8,
                    Style.line(Ink.of(Token.DANGER), 1.2).on(new Ink(Token.DANGER, 0.06))));
        }
        if (choice.alone().isEmpty()) {
            offers.add(new Offer(words.text("rows.alone", name), title, choice.showingAlone(Optional.of(name))));
        }
    }

    private void twoLines(Phrase first, Phrase second, Box room) {
        double height = Face.TITLE.lineHeight();
        Box upper = new Box(room.left(), room.middleY() - (height + LINE) / 2, room.width(), height);
        words.fit(Phrase.of(first.ink(), first.text()), Face.TITLE, upper, 0)
                .or(() -> words.fit(first, Face.BOLD, upper, 0))
                .ifPresent(labels::add);
        words.fit(
                        second,
                        second.isTrouble() ? Face.BOLD : Face.TEXT,
                        new Box(room.left(), upper.bottom(), room.width(), LINE),
                        0)
                .ifPresent(labels::add);
    }

    private void gauge(Box cell, double share, boolean standsOut, String figure) {
        double left = cell.left() + PADDING;
        double width = cell.right() - FIGURE_WIDTH - left;
        if (width >= MIN_GAUGE) {
            figures.add(new Rect(new Box(left, cell.middleY() - 5, width, 10), 3, Style.filled(Ink.of(Token.LINE))));
            gauges.add(new Rect(
                    new Box(left, cell.middleY() - 5, Math.max(2, Math.round(width * Math.min(1, share))), 10),
                    3,
                    Style.filled(Ink.of(standsOut ? Token.WARN : Token.FAINT))));
            left += width + 6;
        }
        words.fit(
                        Phrase.of(standsOut ? Token.WARN : Token.TEXT, figure),
                        standsOut ? Face.BOLD : Face.TEXT,
                        new Box(left, cell.top(), cell.right() + 6 - left, cell.height()),
                        0)
                .ifPresent(labels::add);
    }

    List<Figure> figures() {
        return figures;
    }

    List<Figure.Text> labels() {
        return labels;
    }

    List<Rect> gauges() {
        return gauges;
    }

    List<Offer> offers() {
        return offers;
    }
}
