package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ServerState.RepeatedImport;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Probes a master for conditions that INFO does not show, each with a few commands. Methods that ask the server block. */
public final class MasterProbes {
    private static final List<String> SLOT_MOVES = List.of("MIGRATION", "MIGRATESLOTS");

    /** What to ask a server for {@link #slotMoveCommands}. */
    public static final NodeCommand SLOT_MOVE_QUESTION = NodeCommand.of(
            "COMMAND",
            Stream.concat(
                            Stream.of("INFO"),
                            SLOT_MOVES.stream().map(name -> "cluster|" + name.toLowerCase(Locale.ROOT)))
                    .toArray(String[]::new));

    private static final NodeCommand SETSLOT_DOCS = NodeCommand.of("COMMAND", "DOCS", "cluster|setslot");

    /** Number of retries from which an import counts as stuck. A target that is about to succeed has failed less often. */
    private static final long MIN_ATTEMPTS = 3;

    /** Matches a paused client in CLIENT LIST: one that is blocked, but not by a command that waits for data, replicas or the threads of a module. */
    static final Pattern PAUSED = Pattern.compile(
            "(?m)^(?=.* flags=\\S*b)(?!.* cmd=(b[lrz]\\w+|xread\\w*|wait\\w*|migrate|debug|module|shutdown|client|cluster|s?flush\\w*|\\w+\\.\\w+|(?i:vadd|vsim))\\b).* cmd=\\w");

    /** Matches INFO commandstats if CLIENT PAUSE may have been run, or FAILOVER, which pauses too. Servers before 7.0 count all subcommands of CLIENT as one. */
    private static final Pattern PAUSED_ONCE = Pattern.compile("(?m)^cmdstat_(client(\\|pause)?|failover):");

    /** Number of samples. Clients write and delete meanwhile, so only a difference that appears in every sample counts. */
    private static final int SAMPLES = 3;

    private static final NodeCommand KEYSPACE = NodeCommand.of("INFO", "keyspace");
    private static final NodeCommand STATE = NodeCommand.of("CLUSTER", "INFO");
    /** CLUSTER INFO fields that show a running atomic slot migration or its cleanup. During these, keys are hidden on purpose. */
    private static final List<String> ACTIVE_TASK_FIELDS =
            List.of("cluster_slot_migration_active_tasks", "cluster_slot_migration_active_trim_running");

    /** How long the probe script may take to reach the server. Its connection closes after a second. */
    private static final Duration PROBE_HEAD_START = Duration.ofMillis(500);

    private MasterProbes() {}

    /**
     * Returns how many keys a master counts, but shows in none of its slots ({@link KnownDefect#KEYS_HIDDEN}); 0 also if that is unknown.
     *
     * @param master as it describes itself
     */
    public static long hiddenKeys(
            ClusterGateway gateway, Time time, NodeAddress address, ClusterNode master, ReportedVersion version) {
        if (!KnownDefect.KEYS_HIDDEN.affects(version)) {
            return 0;
        }
        NodeQueries questions = new NodeQueries(gateway, time, ExchangeListener.NONE);
        long hidden = Long.MAX_VALUE;
        for (int sample = 0; sample < SAMPLES && hidden > 0; sample++) {
            hidden = Math.min(hidden, sampleHiddenKeys(questions, address, master));
        }
        return hidden > 0 && hasSameSlots(questions, address, master) ? hidden : 0;
    }

    /** Whether a master still has the slots that it had before the samples. During a reshard, the keys of its new slots would count as hidden. */
    private static boolean hasSameSlots(NodeQueries questions, NodeAddress address, ClusterNode master) {
        return questions
                .ask(address, NodeCommand.of("CLUSTER", "NODES"))
                .text()
                .flatMap(text -> ClusterNodesParser.parse(text).node(master.id()))
                .filter(now ->
                        now.slots().equals(master.slots()) && now.openSlots().equals(master.openSlots()))
                .isPresent();
    }

    private static long sampleHiddenKeys(NodeQueries questions, NodeAddress address, ClusterNode master) {
        long before = InfoReply.of(questions.ask(address, KEYSPACE)).keys();
        if (before == 0) {
            return 0;
        }
        SlotSet owned = master.slots();
        Optional<Long> shown = owned.isEmpty()
                ? Optional.of(0L)
                : SlotStats.of(questions.ask(address, SlotStats.question(owned)))
                        .map(stats -> owned.stream()
                                .mapToLong(slot -> stats.keys(slot).orElse(0))
                                .sum());
        long arriving = master.openSlots().stream()
                .filter(open -> !owned.contains(open.slot()))
                .map(open -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", open.slot()))
                .mapToLong(count -> questions.ask(address, count) instanceof NodeReply.Int keys ? keys.value() : 0)
                .sum();
        long after = InfoReply.of(questions.ask(address, KEYSPACE)).keys();
        return shown.isEmpty() || isMigrating(questions, address)
                ? 0
                : Math.max(0, Math.min(before, after) - shown.get() - arriving);
    }

    private static boolean isMigrating(NodeQueries questions, NodeAddress address) {
        InfoReply state = InfoReply.of(questions.ask(address, STATE));
        return ACTIVE_TASK_FIELDS.stream().anyMatch(task -> state.number(task).orElse(0) > 0);
    }

    /**
     * Returns what keeps this master from accepting writes. A pause must be probed: most servers do not report it, and blocked clients may just wait for data (BLPOP).
     */
    static Set<WriteObstacle> obstacles(NodeQueries questions, NodeObservation master) {
        Set<WriteObstacle> all = new HashSet<>(master.info().obstacles());
        if (!all.contains(WriteObstacle.PAUSED)
                && !all.contains(WriteObstacle.UNTOLD)
                && isPaused(questions, questions.time(), master.address(), all.contains(WriteObstacle.CLIENTS_WAIT))
                        .orElse(false)) {
            all.add(WriteObstacle.PAUSED);
        }

        return all;
    }

    /**
     * Whether a master holds back writes; empty if it has left a question unanswered.
     *
     * @param hasBlockedClients as its INFO says
     */
    public static Optional<Boolean> isPaused(
            ClusterGateway gateway, Time time, NodeAddress node, boolean hasBlockedClients) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        NodeQueries questions = new NodeQueries(gateway, time, new ExchangeListener() {
            @Override
            public void answered(Exchange exchange, NodeReply reply) {
                hasFailed.compareAndSet(false, !reply.answered());
            }
        });
        // a busy server delays the probe too, but then it lists no waiting write afterwards
        boolean isPaused = hasBlockedClients && replyMatches(questions, node, PAUSED, "CLIENT", "LIST")
                ? !letsProbePass(questions, node) && replyMatches(questions, node, PAUSED, "CLIENT", "LIST")
                : isPausedByProbe(questions, node);
        return hasFailed.get() ? Optional.empty() : Optional.of(isPaused);
    }

    /** Probes with a script, but only a server that can pause writes and may have run CLIENT PAUSE. On older ones a migration would take it for a client's. */
    private static boolean isPausedByProbe(NodeQueries questions, NodeAddress node) {
        return replyMatches(questions, node, PAUSED_ONCE, "INFO", "commandstats")
                && probe(questions, node)
                        .filter(probe -> isHeldBack(questions, node, probe))
                        .isPresent();
    }

    /** Whether the server runs the probe script, which no pause allows. Servers keep adding commands that block their client for reasons of their own. */
    private static boolean letsProbePass(NodeQueries questions, NodeAddress node) {
        Optional<NodeCommand> probe = probe(questions, node);
        if (probe.isEmpty()) {
            return false;
        }
        CompletableFuture<Boolean> passes = questions
                .sendOnSeparateConnection(node, probe.get())
                .thenApply(reply ->
                        reply.answered() && !(reply instanceof NodeReply.Error || reply instanceof NodeReply.Nil))
                .exceptionally(refused -> false)
                .toCompletableFuture();
        return questions.time().await(questions.time().within(PROBE_HEAD_START, passes, false));
    }

    /**
     * A harmless command that a write pause holds back; empty if the server cannot pause writes. On Redis 6.2 the script would fail, and would spoil the
     * statistics of EVAL. That version pauses every subcommand of SCRIPT.
     */
    private static Optional<NodeCommand> probe(NodeQueries questions, NodeAddress node) {
        Abilities abilities = Abilities.of(Abilities.QUESTIONS.stream()
                .map(question -> questions.ask(node, question))
                .toList());
        if (!abilities.has(Ability.PAUSE_WRITES)) {
            return Optional.empty();
        }
        return Optional.of(
                abilities.has(Ability.ACL_DRYRUN) ? AclRights.script("ping") : NodeCommand.of("SCRIPT", "EXISTS", "0"));
    }

    private static boolean replyMatches(
            NodeQueries questions, NodeAddress node, Pattern sign, String command, String argument) {
        return questions.ask(node, List.of(NodeCommand.of(command, argument))).stream()
                .anyMatch(reply -> sign.matcher(reply.text().orElse("")).find());
    }

    /**
     * Whether the server holds a probe script back. A write pause also blocks scripts, even one that only reads. A slow network delays the reply too, so the
     * server must list the script as blocked, unless it refuses CLIENT LIST.
     */
    private static boolean isHeldBack(NodeQueries questions, NodeAddress node, NodeCommand command) {
        CompletableFuture<NodeReply> probe = questions
                .sendOnSeparateConnection(node, command)
                .exceptionally(refused -> NodeReply.Text.of(""))
                .toCompletableFuture();
        questions.time().awaitAtMost(PROBE_HEAD_START, probe);
        if (probe.isDone() && !(probe.resultNow() instanceof NodeReply.Nil)) {
            return false;
        }
        NodeReply clients = questions.ask(node, NodeCommand.of("CLIENT", "LIST"));
        boolean isListed = clients instanceof NodeReply.Error
                || PAUSED.matcher(clients.text().orElse("")).find();
        return isListed && questions.time().await(probe) instanceof NodeReply.Nil;
    }

    /** The slot migration that this target repeats without end ({@link KnownDefect#IMPORT_REPEATED}). */
    static Optional<RepeatedImport> repeatedImport(NodeQueries questions, NodeAddress node, ReportedVersion version) {
        return KnownDefect.IMPORT_REPEATED.affects(version)
                ? ServerTask.list(questions.ask(node, NodeCommand.of("CLUSTER", "MIGRATION", "STATUS", "ALL"))).stream()
                        .filter(task -> task.state() == ServerTask.State.RETRYING && task.retries() >= MIN_ATTEMPTS)
                        .map(task -> new RepeatedImport(task.name(), task.slots(), task.retries(), task.message()))
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Whether a master passes SETSLOT on to its replicas (Valkey 8 and later), so that they know of open slots too. Such a server lists a TIMEOUT in the
     * documentation of the command. False also if that cannot be read.
     */
    static boolean sharesOpenSlots(NodeQueries questions, NodeAddress master) {
        return questions.ask(master, List.of(SETSLOT_DOCS)).stream().anyMatch(MasterProbes::namesTimeout);
    }

    private static boolean namesTimeout(NodeReply reply) {
        return reply instanceof NodeReply.Array several
                ? several.items().stream().anyMatch(MasterProbes::namesTimeout)
                : reply.text().filter("TIMEOUT"::equals).isPresent();
    }

    /** Returns the server's CLUSTER subcommands for atomic slot migration: MIGRATION (Redis 8.4 and later), MIGRATESLOTS (Valkey 9 and later). */
    public static Set<String> slotMoveCommands(NodeReply reply) {
        Set<String> known = new TreeSet<>();
        if (reply instanceof NodeReply.Array entries && entries.items().size() == SLOT_MOVES.size()) {
            for (int i = 0; i < SLOT_MOVES.size(); i++) {
                if (entries.items().get(i) instanceof NodeReply.Array) {
                    known.add(SLOT_MOVES.get(i));
                }
            }
        }
        return known;
    }
}
