package org.clusterarium.embeddednode.config;

import org.clusterarium.embeddednode.config.DirectiveTypes.FileName;
import org.clusterarium.embeddednode.config.DirectiveTypes.Words;
import org.clusterarium.embeddednode.config.SpecialTypes.MasterAddress;
import org.clusterarium.embeddednode.config.SpecialTypes.SavePoints;

/**
 * The directives that have an effect, with redis-server 7.0's defaults and ranges; together with {@link AcceptedDirectives} the only place that names them.
 * Differences: {@code bind} is the loopback address by default, and the addresses, files and directory are fixed once the node runs.
 */
public final class Directives {
    private static final long MAX_INT = Integer.MAX_VALUE;
    private static final DirectiveRegister ALL = new DirectiveRegister();

    public static final Directive<Long> PORT =
            ALL.number("port", 6379, 0, 65535).fixed();
    public static final Directive<String> BIND = ALL.add(new Directive<>("bind", "127.0.0.1", new Words(16)).fixed());
    public static final Directive<String> BIND_SOURCE_ADDR = ALL.text("bind-source-addr", "");
    public static final Directive<Long> TCP_BACKLOG =
            ALL.number("tcp-backlog", 511, 0, MAX_INT).fixed();
    public static final Directive<Long> TIMEOUT = ALL.number("timeout", 0, 0, MAX_INT);
    public static final Directive<Long> TCP_KEEPALIVE = ALL.number("tcp-keepalive", 300, 0, MAX_INT);
    /** Only shown by INFO: timers run ten times per second. */
    public static final Directive<Long> HZ = ALL.number("hz", 10, 0, MAX_INT);

    public static final Directive<Long> MAXCLIENTS = ALL.number("maxclients", 10000, 1, MAX_INT);
    public static final Directive<Long> CLIENT_QUERY_BUFFER_LIMIT =
            ALL.size("client-query-buffer-limit", 1073741824, 1024 * 1024, Long.MAX_VALUE);
    public static final Directive<Long> PROTO_MAX_BULK_LEN =
            ALL.size("proto-max-bulk-len", 536870912, 1024 * 1024, Long.MAX_VALUE);
    /** Classes with hard limit, soft limit (bytes) and seconds; {@code pubsub} has an effect, the others are only remembered. */
    public static final Directive<String> CLIENT_OUTPUT_BUFFER_LIMIT = ALL.add(new Directive<>(
            "client-output-buffer-limit", AcceptedDirectives.OUTPUT_LIMITS, new SpecialTypes.OutputLimits()));

    /** The slow log threshold in microseconds; a negative value disables the slow log. */
    public static final Directive<Long> SLOWLOG_LOG_SLOWER_THAN =
            ALL.number("slowlog-log-slower-than", 10000, -1, Long.MAX_VALUE);

    public static final Directive<Long> SLOWLOG_MAX_LEN = ALL.number("slowlog-max-len", 128, 0, MAX_INT);
    /** Bytes of memory above which keys are evicted, or commands that may need more are refused; 0: never. */
    public static final Directive<Long> MAXMEMORY = ALL.size("maxmemory", 0, 0, Long.MAX_VALUE);

    public static final Directive<Boolean> DAEMONIZE =
            ALL.yesNo("daemonize", false).fixed();
    public static final Directive<String> PIDFILE = ALL.text("pidfile", "").fixed();
    public static final Directive<String> LOGFILE = ALL.text("logfile", "").fixed();
    public static final Directive<String> LOGLEVEL =
            ALL.word("loglevel", "notice", "debug", "verbose", "notice", "warning");
    public static final Directive<String> DIR = ALL.text("dir", ".").fixed();
    public static final Directive<Long> DATABASES =
            ALL.number("databases", 16, 1, MAX_INT).fixed();
    public static final Directive<Boolean> PROTECTED_MODE = ALL.yesNo("protected-mode", true);
    public static final Directive<String> ENABLE_DEBUG_COMMAND =
            ALL.word("enable-debug-command", "no", "no", "yes", "local").fixed();
    public static final Directive<String> REQUIREPASS =
            ALL.text("requirepass", "").secret();
    /** File with the users; empty: they are lines of the configuration file. */
    public static final Directive<String> ACLFILE = ALL.text("aclfile", "").fixed();
    /** Whether new users may use all channels ({@code allchannels}) or none. */
    public static final Directive<String> ACL_PUBSUB_DEFAULT =
            ALL.word("acl-pubsub-default", "resetchannels", "allchannels", "resetchannels");

    public static final Directive<Long> ACLLOG_MAX_LEN = ALL.number("acllog-max-len", 128, 0, Long.MAX_VALUE);
    public static final Directive<String> MASTERAUTH =
            ALL.text("masterauth", "").secret();
    public static final Directive<String> MASTERUSER = ALL.text("masteruser", "");
    public static final Directive<String> REPLICAOF = ALL.add(
            new Directive<>("replicaof", "", new MasterAddress()).fixed().alias("slaveof"));
    public static final Directive<String> REPLICA_ANNOUNCE_IP =
            ALL.text("replica-announce-ip", "", "slave-announce-ip");
    public static final Directive<Long> REPLICA_ANNOUNCE_PORT =
            ALL.number("replica-announce-port", 0, 0, 65535, "slave-announce-port");
    public static final Directive<Boolean> REPLICA_IGNORE_DISK_WRITE_ERRORS =
            ALL.yesNo("replica-ignore-disk-write-errors", false);
    public static final Directive<Boolean> REPLICA_READ_ONLY = ALL.yesNo("replica-read-only", true, "slave-read-only");
    public static final Directive<Boolean> REPLICA_SERVE_STALE_DATA =
            ALL.yesNo("replica-serve-stale-data", true, "slave-serve-stale-data");
    public static final Directive<Long> REPLICA_PRIORITY =
            ALL.number("replica-priority", 100, 0, MAX_INT, "slave-priority");
    public static final Directive<Long> REPL_PING_REPLICA_PERIOD =
            ALL.number("repl-ping-replica-period", 10, 1, MAX_INT, "repl-ping-slave-period");
    public static final Directive<Long> REPL_TIMEOUT = ALL.number("repl-timeout", 60, 1, MAX_INT);
    public static final Directive<Long> REPL_BACKLOG_SIZE = ALL.size("repl-backlog-size", 1048576, 1, MAX_INT);
    public static final Directive<Long> REPL_BACKLOG_TTL = ALL.number("repl-backlog-ttl", 3600, 0, Long.MAX_VALUE);
    public static final Directive<Boolean> REPL_DISKLESS_SYNC = ALL.yesNo("repl-diskless-sync", true);
    public static final Directive<Long> REPL_DISKLESS_SYNC_DELAY =
            ALL.number("repl-diskless-sync-delay", 5, 0, MAX_INT);
    public static final Directive<Long> MIN_REPLICAS_TO_WRITE =
            ALL.number("min-replicas-to-write", 0, 0, MAX_INT, "min-slaves-to-write");
    public static final Directive<Long> MIN_REPLICAS_MAX_LAG =
            ALL.number("min-replicas-max-lag", 10, 0, MAX_INT, "min-slaves-max-lag");
    public static final Directive<Boolean> APPENDONLY = ALL.yesNo("appendonly", false);
    public static final Directive<String> APPENDFILENAME =
            ALL.add(new Directive<>("appendfilename", "appendonly.aof", new FileName("appendfilename")).fixed());
    public static final Directive<String> APPENDDIRNAME =
            ALL.add(new Directive<>("appenddirname", "appendonlydir", new FileName("appenddirname")).fixed());
    public static final Directive<String> APPENDFSYNC = ALL.word("appendfsync", "everysec", "everysec", "always", "no");
    public static final Directive<Boolean> AOF_LOAD_TRUNCATED = ALL.yesNo("aof-load-truncated", true);
    /** Percentage by which the AOF must grow since the last rewrite to trigger an automatic one; 0: never. */
    public static final Directive<Long> AUTO_AOF_REWRITE_PERCENTAGE =
            ALL.number("auto-aof-rewrite-percentage", 100, 0, MAX_INT);
    /** Minimum AOF size in bytes for an automatic rewrite. */
    public static final Directive<Long> AUTO_AOF_REWRITE_MIN_SIZE =
            ALL.size("auto-aof-rewrite-min-size", 67108864, 0, Long.MAX_VALUE);
    /** Whether the base of a rewritten AOF is an RDB image rather than commands. */
    public static final Directive<Boolean> AOF_USE_RDB_PREAMBLE = ALL.yesNo("aof-use-rdb-preamble", true);

    public static final Directive<Boolean> RDBCOMPRESSION = ALL.yesNo("rdbcompression", true);
    public static final Directive<Boolean> STOP_WRITES_ON_BGSAVE_ERROR = ALL.yesNo("stop-writes-on-bgsave-error", true);
    public static final Directive<String> DBFILENAME =
            ALL.add(new Directive<>("dbfilename", "dump.rdb", new FileName("dbfilename")).fixed());
    /** Save points: pairs of seconds and changes; empty: no automatic RDB snapshots. Several lines in a file add up. */
    public static final Directive<String> SAVE =
            ALL.add(new Directive<>("save", "3600 1 300 100 60 10000", new SavePoints()));

    public static final Directive<Long> SHUTDOWN_TIMEOUT = ALL.number("shutdown-timeout", 10, 0, MAX_INT);
    /** Milliseconds after which other clients get BUSY replies while a script runs; 0 for never. */
    public static final Directive<Long> BUSY_REPLY_THRESHOLD =
            ALL.number("busy-reply-threshold", 5000, 0, Long.MAX_VALUE, "lua-time-limit");
    /** The letters of {@link EventClass}. */
    public static final Directive<String> NOTIFY_KEYSPACE_EVENTS =
            ALL.add(new Directive<>("notify-keyspace-events", "", new EventClass.Letters()));
    /** Maximum keys in the client tracking table; 0 for no limit. */
    public static final Directive<Long> TRACKING_TABLE_MAX_KEYS =
            ALL.number("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE);
    /** Minimum latency in milliseconds that the latency monitor records; 0 turns it off. */
    public static final Directive<Long> LATENCY_MONITOR_THRESHOLD =
            ALL.number("latency-monitor-threshold", 0, 0, Long.MAX_VALUE);

    public static final Directive<Boolean> LATENCY_TRACKING = ALL.yesNo("latency-tracking", true);
    public static final Directive<String> LATENCY_PERCENTILES = ALL.add(new Directive<>(
            "latency-tracking-info-percentiles", "50 99 99.9", new DirectiveTypes.Words(Integer.MAX_VALUE)));
    /** An LFU policy also makes the node count accesses. */
    public static final Directive<String> MAXMEMORY_POLICY = ALL.word(
            "maxmemory-policy",
            "noeviction",
            "volatile-lru",
            "volatile-lfu",
            "volatile-random",
            "volatile-ttl",
            "allkeys-lru",
            "allkeys-lfu",
            "allkeys-random",
            "noeviction");
    /** Minutes after which a key's LFU counter decays; 0 for never. */
    public static final Directive<Long> LFU_DECAY_TIME = ALL.number("lfu-decay-time", 1, 0, MAX_INT);

    public static final Directive<Long> LFU_LOG_FACTOR = ALL.number("lfu-log-factor", 10, 0, MAX_INT);
    /** Not in redis-server: bytes that one script or library may use. Clients cannot raise it, because nodes share a process. */
    public static final Directive<Long> CLUSTERARIUM_SCRIPT_MEMORY = ALL.size(
                    "clusterarium-script-memory", 64L << 20, 1L << 20, 1L << 30)
            .fixed();
    /** Not in redis-server: unless this is yes, a node listens on and connects to its own machine only. */
    public static final Directive<Boolean> CLUSTERARIUM_ALLOW_REMOTE =
            ALL.yesNo("clusterarium-allow-remote", false).fixed();
    /** Not in redis-server: the server version whose commands, replies and formats the node emulates. */
    public static final Directive<ServerVersion> ANSWER_AS =
            ALL.add(new Directive<>("clusterarium-answer-as", ServerVersion.REDIS_7_0, new SpecialTypes.Version())
                    .fixed()
                    .alias("answer-as"));

    public static final Directive<Boolean> CLUSTER_ENABLED =
            ALL.yesNo("cluster-enabled", false).fixed();
    public static final Directive<String> CLUSTER_CONFIG_FILE =
            ALL.text("cluster-config-file", "nodes.conf").fixed();
    public static final Directive<Long> CLUSTER_NODE_TIMEOUT =
            ALL.number("cluster-node-timeout", 15000, 0, Long.MAX_VALUE);
    public static final Directive<Long> CLUSTER_PORT =
            ALL.number("cluster-port", 0, 0, 65535).fixed();
    public static final Directive<Boolean> CLUSTER_REQUIRE_FULL_COVERAGE =
            ALL.yesNo("cluster-require-full-coverage", true);
    public static final Directive<Boolean> CLUSTER_ALLOW_READS_WHEN_DOWN =
            ALL.yesNo("cluster-allow-reads-when-down", false);
    public static final Directive<Boolean> CLUSTER_ALLOW_REPLICA_MIGRATION =
            ALL.yesNo("cluster-allow-replica-migration", true);
    public static final Directive<Long> CLUSTER_REPLICA_VALIDITY_FACTOR =
            ALL.number("cluster-replica-validity-factor", 10, 0, MAX_INT, "cluster-slave-validity-factor");
    public static final Directive<Boolean> CLUSTER_REPLICA_NO_FAILOVER =
            ALL.yesNo("cluster-replica-no-failover", false, "cluster-slave-no-failover");
    public static final Directive<Long> CLUSTER_MIGRATION_BARRIER =
            ALL.number("cluster-migration-barrier", 1, 0, MAX_INT);
    public static final Directive<String> CLUSTER_ANNOUNCE_IP = ALL.text("cluster-announce-ip", "");
    public static final Directive<String> CLUSTER_ANNOUNCE_HOSTNAME = ALL.text("cluster-announce-hostname", "");
    public static final Directive<String> CLUSTER_ANNOUNCE_HUMAN_NODENAME =
            ALL.text("cluster-announce-human-nodename", "");
    public static final Directive<Long> CLUSTER_ANNOUNCE_PORT = ALL.number("cluster-announce-port", 0, 0, 65535);
    public static final Directive<Long> CLUSTER_ANNOUNCE_BUS_PORT =
            ALL.number("cluster-announce-bus-port", 0, 0, 65535);
    public static final Directive<String> CLUSTER_PREFERRED_ENDPOINT_TYPE =
            ALL.word("cluster-preferred-endpoint-type", "ip", "ip", "hostname", "unknown-endpoint");
    /** Whether CLUSTER SLOT-STATS counts time and traffic of each slot (Valkey 8). */
    public static final Directive<Boolean> CLUSTER_SLOT_STATS_ENABLED = ALL.yesNo("cluster-slot-stats-enabled", false);
    /** How many migrations of slots CLUSTER GETSLOTMIGRATIONS remembers (Valkey 9). */
    public static final Directive<Long> CLUSTER_SLOT_MIGRATION_LOG_MAX_LEN =
            ALL.number("cluster-slot-migration-log-max-len", 1000, 0, MAX_INT);

    public static final Directive<Long> CLUSTER_LINK_SENDBUF_LIMIT =
            ALL.size("cluster-link-sendbuf-limit", 0, 0, Long.MAX_VALUE);

    public static final Directive<Long> HASH_MAX_LISTPACK_ENTRIES =
            ALL.number("hash-max-listpack-entries", 512, 0, Long.MAX_VALUE, "hash-max-ziplist-entries");
    public static final Directive<Long> HASH_MAX_LISTPACK_VALUE =
            ALL.number("hash-max-listpack-value", 64, 0, Long.MAX_VALUE, "hash-max-ziplist-value");
    public static final Directive<Long> SET_MAX_INTSET_ENTRIES =
            ALL.number("set-max-intset-entries", 512, 0, Long.MAX_VALUE);
    public static final Directive<Long> ZSET_MAX_LISTPACK_ENTRIES =
            ALL.number("zset-max-listpack-entries", 128, 0, Long.MAX_VALUE, "zset-max-ziplist-entries");
    public static final Directive<Long> ZSET_MAX_LISTPACK_VALUE =
            ALL.number("zset-max-listpack-value", 64, 0, Long.MAX_VALUE, "zset-max-ziplist-value");
    public static final Directive<Long> STREAM_NODE_MAX_ENTRIES =
            ALL.number("stream-node-max-entries", 100, 0, Long.MAX_VALUE);
    public static final Directive<Long> STREAM_NODE_MAX_BYTES =
            ALL.size("stream-node-max-bytes", 4096, 0, Long.MAX_VALUE);
    public static final Directive<Long> HLL_SPARSE_MAX_BYTES =
            ALL.size("hll-sparse-max-bytes", 3000, 0, Long.MAX_VALUE);

    public static final TlsDirectives TLS = new TlsDirectives(ALL);

    static {
        AcceptedDirectives.addTo(ALL);
    }

    private Directives() {}

    /** All directives a configuration may have, those without effect included. */
    static DirectiveRegister all() {
        return ALL;
    }
}
