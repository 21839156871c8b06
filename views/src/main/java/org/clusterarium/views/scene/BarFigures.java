package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Hatch;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.scene.Figure.Rect;
import org.clusterarium.views.scene.Figure.Style;
import org.clusterarium.views.theme.Token;

/** Draws the slot bar: who owns each range, which ranges refuse commands and why, what the slots hold, and what is selected. */
final class BarFigures {
    /** Room above the bar for what the slots hold. */
    static final double HEAT_HEIGHT = 26;

    private static final double HEAT_STEP = 8;
    private static final double PADDING = 9;
    private static final double CORNER = 3;
    private static final double MIN_LABELLED = 36;
    /** The minimum width of a refusing range, so that even a single slot is visible. */
    private static final double MIN_TROUBLE_WIDTH = 5;

    /** An upright bar is drawn lying, and then mirrored. */
    private final SlotBar bar;

    private final boolean isUpright;
    private final SceneWords words;
    private final List<Figure> figures = new ArrayList<>();
    private final List<Box> frames = new ArrayList<>();
    /** The x of both sides of each frame, from left to right. */
    private final List<Double> frameSides = new ArrayList<>();

    BarFigures(SlotBar bar, SceneWords words) {
        this.bar = bar.lying();
        isUpright = bar.isUpright();
        this.words = words;
    }

    List<Figure> draw(Collection<Actor> actors, Map<NodeId, Refusal> refusals, Moment moment, Focus focus) {
        List<SlotRange> planned = focus.planned(moment).stream()
                .flatMap(move -> shown(move.slots()))
                .toList();
        Stream.concat(planned.stream(), shown(focus.slots()))
                .map(range -> bar.part(range, 2))
                .forEach(frames::add);
        frames.forEach(part -> frameSides.addAll(List.of(part.left(), part.right())));
        frameSides.sort(Comparator.naturalOrder());
        DeploymentSnapshot snapshot = moment.snapshot();
        RivalOwners rivals = RivalOwners.of(snapshot);
        SlotSet disputed = snapshot.slotsWith(Service.Contested.class::isInstance);
        SlotSet unowned = SlotSet.ALL;
        Set<NodeId> proven = snapshot.refusingMasters().keySet();
        SlotSet unknown = snapshot.slotsWith(Service.UNKNOWN::equals);
        Map<SlotSet, Phrase> refusing = new LinkedHashMap<>();
        for (Actor actor : actors) {
            if (actor.slots().isEmpty()) {
                continue;
            }
            unowned = unowned.minus(actor.slots());
            SlotSet own = actor.slots().minus(rivals.isOutdated(actor.id()) ? rivals.disputed() : disputed);
            Refusal refusal = refusals.get(actor.id());
            // a master that refuses the polls counts as down, although it answers
            boolean answers = snapshot.refusesLogin(actor.id()) || proven.contains(actor.id());
            // a lab knows of a halt before the next poll
            boolean isDoubted = actor.isDown()
                    && !snapshot.process(actor.id()).isHalted()
                    && own.minus(unknown).isEmpty();
            if (isDoubted && !answers) {
                shown(own).forEach(range -> hatch(range, words.phrase(Token.TEXT, "bar.silent", actor.name()), false));
            } else if (!isDoubted && actor.isDown() && (actor.role().isTrouble() || !answers)) {
                refusing.put(
                        own,
                        words.phrase(
                                Token.TEXT, actor.role().isTrouble() ? "bar.noMaster" : "bar.silent", actor.name()));
            } else if (refusal != null && refusal.hitsAllSlots()) {
                refusing.put(own, words.phrase(Token.TEXT, refusal.key()));
            } else {
                shown(own).forEach(range -> served(range, actor));
            }
        }
        refusing.putIfAbsent(Refusal.slotsWithUnreadableKeys(moment), words.phrase(Token.TEXT, "bar.unreadable"));
        refusing.put(unowned, words.phrase(Token.TEXT, "bar.noMaster"));
        refusing.put(disputed, words.phrase(Token.TEXT, "bar.split"));
        refusing.forEach((slots, reason) -> shown(slots).forEach(range -> hatch(range, reason, true)));
        focus.heat().ifPresent(this::heat);
        planned.forEach(range -> outline(range, 4));
        shown(focus.slots()).forEach(this::selection);
        if (focus.slot() >= 0 && focus.slots().isEmpty()) {
            shown(SlotSet.ofSlots(List.of(focus.slot()))).forEach(range -> outline(range, 0));
        }
        return isUpright ? figures.stream().flatMap(BarFigures::upright).toList() : figures;
    }

    /** An upright bar has no room for texts. The rows tell the same. */
    private static Stream<Figure> upright(Figure figure) {
        return switch (figure) {
            case Rect it -> Stream.of(new Rect(SlotBar.mirrored(it.box()), it.corner(), it.style()));
            case Hatch it -> Stream.of(new Hatch(SlotBar.mirrored(it.box()), it.ink()));
            default -> Stream.empty();
        };
    }

    static String text(SlotRange range) {
        return range.size() == 1 ? Integer.toString(range.first()) : range.first() + "–" + range.last();
    }

    private Stream<SlotRange> shown(SlotSet slots) {
        return slots.ranges().stream().filter(bar::shows);
    }

    /** The box of a range, with a gap to its neighbours if it is wide enough. */
    private Box piece(SlotRange range, double minWidth) {
        Box part = bar.part(range, minWidth);
        return part.width() > 4 * CORNER
                ? Box.around(part.middleX(), part.middleY(), part.width() - 2, part.height())
                : part;
    }

    private void served(SlotRange range, Actor owner) {
        Box box = piece(range, 0.5);
        figures.add(new Rect(box, box.width() > 4 * CORNER ? CORNER : 0, Style.filled(Ink.of(owner.colour()))));
        label(range, box, Token.ON_COLOUR).ifPresent(figures::add);
    }

    /** @param isProven whether clients are refused; otherwise only this program gets no answer, which is not red */
    private void hatch(SlotRange range, Phrase reason, boolean isProven) {
        Token ink = isProven ? Token.DANGER : Token.WARN;
        Box box = piece(range, MIN_TROUBLE_WIDTH);
        // unreadable slots lie inside a range that has a label, and half a number would be a wrong one
        figures.removeIf(figure -> figure instanceof Figure.Text text
                && text.box().left() < box.right()
                && box.left() < text.box().right());
        figures.add(new Rect(
                box,
                CORNER,
                Style.line(Ink.of(ink), 1).on(Ink.of(isProven ? Token.DANGER_SURFACE : Token.WARN_SURFACE))));
        figures.add(new Hatch(box, new Ink(ink, 0.35)));
        // the reason matters more than the numbers
        Optional<Figure.Text> why = words.fit(reason, Face.BOLD, inside(box), 1);
        why.ifPresent(figures::add);
        double taken = why.map(text -> text.box().width() + PADDING).orElse(0.0);
        label(range, new Box(box.left(), box.top(), box.width() - taken, box.height()), Token.TEXT)
                .ifPresent(figures::add);
    }

    private Optional<Figure.Text> label(SlotRange range, Box box, Token ink) {
        return box.width() < MIN_LABELLED ? Optional.empty() : fitBetweenFrames(Phrase.of(ink, text(range)), box);
    }

    /** Puts a label into the first part of a box where no frame crosses it. */
    private Optional<Figure.Text> fitBetweenFrames(Phrase label, Box box) {
        double left = box.left();
        for (double side : frameSides) {
            if (side > left && side < box.right()) {
                Optional<Figure.Text> text =
                        words.fit(label, Face.BOLD, inside(new Box(left, box.top(), side - left, box.height())), 0);
                if (text.filter(one -> !isInSmallerFrame(one, box)).isPresent()) {
                    return text;
                }
                left = side;
            }
        }
        return words.fit(label, Face.BOLD, inside(new Box(left, box.top(), box.right() - left, box.height())), 0)
                .filter(one -> !isInSmallerFrame(one, box));
    }

    private static Box inside(Box box) {
        return Box.around(box.middleX(), box.middleY(), box.width() - 2 * PADDING, box.height());
    }

    private void outline(SlotRange range, double dash) {
        Box part = bar.part(range, 2);
        Box box = Box.around(part.middleX(), part.middleY(), part.width(), part.height() + 6);
        figures.add(new Rect(box, CORNER, Style.line(Ink.of(Token.TEXT), 2).dashed(dash)));
    }

    /** Outlines a selected range, with a handle at each end. */
    private void selection(SlotRange range) {
        outline(range, 0);
        Box part = bar.part(range, 2);
        for (double x : new double[] {part.left(), part.right()}) {
            figures.add(new Rect(Box.around(x, part.middleY(), 6, 16), CORNER, Style.filled(Ink.of(Token.TEXT))));
        }
    }

    /** Small bars above the bar, each for the sum of its slots. */
    private void heat(SlotReadings readings) {
        int count =
                (int) Math.clamp(bar.box().width() / HEAT_STEP, 1, bar.shown().size());
        long[] sums = new long[count];
        for (int i = 0; i < bar.shown().size(); i++) {
            sums[i * count / bar.shown().size()] +=
                    Math.max(0, readings.value(bar.shown().first() + i));
        }
        long max = Arrays.stream(sums).max().orElse(0);
        double step = bar.box().width() / count;
        for (int i = 0; i < count; i++) {
            if (sums[i] > 0) {
                double height = Math.max(1, (HEAT_HEIGHT - 6) * sums[i] / max);
                Box box = new Box(bar.box().left() + i * step + 1, bar.box().top() - 4 - height, step - 2, height);
                figures.add(new Rect(box, 0, Style.filled(Ink.of(Token.FAINT))));
            }
        }
    }

    /** Whether a label would seem to name a frame that holds only a part of its slots. */
    private boolean isInSmallerFrame(Figure.Text label, Box piece) {
        return frames.stream()
                .anyMatch(frame -> frame.left() <= label.box().left()
                        && label.box().right() <= frame.right()
                        && frame.width() < piece.width());
    }
}
