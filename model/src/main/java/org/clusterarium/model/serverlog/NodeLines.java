package org.clusterarium.model.serverlog;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the lines of CLUSTER NODES in a file, whatever stands around them: quotes, the marks of a chat, or the prefix of a collector. Not thread-safe. */
final class NodeLines {
    private static final Pattern NODE = Pattern.compile(
            "([0-9a-f]{40}) \\S+ \\S+ (?:[0-9a-f]{40}|-) \\d+ \\d+ \\d+ (?:dis)?connected(?: (?:\\d+(?:-\\d+)?|\\[\\d+-[<>]-[0-9a-f]{40}]))*+");

    private static final Pattern BEGINNING = Pattern.compile("[0-9a-f]{40} \\S*:\\d+@\\d");
    private static final Pattern ONLY_SLOTS = Pattern.compile("[\\h>]*[\\d-][-\\d\\h]*");
    private static final Pattern BLANKS = Pattern.compile("\\h+");
    private static final int MAX_NODES = 10_000;

    private final Map<String, String> byId = new LinkedHashMap<>();
    private boolean isAfterNode;
    private Optional<LogQuote> firstBroken = Optional.empty();

    void read(String line, String file, long number) {
        // the line was wrapped among its slots, perhaps inside a number
        if (isAfterNode
                && firstBroken.isEmpty()
                && ONLY_SLOTS.matcher(line).matches()
                && line.chars().anyMatch(Character::isDigit)) {
            firstBroken = Optional.of(new LogQuote(file, number, line));
        }
        isAfterNode = false;
        if (byId.size() >= MAX_NODES || !line.contains("connected") && line.indexOf('@') < 0) {
            return;
        }
        String words = BLANKS.matcher(line).replaceAll(" ");
        boolean isWhole = false;
        // a client that quotes the reply puts all nodes into one line
        for (Matcher node = NODE.matcher(words); node.find(); ) {
            byId.putIfAbsent(node.group(1), node.group());
            isWhole = true;
        }
        isAfterNode = isWhole;
        if (!isWhole && firstBroken.isEmpty() && BEGINNING.matcher(words).find()) {
            firstBroken = Optional.of(new LogQuote(file, number, line));
        }
    }

    /** Whether no line has even begun like that of a node. */
    boolean isEmpty() {
        return byId.isEmpty() && firstBroken.isEmpty();
    }

    /** The first line that begins like that of a node, but lacks fields. */
    Optional<LogQuote> firstBroken() {
        return firstBroken;
    }

    /** The whole lines, as a server sends them. */
    String reply() {
        return String.join("\n", byId.values());
    }
}
