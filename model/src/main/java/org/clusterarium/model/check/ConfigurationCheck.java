package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Finds parameters that should be equal on all nodes but differ, and parameter values that are a risk. */
public final class ConfigurationCheck {
    /** The parameter for the number of databases in cluster mode. Servers without it have one database. */
    public static final String DATABASES = "cluster-databases";

    /** The parameter for the number of databases outside a cluster. Cluster nodes have it too, but ignore it. */
    private static final String OUTSIDE_CLUSTERS = "databases";

    /** What to ask for with CONFIG GET; nothing here is a secret. */
    public static final List<String> PARAMETERS = List.of(
            "appendonly",
            "cluster-allow-reads-when-down",
            DATABASES,
            "cluster-migration-barrier",
            "cluster-node-timeout",
            "cluster-replica-validity-factor",
            "cluster-require-full-coverage",
            OUTSIDE_CLUSTERS,
            "io-threads",
            "maxmemory",
            "maxmemory-policy");

    /** If a replica has other values of these parameters, it may not take over, or not hold its master's data when it does. */
    static final Set<String> FOR_FAILOVERS = Set.of(
            DATABASES,
            "cluster-node-timeout",
            "cluster-replica-validity-factor",
            "cluster-require-full-coverage",
            "maxmemory",
            "maxmemory-policy");

    /** A pseudo-parameter for the server version, which should also be equal on all nodes. */
    private static final String VERSION = "version";

    /** Parameters that change only with a restart. */
    private static final Set<String> AT_START = Set.of(DATABASES, OUTSIDE_CLUSTERS, "io-threads", VERSION);

    /** Which replica Sentinels promote first; nodes may differ in it, and in {@link #SAVE}. */
    public static final String PRIORITY = "replica-priority";

    /** The settings key of the ACL users that can log in and run a command, with spaces between their names. Absent if the node did not report them. */
    public static final String USERS = "acl-users";

    static final String SAVE = "save";

    static final String TLS_PORT = "tls-port";

    /** Whether clients of a cluster are sent to addresses or to host names. */
    static final String ENDPOINT = "cluster-preferred-endpoint-type";

    /** The parameter that limits the output buffered for a client or replica before the server disconnects it. */
    public static final String OUTPUT_LIMIT = "client-output-buffer-limit";

    private static final String ANNOUNCED_HOST = "replica-announce-ip";
    private static final String ANNOUNCED_PORT = "replica-announce-port";

    /** Test clusters work with this node timeout. The preview of a change warns earlier. */
    private static final long MIN_NODE_TIMEOUT_MILLIS = 500;

    private ConfigurationCheck() {}

    /** All parameters that a detailed poll requests with CONFIG GET. */
    public static List<String> polledParameters() {
        return Stream.concat(
                        PARAMETERS.stream(),
                        Stream.of(
                                SAVE,
                                PRIORITY,
                                ANNOUNCED_HOST,
                                ANNOUNCED_PORT,
                                ENDPOINT,
                                TLS_PORT,
                                OUTPUT_LIMIT,
                                "stop-writes-on-bgsave-error",
                                "min-replicas-to-write",
                                "min-replicas-max-lag"))
                .toList();
    }

    /** Whether these settings disable both RDB and AOF; false if they are unknown. */
    static boolean hasNoPersistence(Map<String, String> settings) {
        return "".equals(settings.get(SAVE)) && "no".equals(settings.get("appendonly"));
    }

    /** Whether a server with these settings tells others that it is at this address. */
    static boolean announces(Map<String, String> settings, NodeAddress address) {
        String port = settings.getOrDefault(ANNOUNCED_PORT, "0");
        return address.host().equals(settings.get(ANNOUNCED_HOST))
                && (port.equals("0") || port.equals(Integer.toString(address.port())));
    }

    /** Whether changing the parameter needs a restart instead of CONFIG SET. */
    public static boolean needsRestart(String parameter) {
        return AT_START.contains(parameter);
    }

    /** Nodes that run different versions; empty if all run the same. */
    static Optional<Finding> checkVersions(Map<NodeId, ServerState> facts) {
        Map<String, List<NodeId>> byVersion = new TreeMap<>();
        facts.forEach((node, known) -> {
            if (!known.version().isEmpty()) {
                byVersion
                        .computeIfAbsent(ReportedVersion.displayText(known.version()), first -> new ArrayList<>())
                        .add(node);
            }
        });
        return byVersion.size() > 1
                ? Optional.of(new ConfigurationFinding.ConfigurationDiffers(VERSION, byVersion))
                : Optional.empty();
    }

    static List<Finding> check(Map<NodeId, Map<String, String>> configuration, boolean isCluster) {
        List<Finding> findings = new ArrayList<>();
        for (String parameter : PARAMETERS) {
            Map<String, List<NodeId>> byValue = new TreeMap<>();
            configuration.forEach((node, values) -> {
                // servers without cluster-databases have one database
                String value = isCluster && parameter.equals(DATABASES) && !values.isEmpty()
                        ? values.getOrDefault(parameter, "1")
                        : values.get(parameter);
                if (value != null) {
                    byValue.computeIfAbsent(value, key -> new ArrayList<>()).add(node);
                }
            });
            boolean counts = !(isCluster && parameter.equals(OUTSIDE_CLUSTERS));
            if (counts && byValue.size() > 1) {
                findings.add(new ConfigurationFinding.ConfigurationDiffers(parameter, byValue));
            }
        }
        if (isCluster) {
            checkNodeTimeouts(configuration).ifPresent(findings::add);
        }
        return findings;
    }

    private static Optional<Finding> checkNodeTimeouts(Map<NodeId, Map<String, String>> configuration) {
        Map<NodeId, Long> tooShort = new TreeMap<>();
        configuration.forEach((node, values) -> {
            long millis = WriteCheck.number(values, "cluster-node-timeout");
            if (millis > 0 && millis < MIN_NODE_TIMEOUT_MILLIS) {
                tooShort.put(node, millis);
            }
        });
        return tooShort.values().stream()
                .min(Long::compare)
                .map(millis -> new ConfigurationFinding.NodeTimeoutShort(List.copyOf(tooShort.keySet()), millis));
    }
}
