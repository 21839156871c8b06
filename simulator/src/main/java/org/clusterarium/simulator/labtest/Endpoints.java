package org.clusterarium.simulator.labtest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Where an application finds the servers of a test.
 *
 * @param nodes of the cluster, or the Sentinels
 * @param masterName by which the Sentinels know the master; empty in a cluster
 */
public record Endpoints(List<NodeAddress> nodes, String masterName) {
    /** All nodes as {@code host:port}, with commas between them. */
    public String nodeList() {
        return nodes.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(","));
    }

    /** The properties of Spring Boot 3 and newer. */
    public Map<String, String> springProperties() {
        return masterName.isEmpty()
                ? Map.of("spring.data.redis.cluster.nodes", nodeList())
                : Map.of(
                        "spring.data.redis.sentinel.nodes",
                        nodeList(),
                        "spring.data.redis.sentinel.master",
                        masterName);
    }

    /** {@code REDIS_NODES}, {@code REDIS_HOST} and so on, and the properties of Spring as variables. */
    public Map<String, String> environment() {
        Map<String, String> variables = new LinkedHashMap<>();
        values().forEach((name, value) -> variables.put("REDIS_" + name.toUpperCase(Locale.ROOT), value));
        springProperties()
                .forEach((name, value) -> variables.put(name.replace('.', '_').toUpperCase(Locale.ROOT), value));
        return variables;
    }

    /** Replaces <code>{nodes}</code>, <code>{host}</code>, <code>{port}</code>, <code>{url}</code> and <code>{master}</code>. */
    public String fill(String template) {
        String text = template;
        for (Map.Entry<String, String> value : values().entrySet()) {
            text = text.replace("{" + value.getKey() + "}", value.getValue());
        }
        return text;
    }

    private Map<String, String> values() {
        NodeAddress first = nodes.getFirst();
        Map<String, String> values = new LinkedHashMap<>();
        values.put("nodes", nodeList());
        values.put("host", first.host());
        values.put("port", String.valueOf(first.port()));
        values.put("url", "redis://" + first.hostAndPort());
        if (!masterName.isEmpty()) {
            values.put("master", masterName);
        }
        return values;
    }
}
