package org.clusterarium.model.observe;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Measures the commands of clients while this program moves keys. A move causes commands that the program cannot count, so every kind of command that a move uses is
 * left out, also if a client has sent it. Thread-safe.
 */
final class RatesDuringMoves {
    private static final String PREFIX = "cmdstat_";
    private static final Set<String> OF_MOVES = Set.of(
            "acl",
            "asking",
            "auth",
            "client",
            "cluster",
            "command",
            "config",
            "dbsize",
            "del",
            "dump",
            "exists",
            "hello",
            "info",
            "memory",
            "migrate",
            "ping",
            "pttl",
            "replconf",
            "restore",
            "restore-asking",
            "scan",
            "select",
            "type");

    private record Count(long timeMicros, long calls) {}

    private final Map<NodeAddress, Count> counts = new ConcurrentHashMap<>();

    /** Returns the commands per second since the last call for this node. It is {@link Double#NaN} unless both replies have the section commandstats. */
    double next(NodeAddress node, InfoReply info, long nowMicros) {
        if (info.text(PREFIX + "info").isEmpty()) {
            counts.remove(node);
            return Double.NaN;
        }
        long calls = info.fields().keySet().stream()
                .filter(field -> field.startsWith(PREFIX) && !OF_MOVES.contains(commandOf(field)))
                .mapToLong(field -> info.part(field, "calls").orElse(0))
                .sum();
        Count before = counts.put(node, new Count(nowMicros, calls));
        return before == null || calls < before.calls()
                ? Double.NaN
                : (calls - before.calls()) * 1e6 / (nowMicros - before.timeMicros());
    }

    private static String commandOf(String field) {
        int subcommand = field.indexOf('|');
        return field.substring(PREFIX.length(), subcommand < 0 ? field.length() : subcommand);
    }
}
