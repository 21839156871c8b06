package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Truncates lists whose length a server controls. Each line becomes a label, and thousands of labels would freeze the window. */
public final class TruncatedList {
    /** The maximum number of lines that are shown. */
    public static final int MAX = 50;

    private TruncatedList() {}

    /**
     * The first {@link #MAX} lines, plus one line that stands for the rest.
     *
     * @param others builds that line from the number of omitted lines
     */
    public static List<String> of(List<String> lines, IntFunction<String> others) {
        if (lines.size() <= MAX) {
            return lines;
        }
        List<String> brief = new ArrayList<>(lines.subList(0, MAX));
        brief.add(others.apply(lines.size() - MAX));
        return brief;
    }
}
