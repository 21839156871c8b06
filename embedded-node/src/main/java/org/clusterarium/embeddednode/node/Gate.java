package org.clusterarium.embeddednode.node;

import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ReplicationService;
import org.clusterarium.embeddednode.core.Transaction;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.CommandList;
import org.clusterarium.embeddednode.data.command.UnsupportedCommands;
import org.clusterarium.embeddednode.data.keyspace.ExpiryMode;
import org.jspecify.annotations.Nullable;

/** Decides whether a client may run a command now. Performs the checks of processCommand (server.c) in the same order. */
final class Gate {
    static final String OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'.";
    static final String STALE = "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";

    private final Kernel kernel;
    private static final Set<String> REDIRECTIONS = Set.of("MOVED", "ASK", "CLUSTERDOWN", "CROSSSLOT", "TRYAGAIN");
    private static final CommandSpec WRITING_EXEC =
            CommandList.command("exec", call -> {}).withFlags(Set.of(CommandFlag.WRITE));

    private final NodeConfig config;
    private final Function<byte[][], @Nullable Command> lookup;

    Gate(Kernel kernel, Function<byte[][], @Nullable Command> lookup) {
        this.kernel = kernel;
        this.config = kernel.config();
        this.lookup = lookup;
    }

    /** The first checks of every kind of server: argument count and authentication. Returns the error, or null if both pass. */
    static @Nullable String callerRefusal(ServerFrame server, Client client, Command command, byte[][] args) {
        if (!command.acceptsCount(args.length)) {
            return CommandError.arity(command.spec().name()).text();
        }
        boolean unauthenticated = !client.authenticated
                && !command.needsNoAuthentication
                && !server.access().isOpen();
        return unauthenticated ? "NOAUTH Authentication required." : null;
    }

    /**
     * Returns the error line without its dash, or null if the command may run.
     *
     * @param listed the command as the command table and the ACL rules define it
     * @param command the command with the flags of its script, if it runs one
     */
    @Nullable
    String refusal(Client client, Command listed, Command command, byte[][] args) {
        String caller = callerRefusal(kernel, client, command, args);
        if (caller != null) {
            return caller;
        }
        if (client.transaction != null && command.forbiddenInTransactions) {
            return "ERR Command not allowed inside a transaction";
        }
        String refusal = kernel.access().refusal(client, listed, args, false);
        if (refusal == null && command.isUnsupported) {
            refusal = UnsupportedCommands.refusal(command.spec().name());
        }
        if (refusal == null) {
            refusal = redirection(client, command, args);
        }
        return refusal == null ? stateRefusal(client, command) : refusal;
    }

    /** The checks that follow the routing: whether the node, as it is now, can run a command that is its own to serve. */
    @Nullable
    String stateRefusal(Client client, Command command) {
        String refusal = needsMemory(client, command) && kernel.memory.isOverLimit() ? OUT_OF_MEMORY : null;
        String persistenceError = refusal == null ? kernel.persistence().refusalOfWrites() : null;
        if (persistenceError != null && isRefusedAfterFailedSave(client, command)) {
            refusal = persistenceError;
        }
        if (refusal == null) {
            refusal = replicationRefusal(client, command);
        }
        if (refusal == null) {
            refusal = subscriberRefusal(client, command);
        }
        if (refusal == null && kernel.persistence().isLoading() && !allowedWhileLoading(client, command)) {
            refusal = "LOADING Redis is loading the dataset in memory";
        }
        if (refusal == null && kernel.scripts.isRunning() && !command.spec().is(CommandFlag.ALLOW_BUSY)) {
            refusal = kernel.scripts.busy();
        }
        if (refusal == null && (client.isReplica || client.isMonitor) && command.touchesKeyspace) {
            refusal = "ERR Replica can't interact with the keyspace";
        }
        return refusal;
    }

    /** Returns the cluster's redirection error, or null if this node serves the command. EXEC is routed by the keys of all queued commands. */
    @Nullable
    String redirection(Client client, Command command, byte[][] args) {
        ClusterService cluster = kernel.cluster();
        if (cluster == null) {
            return null;
        }
        Transaction transaction = client.transaction;
        if (command.isExec && transaction != null) {
            return cluster.redirect(
                    client, transaction.writes ? WRITING_EXEC : command.spec(), Transactions.keys(transaction, lookup));
        }
        return command.hasKeys() ? cluster.redirect(client, command.spec(), command.keys(args)) : null;
    }

    /** Whether an error comes from cluster routing: MOVED, ASK, CLUSTERDOWN, CROSSSLOT or TRYAGAIN. */
    static boolean isRedirection(String refusal) {
        return REDIRECTIONS.contains(refusal.substring(0, Math.max(0, refusal.indexOf(' '))));
    }

    private @Nullable String replicationRefusal(Client client, Command command) {
        boolean writes = command.isWrite || isExecThat(client, command, transaction -> transaction.writes);
        String refusal = writes ? roleRefusalOfWrites() : null;
        if (refusal != null || !isStale()) {
            return refusal;
        }
        return command.allowedWhenStale && !isExecThat(client, command, transaction -> transaction.needsFreshData)
                ? null
                : STALE;
    }

    /** Returns the READONLY or NOREPLICAS error if this node refuses writes, otherwise null. */
    @Nullable
    String roleRefusalOfWrites() {
        ReplicationService replication = kernel.replication();
        if (replication.isReplica()) {
            return config.get(Directives.REPLICA_READ_ONLY)
                    ? "READONLY You can't write against a read only replica."
                    : null;
        }
        long wanted = config.get(Directives.MIN_REPLICAS_TO_WRITE);
        boolean guarded = wanted > 0 && config.get(Directives.MIN_REPLICAS_MAX_LAG) > 0;
        return guarded && replication.goodReplicas() < wanted ? "NOREPLICAS Not enough good replicas to write." : null;
    }

    /** Whether this is a replica that has lost its master and must not serve old data. */
    boolean isStale() {
        return kernel.replication().isReplica()
                && !config.get(Directives.REPLICA_SERVE_STALE_DATA)
                && !kernel.replication().masterLinkUp();
    }

    static @Nullable String subscriberRefusal(Client client, Command command) {
        boolean restricted = client.isSubscriber() && client.reply().protocol() == 2;
        return !restricted || command.isForSubscribers
                ? null
                : "ERR Can't execute '" + command.spec().name()
                        + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context";
    }

    private static boolean isRefusedAfterFailedSave(Client client, Command command) {
        return command.isWrite
                || isExecThat(client, command, transaction -> transaction.writes)
                || command.spec().name().equals("ping");
    }

    /** Whether the command is refused when memory is full. That includes every queued command, because it makes the transaction grow. */
    private static boolean needsMemory(Client client, Command command) {
        return command.needsMemory
                || (client.transaction != null && !command.isNeverQueued)
                || isExecThat(client, command, transaction -> transaction.needsMemory);
    }

    private static boolean allowedWhileLoading(Client client, Command command) {
        return command.allowedWhileLoading && !isExecThat(client, command, transaction -> transaction.needsLoadedData);
    }

    private static boolean isExecThat(Client client, Command command, Predicate<Transaction> does) {
        return command.isExec && client.transaction != null && does.test(client.transaction);
    }

    /** Whether clients are paused for this kind of command. */
    boolean mustWait(Client client, Command command) {
        return !client.isReplica
                && !client.isMasterLink
                && kernel.clients()
                        .isPaused(command.mayReplicate
                                || isExecThat(client, command, transaction -> transaction.mayReplicate));
    }

    /** How lookups treat expired keys; the client is null for the timer. A write pause must leave the dataset unchanged (expireIfNeeded). */
    ExpiryMode expiryMode(@Nullable Client client) {
        if ((client != null && client.isMasterLink) || kernel.persistence().isLoading()) {
            return ExpiryMode.IGNORE;
        }
        boolean paused = kernel.clients().writesPaused();
        return paused || kernel.replication().isReplica() ? ExpiryMode.HIDE : ExpiryMode.DELETE;
    }
}
