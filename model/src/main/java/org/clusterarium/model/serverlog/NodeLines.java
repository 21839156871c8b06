package org.clusterarium.model.serverlog;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader;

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
                && firstBroken.filter(first -> first.line() < number - 1).isEmpty()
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
        boolean isDamaged = false;
        // a client that quotes the reply puts all nodes into one line
        for (Matcher node = NODE.matcher(words); node.find(); ) {
            if (isValid(node.group())) {
                byId.putIfAbsent(node.group(1), node.group());
                isWhole = true;
            } else {
                isDamaged = true;
            }
        }
        isAfterNode = isWhole || isDamaged;
        if (firstBroken.isEmpty()
                && (isDamaged || (!isWhole && BEGINNING.matcher(words).find()))) {
            firstBroken = Optional.of(new LogQuote(file, number, line));
        }
    }

    /** One damaged line must not cost the whole story. */
    private static boolean isValid(String node) {
        try {
            return !ClusterNodesParser.parse(node).nodes().isEmpty();
        } catch (FieldReader.MalformedReplyException damaged) {
            return false;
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
