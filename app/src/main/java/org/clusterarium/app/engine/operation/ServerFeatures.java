package org.clusterarium.app.engine.operation;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.preview.MoveRates;

/**
 * The features, memory and settings that one server reports.
 *
 * @param migrations CLUSTER subcommands for atomic slot migration
 * @param traits what it has shown that matters for the defects of slot moves
 * @param functions the code of its function libraries by name; empty if not reported
 * @param databases number of databases; 1 in cluster mode, except with {@code cluster-databases} of Valkey 9; the number in use if not reported
 * @param filled highest database number in use, plus 1
 * @param tells whether it reports its number of databases
 * @param usedBytes memory in use; 0 if not reported
 * @param roomBytes memory left below {@code maxmemory}; {@link Long#MAX_VALUE} without a limit
 * @param evicts whether its {@code maxmemory-policy} evicts keys at the limit; otherwise it refuses writes
 * @param keys key count of all databases
 * @param nodeTimeoutMillis its {@code cluster-node-timeout}; {@link Long#MAX_VALUE} if not reported
 * @param refusals why it refuses writes, if it does
 * @param runId the {@code run_id} of its process; empty if not reported
 * @param replicationId its {@code master_replid}
 */
public record ServerFeatures(
        KeyFormat format,
        Set<String> migrations,
        Set<Trait> traits,
        Map<String, String> functions,
        int databases,
        int filled,
        boolean tells,
        long usedBytes,
        long roomBytes,
        boolean evicts,
        long keys,
        long nodeTimeoutMillis,
        Set<WriteObstacle> refusals,
        String runId,
        Optional<String> replicationId) {
    /** What a server is used for, or how it is set up. */
    enum Trait {
        RUNS_MSETEX,
        /** Its command statistics show both, so scripts may run inside transactions. */
        RUNS_SCRIPTS_AND_TRANSACTIONS,
        /** It has {@code min-replicas-to-write}. */
        NEEDS_REPLICAS,
        HAS_BLESS,
        LACKS_COPY_COMMAND
    }

    /** Asks how often each command has run. */
    public static final NodeCommand COMMAND_COUNTS = NodeCommand.of("INFO", "commandstats");

    /** Lists the function libraries; {@link #libraries} parses the reply. */
    public static final NodeCommand LIBRARIES = NodeCommand.of("FUNCTION", "LIST", "WITHCODE");

    /** The features assumed for a server that refuses the queries or was not asked. */
    static final ServerFeatures UNKNOWN = new ServerFeatures(
            KeyFormat.UNKNOWN,
            Set.of(),
            Set.of(),
            Map.of(),
            1,
            1,
            false,
            0,
            Long.MAX_VALUE,
            false,
            0,
            Long.MAX_VALUE,
            Set.of(),
            "",
            Optional.empty());

    /** Atomic slot migration sends large values as these commands. A target that has renamed one of them drops the keys. */
    private static final List<String> COPY_COMMANDS = List.of(
            "SET", "RPUSH", "SADD", "ZADD", "HMSET", "HPEXPIREAT", "XADD", "XSETID", "XGROUP", "XCLAIM", "PEXPIREAT");

    /** The commands that ask a server for its features. Send them together, and give the replies to {@link #of}. */
    static final List<NodeCommand> QUESTIONS = Stream.concat(
                    Stream.of(
                            MasterProbes.SLOT_MOVE_QUESTION,
                            NodeCommand.of("INFO"),
                            NodeCommand.of("CONFIG", "GET", "cluster-databases"),
                            NodeCommand.of("CONFIG", "GET", "cluster-node-timeout"),
                            NodeCommand.of("CONFIG", "GET", "databases"),
                            COMMAND_COUNTS,
                            LIBRARIES,
                            KeyFormat.QUESTION,
                            NodeCommand.of(
                                    "COMMAND",
                                    Stream.concat(Stream.of("INFO"), COPY_COMMANDS.stream())
                                            .toArray(String[]::new))),
                    WriteCheck.SETTINGS.stream().map(setting -> NodeCommand.of("CONFIG", "GET", setting)))
            .toList();

    private static final int FIRST_SETTING = QUESTIONS.size() - WriteCheck.SETTINGS.size();

    /** Commands that run a script, as INFO counts them. */
    private static final List<String> SCRIPTS = List.of("cmdstat_eval", "cmdstat_evalsha");

    /** @param replies to {@link #QUESTIONS}, in that order */
    static ServerFeatures of(List<NodeReply> replies) {
        InfoReply info = InfoReply.of(replies.get(1));
        SortedMap<Integer, Long> keys = info.keysByDatabase();
        int usedDatabases = keys.isEmpty() ? 1 : keys.lastKey() + 1;
        boolean isStandalone = info.number("cluster_enabled").orElse(1) == 0;
        NodeReply databasesReply = replies.get(isStandalone ? 4 : 2);
        int databases = (int) Math.max(usedDatabases, databasesReply.parameter().orElse(1L));
        Map<String, String> settings = ServerQuery.settings(replies.subList(FIRST_SETTING, replies.size()));
        return new ServerFeatures(
                KeyFormat.of(info, replies.get(7)),
                MasterProbes.slotMoveCommands(replies.get(0)),
                traits(info, InfoReply.of(replies.get(5)), replies.get(8), settings),
                libraries(replies.get(6)),
                databases,
                usedDatabases,
                databasesReply instanceof NodeReply.Array,
                info.number("used_memory").orElse(0),
                room(info),
                info.text("maxmemory_policy")
                        .filter(policy -> !policy.equals("noeviction"))
                        .isPresent(),
                keys.values().stream().mapToLong(Long::longValue).sum(),
                replies.get(3).parameter().orElse(Long.MAX_VALUE),
                WriteCheck.refusals(ServerState.of(NodeInfo.of(info), false), settings),
                info.text("run_id").orElse(""),
                info.text("master_replid"));
    }

    private static Set<Trait> traits(
            InfoReply info, InfoReply commandStats, NodeReply copyCommands, Map<String, String> settings) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (countsMsetex(commandStats)) {
            traits.add(Trait.RUNS_MSETEX);
        }
        if (runsScriptsInTransactions(commandStats)) {
            traits.add(Trait.RUNS_SCRIPTS_AND_TRANSACTIONS);
        }
        if (WriteCheck.wantedReplicas(settings) > 0) {
            traits.add(Trait.NEEDS_REPLICAS);
        }
        if (Bless.count(info).isPresent()) {
            traits.add(Trait.HAS_BLESS);
        }
        if (lacksCopyCommand(copyCommands)) {
            traits.add(Trait.LACKS_COPY_COMMAND);
        }
        return traits;
    }

    /** Whether the reply to {@link #COMMAND_COUNTS} shows a run of MSETEX. A call that an ACL has rejected writes nothing, and does not count. */
    public static boolean countsMsetex(InfoReply commandStats) {
        return commandStats.part("cmdstat_msetex", "calls").orElse(0) > 0;
    }

    boolean has(KnownDefect defect) {
        return version().filter(defect::affects).isPresent();
    }

    private static boolean lacksCopyCommand(NodeReply described) {
        return described.items().size() == COPY_COMMANDS.size()
                && described.items().stream()
                        .anyMatch(command -> command.items().isEmpty());
    }

    Optional<ReportedVersion> version() {
        return format.version();
    }

    /** The code of each function library by its name; none from servers before 7.0. */
    public static Map<String, String> libraries(NodeReply reply) {
        Map<String, String> libraries = new LinkedHashMap<>();
        for (NodeReply library : reply.items()) {
            Map<String, NodeReply> fields = library.fields();
            if (fields.get("library_name") instanceof NodeReply.Text name
                    && fields.get("library_code") instanceof NodeReply.Text code) {
                libraries.put(name.exact(), code.exact());
            }
        }
        return libraries;
    }

    private static long room(InfoReply info) {
        long maxMemory = info.number("maxmemory").orElse(0);
        return maxMemory > 0
                ? Math.max(0, maxMemory - info.number("used_memory").orElse(0))
                : Long.MAX_VALUE;
    }

    /** Whether the server may run scripts inside transactions: its command statistics show both. */
    private static boolean runsScriptsInTransactions(InfoReply commandStats) {
        return commandStats.text("cmdstat_exec").isPresent()
                && SCRIPTS.stream().anyMatch(script -> commandStats.text(script).isPresent());
    }

    /** Whether a key could be so big that MIGRATE blocks the server for longer than the node timeout. */
    boolean mayHoldKeyThatStalls() {
        return MoveRates.millisOfKey(usedBytes, false) >= nodeTimeoutMillis;
    }
}
