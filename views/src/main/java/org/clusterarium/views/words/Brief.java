package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Lists that a server can make as long as it likes: each line becomes a label, and thousands of labels stop the window. */
public final class Brief {
    /** Lines that are shown. */
    public static final int MAX = 50;

    private Brief() {}

    /**
     * The first lines, and one that stands for all others.
     *
     * @param others that line, for their number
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
