package org.clusterarium.model.history;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.clusterarium.model.parse.InfoReply;

/** A server metric that the history keeps, read from INFO. New ones go to the end, because files store the position. */
public enum Metric {
    MEMORY(Unit.BYTES, false, "used_memory"),
    /** The maxmemory setting; 0 if there is no limit. */
    MEMORY_LIMIT(Unit.BYTES, false, "maxmemory"),
    RESIDENT_MEMORY(Unit.BYTES, false, "used_memory_rss"),
    COMMANDS(Unit.PER_SECOND, true, "total_commands_processed"),
    /** Connected clients, without replicas. */
    CLIENTS(Unit.COUNT, false, "connected_clients"),
    BLOCKED_CLIENTS(Unit.COUNT, false, "blocked_clients"),
    /** Keys in all databases. */
    KEYS(Unit.COUNT, false),
    EXPIRED_KEYS(Unit.PER_SECOND, true, "expired_keys"),
    EVICTED_KEYS(Unit.PER_SECOND, true, "evicted_keys"),
    HITS(Unit.PER_SECOND, true, "keyspace_hits"),
    MISSES(Unit.PER_SECOND, true, "keyspace_misses"),
    RECEIVED(Unit.BYTES_PER_SECOND, true, "total_net_input_bytes"),
    SENT(Unit.BYTES_PER_SECOND, true, "total_net_output_bytes"),
    /** CPU time of the server's threads. */
    PROCESSOR(Unit.MICROS_PER_SECOND, true, "used_cpu_user", "used_cpu_sys"),
    /** Changes since the last snapshot on disk. */
    UNSAVED_CHANGES(Unit.COUNT, false, "rdb_changes_since_last_save"),
    REPLICAS(Unit.COUNT, false, "connected_slaves"),
    /** Throughput of the replication stream. */
    REPLICATED(Unit.BYTES_PER_SECOND, true, "master_repl_offset"),
    /** Seconds since a replica last received data from its master; -1 if it never has. */
    MASTER_SILENCE(Unit.SECONDS, false, "master_last_io_seconds_ago"),
    /** Error replies; servers count them since redis 6.2. */
    ERRORS(Unit.PER_SECOND, true, "total_error_replies"),
    REJECTED_CONNECTIONS(Unit.PER_SECOND, true, "rejected_connections");

    private static final double MICROS_PER_SECOND = 1_000_000;

    private final Unit unit;
    private final boolean isCounter;
    private final List<String> fields;

    /** The unit of a metric. All values are whole numbers. */
    public enum Unit {
        COUNT,
        BYTES,
        SECONDS,
        PER_SECOND,
        BYTES_PER_SECOND,
        /** CPU microseconds per second; a million is one full core. */
        MICROS_PER_SECOND
    }

    Metric(Unit unit, boolean isCounter, String... fields) {
        this.unit = unit;
        this.isCounter = isCounter;
        this.fields = List.of(fields);
    }

    public Unit unit() {
        return unit;
    }

    /** Whether servers report a total since their start. The history stores its growth per second. */
    public boolean isCounter() {
        return isCounter;
    }

    /** Extracts raw readings from an INFO reply. Counters are totals since the server started; times are in seconds. Unreported metrics are missing. */
    public static Map<Metric, Double> read(InfoReply info) {
        Map<Metric, Double> readings = new EnumMap<>(Metric.class);
        for (Metric metric : values()) {
            metric.reading(info).ifPresent(reading -> readings.put(metric, reading));
        }
        return readings;
    }

    private OptionalDouble reading(InfoReply info) {
        if (this == KEYS) {
            return OptionalDouble.of(info.keys());
        }
        double sum = 0;
        for (String field : fields) {
            OptionalDouble value = info.decimal(field);
            if (value.isEmpty()) {
                return value;
            }
            sum += value.getAsDouble();
        }
        return OptionalDouble.of(sum);
    }

    /**
     * Computes the values to store from two readings of a server: counters become rates per second.
     *
     * @param before the earlier reading, or empty; then counters are missing, as they are after a restart of the server
     * @param micros between the two readings
     */
    public static Map<Metric, Long> figures(Map<Metric, Double> before, Map<Metric, Double> now, long micros) {
        Map<Metric, Long> figures = new EnumMap<>(Metric.class);
        now.forEach((metric, reading) -> {
            if (!metric.isCounter) {
                figures.put(metric, Math.round(reading));
                return;
            }
            Double earlier = before.get(metric);
            if (earlier != null && micros > 0 && reading >= earlier) {
                double perSecond = (reading - earlier) * MICROS_PER_SECOND / micros;
                figures.put(
                        metric,
                        Math.round(metric.unit == Unit.MICROS_PER_SECOND ? perSecond * MICROS_PER_SECOND : perSecond));
            }
        });
        return figures;
    }
}
