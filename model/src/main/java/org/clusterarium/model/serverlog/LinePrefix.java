package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces what a log collector has put before a line to the names of its host or container. Not thread-safe. */
final class LinePrefix {
    private static final int MAX_CACHED = 10_000;
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final Pattern PROGRAM = Pattern.compile("\\S+\\[\\d+]:");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\[\\]|\"]+");
    private static final Pattern IPV4 = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+");

    /** Words that differ between the lines of one server: times, dates, numbers, levels, streams, and the dots of a memory test that was cut short. */
    private static final Pattern NO_NAME = Pattern.compile(
            "(?i).*\\d:\\d\\d:\\d\\d.*|[-+<>\\d/.,:]*|[FP]|[.O]+|[AP]M|UTC|GMT|stdout|stderr|(?:msg|message|log)[=:]|level=\\w+"
                    + "|(?:trace|debug|info|notice|warn|warning|error):?"
                    + "|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun),?");

    private final Map<String, String> names = new HashMap<>();

    /** The names in a prefix, separated by spaces; empty if it has none. */
    String names(String prefix) {
        if (names.size() > MAX_CACHED) {
            names.clear();
        }
        return names.computeIfAbsent(prefix, LinePrefix::findNames);
    }

    private static String findNames(String prefix) {
        String plain = PROGRAM.matcher(COLOUR.matcher(prefix).replaceAll("")).replaceAll(" ");
        return SEPARATORS
                .splitAsStream(plain)
                .filter(word ->
                        !NO_NAME.matcher(word).matches() || IPV4.matcher(word).matches())
                .collect(Collectors.joining(" "));
    }
}
