package org.clusterarium.model.watch;

import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.clusterarium.model.parse.InfoReply;

/**
 * Extra metrics of a server for detail views. Values that it does not report are empty.
 *
 * @param clients connected ones, without replicas
 * @param hitRate reads that found a key, from 0 to 1, since its start
 * @param fragmentation memory that the process has, divided by what its data need
 * @param uptimeSeconds since its start
 * @param unsavedChanges that would be gone if its process died; 0 if it writes an append-only file
 * @param failsToSave whether it could not write its data the last time
 * @param slowCommands entries of its slow log
 */
public record NodeVitals(
        OptionalLong clients,
        OptionalDouble hitRate,
        OptionalDouble fragmentation,
        OptionalLong uptimeSeconds,
        OptionalLong unsavedChanges,
        boolean failsToSave,
        OptionalLong slowCommands) {

    /** Reads the figures from all sections of INFO, and from SLOWLOG LEN. */
    public static NodeVitals of(InfoReply info, OptionalLong slowCommands) {
        long hits = info.number("keyspace_hits").orElse(0);
        long reads = hits + info.number("keyspace_misses").orElse(0);
        boolean appends = info.number("aof_enabled").orElse(0) != 0;
        String written = info.text(appends ? "aof_last_write_status" : "rdb_last_bgsave_status")
                .orElse("ok");
        return new NodeVitals(
                info.number("connected_clients"),
                reads == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) hits / reads),
                info.decimal("mem_fragmentation_ratio"),
                info.number("uptime_in_seconds"),
                appends ? OptionalLong.of(0) : info.number("rdb_changes_since_last_save"),
                !written.equals("ok"),
                slowCommands);
    }
}
