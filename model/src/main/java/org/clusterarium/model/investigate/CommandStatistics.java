package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A node's statistics for one command since the node started.
 *
 * @param command with its sub-command, such as {@code config|get}
 * @param refused calls that were not carried out, such as those of keys on other nodes
 * @param micros time of all calls
 * @param percentiles microseconds by name, such as {@code p99}; empty before 7.0. Servers measure up to a second.
 */
public record CommandStatistics(
        NodeAddress node, String command, long calls, long refused, long micros, Map<String, Double> percentiles) {
    /** The query for call counts. Percentiles are in another section of INFO. */
    public static final NodeCommand QUESTION = NodeCommand.of("INFO", "commandstats");

    private static final String CALLS = "cmdstat_";
    private static final String PERCENTILES = "latency_percentiles_usec_";

    /** Reads the sections commandstats and latencystats of INFO; each may be missing. */
    public static List<CommandStatistics> parse(NodeAddress node, NodeReply... sections) {
        Map<String, Map<String, Double>> percentiles = new LinkedHashMap<>();
        Map<String, Map<String, Double>> calls = new LinkedHashMap<>();
        for (NodeReply section : sections) {
            for (String line : section.text().orElse("").split("\r?\n")) {
                int colon = line.lastIndexOf(':');
                if (colon > 0 && line.startsWith(CALLS)) {
                    calls.put(line.substring(CALLS.length(), colon), numbers(line.substring(colon + 1)));
                } else if (colon > 0 && line.startsWith(PERCENTILES)) {
                    percentiles.put(line.substring(PERCENTILES.length(), colon), numbers(line.substring(colon + 1)));
                }
            }
        }
        List<CommandStatistics> all = new ArrayList<>();
        calls.forEach((command, figures) -> all.add(new CommandStatistics(
                node,
                command,
                figures.getOrDefault("calls", 0.0).longValue(),
                figures.getOrDefault("rejected_calls", 0.0).longValue(),
                figures.getOrDefault("usec", 0.0).longValue(),
                percentiles.getOrDefault(command, Map.of()))));
        return all;
    }

    private static Map<String, Double> numbers(String text) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        for (String pair : text.split(",")) {
            int equals = pair.indexOf('=');
            if (equals > 0 && pair.substring(equals + 1).matches("[0-9]{1,18}(\\.[0-9]{1,9})?")) {
                numbers.put(pair.substring(0, equals), Double.valueOf(pair.substring(equals + 1)));
            }
        }
        return numbers;
    }

    /** The mean duration of a call, in microseconds. */
    double meanMicros() {
        return (double) micros / Math.max(1, calls);
    }
}
