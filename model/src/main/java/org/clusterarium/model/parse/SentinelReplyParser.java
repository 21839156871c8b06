package org.clusterarium.model.parse;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaReport;

/**
 * Reads SENTINEL MASTERS, REPLICAS and SENTINELS ({@code sentinel.c}, addReplySentinelRedisInstance). Fields that a version does not have, or that are not there
 * yet, read as 0 or nothing.
 */
public final class SentinelReplyParser {
    private static final FieldReader FIELD = new FieldReader("SENTINEL", 0);
    private static final String UNKNOWN = "?";

    private SentinelReplyParser() {}

    /**
     * Parses SENTINEL MASTERS into the fields of each master, by name.
     *
     * @throws MalformedReplyException naming the reason
     */
    public static Map<String, Map<String, String>> masters(NodeReply reply) {
        Map<String, Map<String, String>> masters = new LinkedHashMap<>();
        for (Map<String, String> fields : instances(reply)) {
            masters.put(fields.getOrDefault("name", ""), fields);
        }
        return masters;
    }

    /**
     * Builds a master's report from its fields and the replies to SENTINEL REPLICAS and SENTINEL SENTINELS.
     *
     * @param fields of {@link #masters}
     * @throws MalformedReplyException naming the reason
     */
    public static MasterReport master(Map<String, String> fields, NodeReply replicas, NodeReply sentinels) {
        return new MasterReport(
                fields.getOrDefault("name", ""),
                instance(fields),
                new MonitorSettings(
                        (int) number(fields, "quorum"),
                        number(fields, "down-after-milliseconds"),
                        number(fields, "failover-timeout"),
                        (int) number(fields, "parallel-syncs")),
                number(fields, "config-epoch"),
                fields.getOrDefault("failover-state", ""),
                infoAge(fields),
                fields.getOrDefault("role-reported", "").equals("slave"),
                replicas(replicas),
                instances(sentinels).stream().map(SentinelReplyParser::instance).toList());
    }

    /**
     * Parses SENTINEL REPLICAS.
     *
     * @throws MalformedReplyException naming the reason
     */
    public static List<ReplicaReport> replicas(NodeReply reply) {
        return instances(reply).stream().map(SentinelReplyParser::replica).toList();
    }

    /** Parses SENTINEL GET-MASTER-ADDR-BY-NAME; empty if the name is unknown. */
    public static Optional<NodeAddress> address(NodeReply reply) {
        List<String> pair =
                reply.items().stream().flatMap(item -> item.text().stream()).toList();
        return pair.size() == 2
                ? Optional.of(new NodeAddress(pair.get(0), FIELD.port("port", pair.get(1)), 0))
                : Optional.empty();
    }

    private static List<Map<String, String>> instances(NodeReply reply) {
        return FIELD.items("reply", reply).stream()
                .map(item -> {
                    Map<String, String> fields = new LinkedHashMap<>();
                    FIELD.fields("instance", item)
                            .forEach((name, value) ->
                                    fields.put(name, value.name().orElse("")));
                    return fields;
                })
                .toList();
    }

    private static ReplicaReport replica(Map<String, String> fields) {
        String master = fields.getOrDefault("master-host", UNKNOWN);
        return new ReplicaReport(
                instance(fields),
                master.equals(UNKNOWN) || master.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new NodeAddress(master, port(fields, "master-port"), 0)),
                number(fields, "master-link-down-time"),
                (int) number(fields, "slave-priority"),
                number(fields, "slave-repl-offset"),
                infoAge(fields),
                fields.getOrDefault("role-reported", "").equals("master"));
    }

    /**
     * Returns the age of the last INFO reply. Before the first one, {@code role-reported-time} gives the waiting time. {@code info-refresh} is then 0, or in Redis 6.0
     * the time since 1970.
     */
    private static long infoAge(Map<String, String> fields) {
        long age = number(fields, "info-refresh");
        boolean hasNoInfo =
                age == 0 && fields.getOrDefault("runid", "").isEmpty() || age > TimeUnit.DAYS.toMillis(10 * 365);
        return hasNoInfo ? number(fields, "role-reported-time") : age;
    }

    private static InstanceReport instance(Map<String, String> fields) {
        return new InstanceReport(
                new NodeAddress(fields.getOrDefault("ip", ""), port(fields, "port"), 0),
                fields.getOrDefault("runid", ""),
                Set.copyOf(Arrays.asList(fields.getOrDefault("flags", "").split(","))),
                number(fields, "last-ok-ping-reply"),
                number(fields, "last-ping-reply"),
                number(fields, "last-ping-sent"));
    }

    private static int port(Map<String, String> fields, String name) {
        return FIELD.port(name, fields.getOrDefault(name, "0"));
    }

    private static long number(Map<String, String> fields, String name) {
        return FIELD.number(name, fields.getOrDefault(name, "0"));
    }
}
