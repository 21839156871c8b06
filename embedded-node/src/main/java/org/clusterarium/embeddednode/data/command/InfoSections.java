package org.clusterarium.embeddednode.data.command;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.embeddednode.core.NodeStats;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.embeddednode.resp.DoubleText;

/** The INFO sections shared by data nodes and Sentinels, and the selection of sections (genRedisInfoString, server.c). */
public final class InfoSections {
    private static final long MICROS_PER_SECOND = 1_000_000;
    /** How often a driver sends a tick. The directive {@code hz} does not change that. */
    private static final int TICKS_PER_SECOND = 10;

    private static final long LRU_CLOCK_PERIOD = 1 << 24;
    private static final long SECONDS_PER_DAY = 86_400;

    private final ServerEnvironment node;
    private final PubSub pubsub;
    private final HostFacts host;
    private final String runId;
    private final long startedMicros;

    public InfoSections(ServerEnvironment node, PubSub pubsub, HostFacts host) {
        this.node = node;
        this.pubsub = pubsub;
        this.host = host;
        this.runId = node.random().nextHex(40);
        this.startedMicros = node.nowMicros();
    }

    /**
     * The INFO text with the sections that the arguments ask for.
     *
     * @param sections the writer of each section by name, in output order
     */
    public static String text(byte[][] args, Map<String, Consumer<StringBuilder>> sections) {
        Set<String> wanted = new TreeSet<>();
        for (int at = 1; at < args.length; at++) {
            wanted.add(Arguments.lowerCase(args[at]));
        }
        boolean everything = wanted.contains("all") || wanted.contains("everything");
        boolean all = wanted.isEmpty() || everything || wanted.contains("default");
        StringBuilder text = new StringBuilder();
        sections.forEach((section, writer) -> {
            boolean shown = all && (everything || !(section.equals("commandstats") || section.equals("latencystats")));
            if (shown || wanted.contains(section)) {
                text.append(text.length() == 0 ? "" : "\r\n")
                        .append("# ")
                        .append(headline(section))
                        .append("\r\n");
                writer.accept(text);
            }
        });
        return text.toString();
    }

    private static String headline(String section) {
        return section.equals("cpu") ? "CPU" : Character.toUpperCase(section.charAt(0)) + section.substring(1);
    }

    /** A line of INFO. */
    public static void field(StringBuilder text, String name, Object value) {
        text.append(name).append(':').append(value).append("\r\n");
    }

    /** Appends a size field and its {@code _human} variant. */
    public static void bytes(StringBuilder text, String name, long bytes) {
        field(text, name, bytes);
        field(text, name + "_human", InfoCommand.human(bytes));
    }

    /** Appends the value 0 for counters of things that this node never does, such as forks. The names are separated by spaces. */
    static void zeroFields(StringBuilder text, String names) {
        Arrays.stream(names.split(" ")).forEach(name -> field(text, name, 0));
    }

    /** The section {@code server}. */
    public void server(StringBuilder text) {
        long uptime = (node.nowMicros() - startedMicros) / MICROS_PER_SECOND;
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        field(text, "redis_version", version.redisVersion());
        if (version.isValkey()) {
            field(text, "server_name", version.server());
            field(text, "valkey_version", version.version());
            field(text, "valkey_release_stage", "ga");
        }
        // as a redis-server that was not built from git reports it
        field(text, "redis_git_sha1", "00000000");
        zeroFields(text, "redis_git_dirty");
        field(text, "clusterarium_version", HostFacts.VERSION);
        field(text, version.isValkey() ? "server_mode" : "redis_mode", node.mode());
        field(text, "os", host.operatingSystem());
        field(text, "arch_bits", 64);
        field(text, "process_id", host.processId());
        field(text, "run_id", runId);
        field(text, "tcp_port", Directives.TLS.anyPort(node.config()));
        field(text, "server_time_usec", node.nowMicros());
        field(text, "uptime_in_seconds", uptime);
        field(text, "uptime_in_days", uptime / SECONDS_PER_DAY);
        field(text, "hz", TICKS_PER_SECOND);
        field(text, "configured_hz", node.config().get(Directives.HZ));
        field(text, "lru_clock", node.nowMicros() / MICROS_PER_SECOND % LRU_CLOCK_PERIOD);
        field(text, "process_supervised", "no");
        zeroFields(text, "io_threads_active");
        field(text, "executable", host.executable());
        field(text, "config_file", host.configFile());
        if (version.isValkey()) {
            field(text, "availability_zone", "");
        }
    }

    /** The section {@code clients}. */
    public void clients(StringBuilder text) {
        long replicas =
                node.clients().all().stream().filter(client -> client.isReplica).count();
        field(text, "connected_clients", node.clients().all().size() - replicas);
        field(text, "maxclients", node.config().get(Directives.MAXCLIENTS));
        field(
                text,
                "client_recent_max_input_buffer",
                maxOverClients(client -> ClientListing.bytes(client.waiting) + ClientListing.bytes(client.running)));
        field(
                text,
                "client_recent_max_output_buffer",
                maxOverClients(client -> client.reply().peak()));
        field(
                text,
                "blocked_clients",
                node.clients().all().stream().filter(node.clients()::isBlocked).count());
        field(
                text,
                "tracking_clients",
                node.clients().all().stream()
                        .filter(client -> client.tracking != null)
                        .count());
    }

    private long maxOverClients(ToLongFunction<Client> bytes) {
        return node.clients().all().stream().mapToLong(bytes).max().orElse(0);
    }

    /** The beginning of the section {@code stats}: connections and commands. */
    public void traffic(StringBuilder text) {
        NodeStats stats = node.stats();
        counts(text, Count.TOTAL_CONNECTIONS_RECEIVED);
        field(text, "total_commands_processed", stats.commands.total());
        field(text, "instantaneous_ops_per_sec", stats.commands.perSecond());
        field(text, "total_net_input_bytes", stats.input.total() + stats.replicationInput.total());
        field(text, "total_net_output_bytes", stats.output.total());
        field(text, "total_net_repl_input_bytes", stats.replicationInput.total());
        field(text, "total_net_repl_output_bytes", stats.replicationOutput.total());
        rate(text, "input", stats.input.perSecond() + stats.replicationInput.perSecond());
        rate(text, "output", stats.output.perSecond());
        rate(text, "input_repl", stats.replicationInput.perSecond());
        rate(text, "output_repl", stats.replicationOutput.perSecond());
        counts(text, Count.TOTAL_READS_PROCESSED, Count.TOTAL_WRITES_PROCESSED, Count.REJECTED_CONNECTIONS);
    }

    void counts(StringBuilder text, Count... counts) {
        for (Count count : counts) {
            field(text, count.name().toLowerCase(Locale.ROOT), node.stats().get(count));
        }
    }

    private static void rate(StringBuilder text, String name, long bytesPerSecond) {
        field(text, "instantaneous_" + name + "_kbps", DoubleText.fixed(bytesPerSecond / 1024.0, 2));
    }

    /** The end of the section {@code stats}: subscribers and errors. */
    public void pubsubAndErrors(StringBuilder text) {
        field(text, "pubsub_channels", pubsub.channelCount());
        field(text, "pubsub_patterns", pubsub.patternCount());
        field(text, "pubsubshard_channels", pubsub.shardedChannelCount());
        counts(text, Count.TOTAL_ERROR_REPLIES);
    }

    /** The section {@code cpu}. */
    public void cpu(StringBuilder text) {
        host.cpuMicros()
                .forEach((kind, micros) -> field(
                        text,
                        "used_cpu_" + kind,
                        String.format(Locale.ROOT, "%.6f", micros / (double) MICROS_PER_SECOND)));
    }
}
