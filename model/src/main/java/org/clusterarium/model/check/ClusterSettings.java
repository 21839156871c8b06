package org.clusterarium.model.check;

import java.util.List;
import java.util.Map;

/**
 * The settings of a cluster node that CLUSTER NODES does not show, but that decide about its elections and its next start.
 *
 * @param replicaPriority {@code cluster-replica-priority} of Valkey 9.2. Of replicas with the same data, the one with the lowest takes over
 * @param waitsForData whether it starts no election before its first sync. Unlike {@code yes}, {@link #IF_EMPTY} sets no flag
 * @param hasTlsBus whether it is known to have {@code tls-cluster yes}
 * @param mayMigrate whether it is known to have {@code cluster-allow-replica-migration yes}
 */
public record ClusterSettings(long replicaPriority, boolean waitsForData, boolean hasTlsBus, boolean mayMigrate) {
    public static final ClusterSettings UNKNOWN = new ClusterSettings(0, false, false, false);

    public static final String NO_FAILOVER = "cluster-replica-no-failover";

    public static final String REPLICA_MIGRATION = "cluster-allow-replica-migration";

    /** A value of {@link #NO_FAILOVER} since Valkey 9.2. */
    public static final String IF_EMPTY = "if-empty";

    private static final String PRIORITY = "cluster-replica-priority";
    private static final String TLS_BUS = "tls-cluster";

    /** What to ask for with CONFIG GET. */
    public static final List<String> PARAMETERS = List.of(PRIORITY, NO_FAILOVER, TLS_BUS, REPLICA_MIGRATION);

    public static ClusterSettings of(Map<String, String> settings) {
        return new ClusterSettings(
                WriteCheck.number(settings, PRIORITY),
                IF_EMPTY.equals(settings.get(NO_FAILOVER)),
                "yes".equals(settings.get(TLS_BUS)),
                "yes".equals(settings.get(REPLICA_MIGRATION)));
    }
}
