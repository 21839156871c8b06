package org.clusterarium.embeddednode.config;

import org.clusterarium.embeddednode.config.DirectiveTypes.Words;

/**
 * Directives that redis-server 7.0 knows and that change nothing in this node: they tune parts it does not have (allocator, encodings of small
 * values, kernel hints). They are accepted, remembered, shown by CONFIG GET and kept by CONFIG REWRITE, so that an existing file works
 * as it is. What would weaken security if it were ignored (lists of ciphers, renamed commands, Unix sockets) is not here: it is refused.
 */
final class AcceptedDirectives {
    static final String OUTPUT_LIMITS = "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60";

    private static final int MAX_WORDS = 64;

    private AcceptedDirectives() {}

    static void addTo(DirectiveRegister register) {
        yesNo(register);
        numbers(register);
        texts(register);
        words(register, "oom-score-adj-values", "0 200 800");

        words(register, "shutdown-on-sigint", "default");
        words(register, "shutdown-on-sigterm", "default");
    }

    private static void yesNo(DirectiveRegister register) {
        register.yesNo("activedefrag", false);
        register.yesNo("activerehashing", true);
        register.yesNo("always-show-logo", false);
        register.yesNo("aof-disable-auto-gc", false);
        register.yesNo("aof-rewrite-incremental-fsync", true);
        register.yesNo("aof-timestamp-enabled", false);
        register.yesNo("cluster-allow-pubsubshard-when-down", true);
        register.yesNo("crash-log-enabled", true);
        register.yesNo("crash-memcheck-enabled", true);
        register.yesNo("disable-thp", true);
        register.yesNo("dynamic-hz", true);
        register.yesNo("enable-protected-configs", false);
        register.yesNo("io-threads-do-reads", false);
        register.yesNo("jemalloc-bg-thread", true);

        register.yesNo("lazyfree-lazy-eviction", false);
        register.yesNo("lazyfree-lazy-expire", false);
        register.yesNo("lazyfree-lazy-server-del", false);
        register.yesNo("lazyfree-lazy-user-del", false);
        register.yesNo("lazyfree-lazy-user-flush", false);
        register.yesNo("no-appendfsync-on-rewrite", false);
        register.yesNo("rdb-del-sync-files", false);
        register.yesNo("rdb-save-incremental-fsync", true);
        register.yesNo("rdbchecksum", true);
        register.yesNo("repl-disable-tcp-nodelay", false);
        register.yesNo("replica-announced", true);
        register.yesNo("replica-ignore-maxmemory", true, "slave-ignore-maxmemory");
        register.yesNo("replica-lazy-flush", false, "slave-lazy-flush");
        register.yesNo("set-proc-title", true);
        register.yesNo("syslog-enabled", false);
        register.yesNo("tls-prefer-server-ciphers", false);
        register.yesNo("tls-session-caching", true);
    }

    private static void numbers(DirectiveRegister register) {
        number(register, "active-defrag-cycle-max", 25);
        number(register, "active-defrag-cycle-min", 1);
        number(register, "active-defrag-max-scan-fields", 1000);
        number(register, "active-defrag-threshold-lower", 10);
        number(register, "active-defrag-threshold-upper", 100);
        number(register, "active-expire-effort", 1);

        number(register, "io-threads", 1);

        number(register, "list-compress-depth", 0);
        number(register, "list-max-listpack-size", -2, "list-max-ziplist-size");
        number(register, "maxmemory-eviction-tenacity", 10);
        number(register, "maxmemory-samples", 5);
        number(register, "repl-diskless-sync-max-replicas", 0);
        number(register, "socket-mark-id", 0);

        number(register, "tls-session-cache-size", 20480);
        number(register, "tls-session-cache-timeout", 300);
        register.size("active-defrag-ignore-bytes", 104857600, 0, Long.MAX_VALUE);
        register.size("maxmemory-clients", 0, 0, Long.MAX_VALUE);
    }

    private static void texts(DirectiveRegister register) {
        register.text("aof_rewrite_cpulist", "");
        register.text("bgsave_cpulist", "");
        register.text("bio_cpulist", "");
        register.text("ignore-warnings", "");

        register.text("oom-score-adj", "no");
        register.text("proc-title-template", "{title} {listen-addr} {server-mode}");
        register.text("propagation-error-behavior", "ignore");
        register.text("repl-diskless-load", "disabled");
        register.text("sanitize-dump-payload", "no");
        register.text("server_cpulist", "");
        register.text("supervised", "no");
        register.text("syslog-facility", "local0");
        register.text("syslog-ident", "redis");
        register.text("tls-dh-params-file", "");
    }

    private static void number(DirectiveRegister register, String name, long value, String... aliases) {
        register.number(name, value, Integer.MIN_VALUE, Long.MAX_VALUE, aliases);
    }

    private static void words(DirectiveRegister register, String name, String value) {
        register.add(new Directive<>(name, value, new Words(MAX_WORDS)));
    }
}
