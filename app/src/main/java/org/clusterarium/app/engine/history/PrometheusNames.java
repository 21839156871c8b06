package org.clusterarium.app.engine.history;

import org.clusterarium.model.history.Metric;

/** The Prometheus names of the metrics. They match those of {@code redis_exporter}, so that dashboards and this program work with both sources. */
public final class PrometheusNames {
    /** The info metric: its value is always 1, and its labels identify the server of a target. */
    public static final String INSTANCE = "redis_instance_info";

    private PrometheusNames() {}

    /** Returns the Prometheus name of a metric. Counters have the values of INFO, which count from the start of the server. */
    public static String of(Metric metric) {
        return "redis_"
                + switch (metric) {
                    case MEMORY -> "memory_used_bytes";
                    case MEMORY_LIMIT -> "memory_max_bytes";
                    case RESIDENT_MEMORY -> "memory_used_rss_bytes";
                    case COMMANDS -> "commands_processed_total";
                    case CLIENTS -> "connected_clients";
                    case BLOCKED_CLIENTS -> "blocked_clients";
                    case KEYS -> "db_keys";
                    case EXPIRED_KEYS -> "expired_keys_total";
                    case EVICTED_KEYS -> "evicted_keys_total";
                    case HITS -> "keyspace_hits_total";
                    case MISSES -> "keyspace_misses_total";
                    case RECEIVED -> "net_input_bytes_total";
                    case SENT -> "net_output_bytes_total";
                    // the exporter has two counters instead, for user and system time
                    case PROCESSOR -> "cpu_seconds_total";
                    case UNSAVED_CHANGES -> "rdb_changes_since_last_save";
                    case REPLICAS -> "connected_slaves";
                    case REPLICATED -> "master_repl_offset";
                    case MASTER_SILENCE -> "master_last_io_seconds_ago";
                    case ERRORS -> "total_error_replies";
                    case REJECTED_CONNECTIONS -> "rejected_connections_total";
                };
    }
}
