package org.clusterarium.views.scene;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the lines that are in view. The most urgent ones always are, and the others scroll. Lines are known by their numbers. */
final class RowWindow {
    private final List<Integer> pinned;
    private final List<Integer> scrolling;
    private final int free;
    private final int start;

    /**
     * @param urgency of each line; 0 for one that may leave the view
     * @param capacity how many lines fit; at least 1
     * @param revealed a line that must be in view; -1 for none
     */
    RowWindow(List<Integer> urgency, int capacity, int first, int revealed) {
        pinned = IntStream.range(0, urgency.size())
                .boxed()
                .filter(line -> urgency.get(line) > 0)
                .sorted(Comparator.comparingInt(line -> -urgency.get(line)))
                .limit(capacity * 2 / 3)
                .toList();
        scrolling = IntStream.range(0, urgency.size())
                .boxed()
                .filter(line -> !pinned.contains(line))
                .toList();
        free = Math.min(capacity - pinned.size(), scrolling.size());
        int wanted = Math.min(
                hidden(), (int) scrolling.stream().filter(line -> line < first).count());
        int place = scrolling.indexOf(revealed);
        int nearest = place < 0 ? wanted : Math.clamp(wanted, place - free + 1, place);
        // an arrow key scrolls by one line, and a search puts its find into the middle
        start = Math.clamp(Math.abs(nearest - wanted) <= 1 ? nearest : place - free / 2, 0, hidden());
    }

    /** The lines in view, in ascending order. */
    List<Integer> shown() {
        return Stream.concat(pinned.stream(), scrolling.subList(start, start + free).stream())
                .sorted()
                .toList();
    }

    /** How many lines are out of view. */
    int hidden() {
        return scrolling.size() - free;
    }

    /** The line at which the scrolled part begins, after scrolling on by so many lines. */
    int firstAfter(int lines) {
        int place = Math.clamp((long) start + lines, 0, hidden());
        return place == 0 ? 0 : scrolling.get(place);
    }

    /** How many lines are scrolled out at the top. */
    int start() {
        return start;
    }
}
