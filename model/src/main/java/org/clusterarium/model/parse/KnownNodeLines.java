package org.clusterarium.model.parse;

import java.util.HashMap;
import java.util.Map;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;

/**
 * Reads CLUSTER NODES for a poller. Except for two times, all nodes say the same of each other in every poll. So each such line is read once, and all
 * answers share its slots: those of 200 nodes would take 20 MB in each poll. Any thread may call it.
 */
public final class KnownNodeLines {
    /** Enough for a thousand nodes in several states. */
    private static final int MOST_CHARACTERS = 1_000_000;

    private static final int WORDS_BEFORE_TIMES = 4;

    private final Map<String, ClusterNode> known = new HashMap<>();
    private int characters;

    /** As {@link ClusterNodesParser#parse(String)}. */
    public synchronized ClusterTopology parse(String reply) {
        return ClusterNodesParser.parse(reply, this::line);
    }

    private ClusterNode line(String what, int number, String line) {
        int ping = 0;
        for (int word = 0; word < WORDS_BEFORE_TIMES; word++) {
            ping = nextWord(line, ping);
        }
        int pong = nextWord(line, ping);
        int rest = nextWord(line, pong);
        if (rest == line.length() || line.contains("  ")) {
            return ClusterNodesParser.parseLine(what, number, line);
        }
        String key = line.substring(0, ping).concat(line.substring(rest));
        ClusterNode node = known.get(key);
        if (node == null) {
            return remember(key, ClusterNodesParser.parseLine(what, number, line));
        }
        FieldReader field = new FieldReader(what, number);
        return node.withTimes(
                field.number("ping sent", line.substring(ping, pong - 1)),
                field.number("pong received", line.substring(pong, rest - 1)));
    }

    /** The length of the line if there is none. */
    private static int nextWord(String line, int from) {
        int blank = line.indexOf(' ', from);
        return blank < 0 ? line.length() : blank + 1;
    }

    private ClusterNode remember(String key, ClusterNode node) {
        characters += key.length();
        if (characters > MOST_CHARACTERS) {
            known.clear();
            characters = key.length();
        }
        known.put(key, node);
        return node;
    }
}
