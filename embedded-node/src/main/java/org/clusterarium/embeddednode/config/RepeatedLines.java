package org.clusterarium.embeddednode.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The lines that a configuration file may have many of: {@code user …} and {@code sentinel <option> …}. CONFIG REWRITE puts new ones in place of old ones of their
 * kind.
 */
final class RepeatedLines {
    static final String SENTINEL = "sentinel";

    private final Map<String, Deque<String>> left = new LinkedHashMap<>();

    RepeatedLines(List<String> lines) {
        for (String line : lines) {
            left.computeIfAbsent(String.valueOf(kind(line)), kind -> new ArrayDeque<>())
                    .add(line);
        }
    }

    /** Returns {@code user} or {@code sentinel <option>} for a line that can be repeated, else null. */
    static @Nullable String kind(String line) {
        String[] words = line.trim().toLowerCase(Locale.ROOT).split("[ \t]+", 3);
        if (words[0].equals(ConfigRewriter.USER)) {
            return words[0];
        }
        return words[0].equals(SENTINEL) && words.length > 1 ? words[0] + " " + words[1] : null;
    }

    /** The next line of a kind, null when there are no more. */
    @Nullable
    String take(String kind) {
        Deque<String> lines = left.get(kind);
        return lines == null ? null : lines.poll();
    }

    /** The lines not yet taken, which are appended to the file. */
    List<String> rest() {
        List<String> rest = new ArrayList<>();
        left.values().forEach(rest::addAll);
        return rest;
    }
}
