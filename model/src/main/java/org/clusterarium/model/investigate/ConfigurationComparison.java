package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Compares the configuration of all nodes, option by option.
 *
 * @param options unexpected differences first, then per-server options, then the rest
 */
public record ConfigurationComparison(List<Option> options) {
    /** The query for all options. The gateway masks passwords in the reply. */
    public static final NodeCommand QUESTION = NodeCommand.of("CONFIG", "GET", "*");

    public static final List<Column> COLUMNS = List.of(
            new Column("option", Unit.TEXT),
            new Column("value", Unit.TEXT),
            new Column("nodes", Unit.TEXT),
            new Column("state", Unit.TEXT),
            new Column("meaning", Unit.TEXT));

    /** Options that identify or locate a server, and are therefore expected to differ. */
    private static final Set<String> PER_SERVER_OPTIONS = Set.of(
            "aclfile",
            "appenddirname",
            "appendfilename",
            "availability-zone",
            "bind",
            "bind-source-addr",
            "cluster-config-file",
            "cluster-port",
            "cluster-replica-priority",
            "dbfilename",
            "dir",
            "logfile",
            "pidfile",
            "port",
            "replica-announce-ip",
            "tls-cert-file",
            "tls-key-file",
            "tls-client-cert-file",
            "tls-client-key-file",
            "replica-announce-port",
            "replicaof",
            "syslog-ident",
            "tls-port",
            "unixsocket");

    private static final String ANNOUNCE_PREFIX = "cluster-announce-";
    private static final String OLD_NAME = "slave";

    /** How the values of an option compare. */
    public enum State {
        DIFFERS,
        /** Differs as expected, because the option is specific to each server. */
        OWN,
        SAME,
        /** A password, which the gateway hides. */
        HIDDEN
    }

    /**
     * A configuration option with its values on all nodes.
     *
     * @param nodes by value, the most common value first. Servers that do not have the option are not in it.
     */
    public record Option(String name, Map<String, List<NodeAddress>> nodes) {
        public State state() {
            if (SecretParameters.isSecret(name) && !nodes.containsKey("")) {
                return State.HIDDEN;
            }
            if (nodes.size() == 1) {
                return State.SAME;
            }
            boolean isPerServer =
                    PER_SERVER_OPTIONS.contains(name.replace(OLD_NAME, "replica")) || name.startsWith(ANNOUNCE_PREFIX);
            return isPerServer ? State.OWN : State.DIFFERS;
        }
    }

    /** @param reported the configuration that each node reported */
    public static ConfigurationComparison of(Map<NodeAddress, Map<String, String>> reported) {
        Map<String, Map<String, List<NodeAddress>>> nodes = new TreeMap<>();
        reported.forEach((node, values) -> values.forEach((name, value) -> {
            String current = name.replace(OLD_NAME, "replica");
            // skip the "slave" name of an option if the server also lists it under its "replica" name
            if (current.equals(name) || !values.containsKey(current)) {
                nodes.computeIfAbsent(name, first -> new LinkedHashMap<>())
                        .computeIfAbsent(value, first -> new ArrayList<>())
                        .add(node);
            }
        }));
        return new ConfigurationComparison(nodes.entrySet().stream()
                .map(option -> new Option(option.getKey(), commonFirst(option.getValue())))
                .sorted(Comparator.comparing(Option::state))
                .toList());
    }

    private static Map<String, List<NodeAddress>> commonFirst(Map<String, List<NodeAddress>> nodes) {
        Map<String, List<NodeAddress>> sorted = new LinkedHashMap<>();
        nodes.entrySet().stream()
                .sorted(Comparator.comparingInt(value -> -value.getValue().size()))
                .forEach(value -> sorted.put(value.getKey(), value.getValue()));
        return sorted;
    }

    /** Reads CONFIG GET. */
    public static Map<String, String> parse(NodeReply reply) {
        Map<String, String> values = new TreeMap<>();
        List<NodeReply> items = reply.items();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            values.put(items.get(i).name().orElse(""), items.get(i + 1).name().orElse(""));
        }
        return values;
    }

    public List<Option> differences() {
        return options.stream()
                .filter(option -> option.state() == State.DIFFERS)
                .toList();
    }

    /**
     * A row for each value.
     *
     * @param meaning of an option, by its name
     */
    public Table table(UnaryOperator<String> meaning) {
        List<List<Object>> rows = new ArrayList<>();
        for (Option option : options) {
            option.nodes()
                    .forEach((value, nodes) -> rows.add(List.of(
                            option.name(),
                            value,
                            nodes.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(" ")),
                            option.state().name(),
                            meaning.apply(option.name()))));
        }
        return new Table(COLUMNS, rows);
    }
}
