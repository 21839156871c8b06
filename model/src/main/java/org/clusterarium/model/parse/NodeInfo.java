package org.clusterarium.model.parse;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A node's parsed INFO reply; built from the sections server, memory, stats, replication and keyspace. Figures that the server does not report are 0.
 *
 * @param version product and number, e.g. {@code redis 7.0.15} or {@code valkey 8.0.1}; empty if unknown
 * @param keys keys of all databases
 * @param maxMemoryBytes {@code maxmemory}, 0 for no limit
 * @param commandsProcessed since the start of the process
 * @param keysRead key lookups since the start of the process; on a replica this measures client load, without replicated writes
 * @param opsPerSecond as sampled by the server itself
 * @param replicationOffset bytes produced (master) or processed (replica)
 * @param masterAddress a replica's master, with host and port as configured and an unknown bus port; host empty for a master
 * @param masterLinkUp whether a replica's replication link is up; false for a master
 * @param synchronising whether a replica is receiving a full synchronisation
 * @param replicas as {@link InfoReply#connectedReplicas()}
 * @param refusedWrites how many commands of its master a replica answered with an error; 0 for a master
 * @param obstacles why it may refuse writes of clients
 * @param goodReplicas replicas that count for {@code min-replicas-to-write}; -1 if none are wanted
 * @param histories its current replication id, and the one before the last failover ({@code master_replid}, {@code master_replid2})
 * @param copies statistics of full syncs, from its master or to its replicas
 * @param clients connected now, without replicas and links of the cluster bus
 * @param runId {@code run_id}, which is new after each start of the process; empty if unknown
 * @param masterSilentSeconds for how long a replica whose link is up has received nothing
 * @param zone its {@code availability-zone}, which only Valkey has
 */
public record NodeInfo(
        String version,
        boolean master,
        long keys,
        long usedMemoryBytes,
        long maxMemoryBytes,
        long commandsProcessed,
        long keysRead,
        double opsPerSecond,
        long replicationOffset,
        NodeAddress masterAddress,
        boolean masterLinkUp,
        boolean synchronising,
        List<NodeAddress> replicas,
        long refusedWrites,
        Set<WriteObstacle> obstacles,
        int goodReplicas,
        Set<String> histories,
        SyncStatistics copies,
        long clients,
        long evictedKeys,
        Platform platform,
        String runId,
        long masterSilentSeconds,
        Optional<String> zone) {
    /** INFO lacks this setting. A reader that knows it adds it as a field. */
    public static final String WANTED_REPLICAS = "min-replicas-to-write";
    /** INFO does not tell whether a failed snapshot stops writes. If the settings say so, a reader adds this field with the value 1. */
    public static final String MISCONF = "answers-misconf";

    /** An address at which no server listens. The switch of a migration stops an old master by making it a replica of this address. */
    public static final NodeAddress NO_SERVER = new NodeAddress("127.0.0.1", 1, 0);

    private static final double NEARLY_FULL = 0.9;
    private static final String NO_HISTORY = "0".repeat(40);

    public NodeInfo {
        replicas = List.copyOf(replicas);
        obstacles = Set.copyOf(obstacles);
        histories = Set.copyOf(histories);
    }

    /** @throws MalformedReplyException as {@link InfoReply#parse(String)} does */
    public static NodeInfo parse(String reply) {
        return of(InfoReply.parse(reply));
    }

    public static NodeInfo of(InfoReply info) {
        boolean master = !info.text("role").orElse("master").equals("slave");
        long offset = info.number("master_repl_offset").orElse(0);
        return new NodeInfo(
                version(info),
                master,
                info.keys(),
                info.number("used_memory").orElse(0),
                info.number("maxmemory").orElse(0),
                info.number("total_commands_processed").orElse(0),
                info.number("keyspace_hits").orElse(0)
                        + info.number("keyspace_misses").orElse(0),
                info.decimal("instantaneous_ops_per_sec").orElse(0),
                master ? offset : info.number("slave_repl_offset").orElse(offset),
                new NodeAddress(
                        info.text("master_host").orElse(""),
                        (int) info.number("master_port").orElse(0),
                        0),
                info.text("master_link_status").orElse("").equals("up"),
                info.number("master_sync_in_progress").orElse(0) != 0,
                info.connectedReplicas(),
                master ? 0 : info.number("unexpected_error_replies").orElse(0),
                WriteObstacles.of(info),
                (int) info.number("min_slaves_good_slaves").orElse(-1),
                Stream.of("master_replid", "master_replid2")
                        .flatMap(name -> info.text(name).stream())
                        .filter(id -> !id.equals(NO_HISTORY))
                        .collect(Collectors.toSet()),
                SyncStatistics.of(info),
                info.number("connected_clients").orElse(0),
                info.number("evicted_keys").orElse(0),
                Platform.of(info),
                info.text("run_id").orElse(""),
                Math.max(0, info.number("master_last_io_seconds_ago").orElse(0)),
                info.text("availability_zone").map(PlainText::line).filter(zone -> !zone.isBlank()));
    }

    /**
     * Whether at most a tenth of a limit is free, such as of {@code maxmemory} or {@code maxclients}.
     *
     * @param limit in the unit of {@code used}; 0 for no limit
     */
    public static boolean isNearlyFull(long used, long limit) {
        return limit > 0 && used >= limit * NEARLY_FULL;
    }

    /** Whether this server is a replica of {@link #NO_SERVER}. */
    public boolean isDetached() {
        return masterAddress.equals(NO_SERVER);
    }

    /** Distance of a replica from its master's offset in bytes, never negative; the two were read at slightly different moments. */
    public OptionalLong lagBehind(long masterOffset) {
        return master ? OptionalLong.empty() : OptionalLong.of(Math.max(0, masterOffset - replicationOffset));
    }

    private static String version(InfoReply info) {
        String other = Platform.of(info).withoutElection();
        return info.text(other.toLowerCase(Locale.ROOT) + "_version")
                .map(number -> other + " " + number)
                .or(() -> info.text("valkey_version").map(number -> "valkey " + number))
                .or(() -> info.text("redis_version").map(number -> "redis " + number))
                .orElse("");
    }

    /** Finds in INFO why a server may refuse writes. */
    static final class WriteObstacles {
        private WriteObstacles() {}

        static Set<WriteObstacle> of(InfoReply info) {
            if (info.fields().isEmpty()) {
                return Set.of(WriteObstacle.UNTOLD);
            }
            Set<WriteObstacle> all = EnumSet.noneOf(WriteObstacle.class);
            // a replica in a full sync also reports loading; that is reported as a sync instead
            if (is(info, "loading", "1") && !is(info, "master_sync_in_progress", "1")) {
                all.add(WriteObstacle.LOADING);
            }
            if (is(info, "rdb_last_bgsave_status", "err")) {
                all.add(WriteObstacle.SNAPSHOT);
            }
            if (is(info, MISCONF, "1")) {
                all.add(WriteObstacle.MISCONF);
            }
            if (is(info, "aof_last_write_status", "err")) {
                all.add(WriteObstacle.APPEND_ONLY_FILE);
            }
            if (is(info, "aof_enabled", "1") && is(info, "aof_last_bgrewrite_status", "err")) {
                all.add(WriteObstacle.AOF_REWRITE);
            } else if (is(info, "aof_rewrite_scheduled", "1") && is(info, "aof_current_size", "0") && info.keys() > 0) {
                // any rewrite waits for a BGSAVE, but only before the first one is the size 0
                all.add(WriteObstacle.AOF_MISSING);
            }
            // the field exists only if min-replicas-to-write is set
            if (info.number("min_slaves_good_slaves").orElse(Long.MAX_VALUE)
                    < info.number(WANTED_REPLICAS).orElse(1)) {
                all.add(WriteObstacle.REPLICAS);
            }
            if (isFull(info)) {
                all.add(WriteObstacle.MEMORY);
            }
            long maxClients = info.number("maxclients").orElse(0);
            if (isNearlyFull(connections(info), maxClients)) {
                all.add(WriteObstacle.CONNECTIONS);
            }
            if (maxClients > 0 && connections(info) >= maxClients) {
                all.add(WriteObstacle.NO_CONNECTIONS);
            }
            // since Valkey 9.1
            // A handover of slots or roles pauses writes briefly. Its waiting clients make a survey test whether it
            // lasts.
            if (info.text("paused_actions").filter(what -> !what.equals("none")).isPresent()
                    && !is(info, "paused_reason", "slot_migration_in_progress")
                    && !is(info, "paused_reason", "failover_in_progress")) {
                all.add(WriteObstacle.PAUSED);
            } else if (info.number("blocked_clients").orElse(0) > 0) {
                all.add(WriteObstacle.CLIENTS_WAIT);
            }
            return all;
        }

        /** Whether {@code maxmemory} is used up. Buffers for replicas and the append-only file do not count ({@code evict.c}, getMaxmemoryState). */
        private static boolean isFull(InfoReply info) {
            long maximum = info.number("maxmemory").orElse(0);
            long counted = info.number("used_memory").orElse(0)
                    - info.number("mem_not_counted_for_evict").orElse(0);
            String policy = info.text("maxmemory_policy").orElse("noeviction");
            boolean canEvict = policy.startsWith("allkeys") || policy.startsWith("volatile") && info.hasVolatileKeys();
            return maximum > 0 && counted > maximum && !canEvict;
        }

        /** The connections that count for {@code maxclients}: also those of replicas and of the cluster bus. */
        private static long connections(InfoReply info) {
            return info.number("connected_clients").orElse(0)
                    + info.number("connected_slaves").orElse(0)
                    + info.number("cluster_connections").orElse(0);
        }

        private static boolean is(InfoReply info, String field, String value) {
            return info.text(field).filter(value::equals).isPresent();
        }
    }

    /**
     * A server's statistics on full syncs and its replication stream.
     *
     * @param started full syncs served by this master since its start ({@code sync_full})
     * @param overflows connections that the server closed since then, because their output buffer was full ({@code client_output_buffer_limit_disconnections}, since
     *     7.0)
     * @param receivedBytes of the copy that this replica is receiving or loading
     * @param linkDownSeconds for how long this replica has had no link to its master; 0 while it has one, or never had
     * @param unfilledBacklogBytes by which its replication backlog will still grow; 0 if it has none
     * @param hasReader whether a program without a port reads its replication stream, as a migration does
     * @param withoutAck as {@link InfoReply#replicasWithoutAck()}
     * @param inheritedOffset up to which it has the stream of its previous history, as after a promotion; negative if it has only one
     */
    public record SyncStatistics(
            long started,
            long overflows,
            long receivedBytes,
            long linkDownSeconds,
            long unfilledBacklogBytes,
            boolean hasReader,
            List<NodeAddress> withoutAck,
            long inheritedOffset) {
        public static final SyncStatistics NONE = new SyncStatistics(0, 0, 0, 0, 0, false, List.of(), -1);

        public SyncStatistics {
            withoutAck = List.copyOf(withoutAck);
        }

        static SyncStatistics of(InfoReply info) {
            return new SyncStatistics(
                    info.number("sync_full").orElse(0),
                    info.number("client_output_buffer_limit_disconnections").orElse(0),
                    info.number("master_sync_read_bytes").orElse(0)
                            + info.number("loading_loaded_bytes").orElse(0),
                    Math.max(0, info.number("master_link_down_since_seconds").orElse(0)),
                    info.number("repl_backlog_active").orElse(0) == 0
                            ? 0
                            : Math.max(
                                    0,
                                    info.number("repl_backlog_size").orElse(0)
                                            - info.number("repl_backlog_histlen")
                                                    .orElse(0)),
                    info.number("connected_slaves").orElse(0)
                            > info.connectedReplicas().size(),
                    info.replicasWithoutAck(),
                    // the server reports the first byte of its own history
                    info.number("second_repl_offset").orElse(0) - 1);
        }
    }
}
