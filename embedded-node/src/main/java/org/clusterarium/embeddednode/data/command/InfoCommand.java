package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;
import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.NodeStats;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.resp.DoubleText;

/** INFO (genRedisInfoString, server.c) and MEMORY, with the fields that mean something in this node. */
public final class InfoCommand {
    private final NodeEnvironment node;
    private final Databases keyspace;
    private final NodeStats stats;
    private final InfoSections common;
    private final Map<String, Consumer<StringBuilder>> sections;
    private final IntrospectionCommands commands;
    private final MemoryReport memory;

    public InfoCommand(
            NodeEnvironment node, Databases keyspace, PubSub pubsub, HostFacts host, IntrospectionCommands commands) {
        this.commands = commands;
        this.node = node;
        this.keyspace = keyspace;
        this.stats = node.stats();
        this.memory = new MemoryReport(node, keyspace, host);
        this.common = new InfoSections(node, pubsub, host);
        this.sections = sections();
    }

    public List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(
                HelpCommand.withHelp("memory", ObjectCommands.usageSpec(), command("memory|stats", memory::stats)));
        rows.add(command("info", call -> call.reply().verbatim(InfoSections.text(call.args(), sections))));
        return rows;
    }

    private Map<String, Consumer<StringBuilder>> sections() {
        Map<String, Consumer<StringBuilder>> sections = new LinkedHashMap<>();
        sections.put("server", common::server);
        sections.put("clients", this::clients);
        sections.put("memory", memory::info);
        sections.put("persistence", text -> text.append(node.persistence().infoSection()));
        sections.put("stats", this::stats);
        sections.put("replication", text -> text.append(node.replication().infoSection()));
        sections.put("cpu", common::cpu);
        sections.put("cluster", text -> field(text, "cluster_enabled", node.cluster() == null ? 0 : 1));
        sections.put("commandstats", text -> commandStats(text, commands.table()));
        sections.put(
                "errorstats",
                text -> stats.errorsByCode()
                        .forEach((code, count) -> field(text, "errorstat_" + code, "count=" + count)));
        sections.put("latencystats", text -> {});
        sections.put("keyspace", this::keyspace);
        return sections;
    }

    /** Formats a size such as {@code 1.50M} (bytesToHuman, server.c). */
    static String human(long bytes) {
        String[] units = {"K", "M", "G", "T"};
        double value = bytes;
        String unit = "B";
        for (int i = 0; i < units.length && value >= 1024; i++) {
            value /= 1024;
            unit = units[i];
        }
        return unit.equals("B") ? bytes + "B" : String.format(Locale.ROOT, "%.2f%s", value, unit);
    }

    private void clients(StringBuilder text) {
        common.clients(text);
        ClusterService cluster = node.cluster();
        field(text, "cluster_connections", cluster == null ? 0 : cluster.linkCount());
    }

    /** The percentage of the keys with an expiry that are expired and still stored. Estimated. */
    private double stalePercent() {
        double stale = 0;
        long all = 0;
        for (int db = 0; db < keyspace.databases(); db++) {
            long keys = keyspace.volatileSize(db);
            if (keys > 0) {
                long[] sample = keyspace.db(db).expirySample();
                stale += (double) keys
                        * Arrays.stream(sample)
                                .filter(millis -> millis < node.nowMillis())
                                .count()
                        / sample.length;
                all += keys;
            }
        }
        return 100 * stale / Math.max(1, all);
    }

    private long averageTtlMillis(int db) {
        return (long) Arrays.stream(keyspace.db(db).expirySample())
                .mapToDouble(millis -> millis - node.nowMillis())
                .filter(left -> left > 0)
                .average()
                .orElse(0);
    }

    private void stats(StringBuilder text) {
        common.traffic(text);
        common.counts(text, Count.SYNC_FULL, Count.SYNC_PARTIAL_OK, Count.SYNC_PARTIAL_ERR);
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        if (version.isNewerThanRedis7()) {
            field(text, version.isValkey() ? "expired_fields" : "expired_subkeys", keyspace.expiredFields());
        }
        field(text, "expired_keys", keyspace.expiredKeys());
        field(text, "expired_stale_perc", DoubleText.fixed(stalePercent(), 2));
        common.counts(text, Count.EXPIRED_TIME_CAP_REACHED_COUNT);
        field(text, "expire_cycle_cpu_milliseconds", stats.get(Count.EXPIRE_CYCLE_NANOS) / 1_000_000);
        field(text, "evicted_keys", keyspace.evictedKeys());
        field(text, "keyspace_hits", keyspace.hits());
        field(text, "keyspace_misses", keyspace.misses());
        common.pubsubAndErrors(text);
        common.counts(text, Count.UNEXPECTED_ERROR_REPLIES);
        InfoSections.zeroFields(
                text,
                "evicted_clients total_eviction_exceeded_time current_eviction_exceeded_time latest_fork_usec total_forks");
        InfoSections.zeroFields(
                text,
                "active_defrag_hits active_defrag_misses active_defrag_key_hits active_defrag_key_misses total_active_defrag_time");
        InfoSections.zeroFields(
                text, "current_active_defrag_time io_threaded_reads_processed io_threaded_writes_processed");
    }

    private static void commandStats(StringBuilder text, CommandTable table) {
        table.supportedWithSubcommands().forEach(command -> {
            if (command.calls() + command.rejected() + command.failed() > 0) {
                double each = command.calls() == 0 ? 0 : (double) command.micros() / command.calls();
                String values = String.format(
                        Locale.ROOT,
                        "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                        command.calls(),
                        command.micros(),
                        each,
                        command.rejected(),
                        command.failed());
                field(text, "cmdstat_" + command.spec().name(), values);
            }
        });
    }

    private void keyspace(StringBuilder text) {
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        for (int db = 0; db < keyspace.databases(); db++) {
            long keys = keyspace.size(db);
            if (keys > 0) {
                text.append("db")
                        .append(db)
                        .append(":keys=")
                        .append(keys)
                        .append(",expires=")
                        .append(keyspace.volatileSize(db))
                        .append(",avg_ttl=")
                        .append(averageTtlMillis(db));
                if (version.isNewerThanRedis7()) {
                    text.append(version.isValkey() ? ",keys_with_volatile_items=" : ",subexpiry=")
                            .append(keyspace.expiringHashes(db));
                }
                text.append("\r\n");
            }
        }
    }

    /** Lets another part of the node add its lines to a section. */
    public InfoCommand with(String section, Consumer<StringBuilder> more) {
        sections.merge(section, more, Consumer::andThen);
        return this;
    }
}
