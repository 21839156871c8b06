package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.EventClass;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.NodeStats.Count;
import org.clusterarium.embeddednode.core.SlotUsage;
import org.clusterarium.embeddednode.core.Transaction;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.CommandEvents;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.clusterarium.embeddednode.data.keyspace.ExpiryMode;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/** Looks a command up, decides whether it may run, runs it and propagates what it changed (processCommand and call of server.c). */
final class Dispatcher implements CommandRunner {
    private static final long NANOS_PER_MICRO = 1000;
    private static final byte[][] NOTHING = {};
    private static final byte[] DEL = Arguments.bytes("DEL");
    private static final byte[] HDEL = Arguments.bytes("HDEL");

    private final Kernel kernel;
    final CommandTable table;
    private final Gate gate;
    private final Transactions transactions;
    private final Execution execution;
    private final Execution inTransaction;

    /** Executes the commands of other clients in the middle of a slow script. */
    private final Execution duringSlowScript;
    /** When the previous command ended. It serves as the next one's start time, so each command needs only one clock reading. */
    private long lastCommandEndNanos;

    Dispatcher(Kernel kernel, CommandTable table, Transactions transactions) {
        this.kernel = kernel;
        this.table = table;
        this.execution = new Execution(kernel, false);
        this.inTransaction = new Execution(kernel, true);
        this.duringSlowScript = new Execution(kernel, false);
        this.transactions = transactions;
        this.gate = new Gate(kernel, this::find);

        kernel.blocked.wire(this::runAgain, this::redirection);
        kernel.keyspace().onExpired((db, key) -> {
            kernel.propagation.add(db, new byte[][] {DEL, key});
            touched(db, key);
        });
        kernel.keyspace().onExpiredFields((db, key, fields) -> {
            List<byte[]> command = new ArrayList<>(List.of(HDEL, key));
            command.addAll(fields);
            kernel.propagation.add(db, command.toArray(byte[][]::new));
            touched(db, key);
            new CommandEvents(kernel.keyspace(), db).removed(EventClass.HASH, "hexpired", key);
        });
        kernel.keyspace().onStored(this::touched);
    }

    private void touched(int db, byte[] key) {
        transactions.watched().touched(db, key);
        if (!kernel.blocked.isEmpty()) {
            kernel.blocked.changed(db, List.of(key));
        }
    }

    Gate gate() {
        return gate;
    }

    /** Reads the clock at the start of a step, for timing its first command. */
    void begin() {
        lastCommandEndNanos = kernel.host().nanoTime();
    }

    /** The command or sub-command of that call, null when there is none. */
    @Nullable
    Command find(byte[][] args) {
        return table.ofCall(args);
    }

    /** Looks up a client's command and records its name for CLIENT LIST, even if it is then refused. */
    private @Nullable Command findAndRecord(Client client, byte[][] args) {
        Command command = find(args);
        client.lastCommand =
                command == null ? Client.NO_COMMAND : command.spec().name();
        return command;
    }

    /** The keys of a command, none for an unknown one. */
    List<byte[]> keysOf(byte[][] args) {
        Command command = find(args);
        return command == null ? List.of() : command.keys(args);
    }

    @Override
    public void prefetch(Client client, List<byte[][]> commands) {
        kernel.keyspace().db(client.db).prefetch(commands);
    }

    @Override
    public boolean dispatch(Client client, byte[][] args) {
        Command command = findAndRecord(client, args);
        if (command == null) {
            rejectUnknown(client, args);
            return true;
        }
        kernel.memory.evict();
        Command effectiveCommand = kernel.scripts.withDeclaredFlags(command, args);
        String refusal = gate.refusal(client, command, effectiveCommand, args);
        if (refusal == null && gate.mustWait(client, effectiveCommand)) {
            return false;
        }
        boolean wasAsking = client.asking;
        Transaction transaction = client.transaction;
        if (refusal != null) {
            command.countRejected();
            refuse(client, command, refusal);
        } else if (transaction != null && !command.isNeverQueued) {
            int mark = client.reply().length();
            Transactions.queue(client, transaction, effectiveCommand, args);
            suppressIfAsked(client, mark);
        } else {
            run(client, command, args);
        }
        if (!kernel.blocked.isEmpty() && !kernel.scripts.isRunning()) {
            kernel.blocked.serve();
        }
        // CLIENT CACHING and ASKING apply only to the next command, or to the next whole transaction
        if (client.tracking != null
                && client.transaction == null
                && !command.spec().name().startsWith("client|")) {
            client.tracking.exception = false;
        }
        if (wasAsking && client.transaction == null) {
            client.asking = "asking".equals(command.spec().name());
        }
        return true;
    }

    /** A refused EXEC ends its transaction; another refused command makes it fail later (rejectCommand, server.c). */
    private void refuse(Client client, Command command, String refusal) {
        String text = refusal;
        if (command.isExec) {
            transactions.forget(client);
            if (!Gate.isRedirection(refusal)) {
                String reason = refusal.startsWith("ERR ") ? refusal.substring(4) : refusal;
                text = "EXECABORT Transaction discarded because of: " + reason;
            }
        }
        reject(client, text);
    }

    /** Runs a command of the master link or of a file, which may come from a newer server. */
    void execute(Client client, byte[][] args) {
        long errors = kernel.stats().get(Count.TOTAL_ERROR_REPLIES);
        try {
            NewerWrites.translate(args, kernel.keyspace()).forEach(command -> executeUnchecked(client, command));
        } catch (CommandError malformed) {
            reject(client, malformed.text());
        }
        long failed = kernel.stats().get(Count.TOTAL_ERROR_REPLIES) - errors;
        kernel.stats().add(Count.UNEXPECTED_ERROR_REPLIES, Math.max(0, failed));
    }

    /** Checks only that the command exists and has the right number of arguments. */
    private void executeUnchecked(Client client, byte[][] args) {
        Command command = findAndRecord(client, args);
        if (command == null) {
            rejectUnknown(client, args);
        } else if (!command.acceptsCount(args.length)) {
            reject(client, CommandError.arity(command.spec().name()).text());
        } else {
            run(client, command, args);
            kernel.blocked.serve();
        }
    }

    private void run(Client client, Command command, byte[][] args) {
        int mark = client.reply().length();
        client.running = args;
        call(kernel.scripts.isRunning() ? duringSlowScript : execution, client, command, args);
        kernel.tracking.sendFlush();
        client.running = NOTHING;
        suppressIfAsked(client, command.repliesWithMessages ? client.reply().length() : mark);
        if (!client.pushes.isEmpty()) {
            client.pushes.forEach(client.reply()::raw);
            client.pushes.clear();
        }
    }

    /** Runs the command of a blocked client, which was checked when it came. */
    private void runAgain(Client client, byte[][] args) {
        Command command = find(args);
        if (command != null) {
            run(client, command, args);
        }
    }

    private @Nullable String redirection(Client client, byte[][] args) {
        Command command = find(args);
        return command == null ? null : gate.redirection(client, command, args);
    }

    /** Runs a command of a transaction, which was checked when it was queued. */
    void runQueued(Client client, byte[][] args) {
        Command command = find(args);
        String refusal = command == null ? null : kernel.access().refusal(client, command, args, true);
        if (refusal != null) {
            client.reply().error(refusal);
            kernel.stats().error("NOPERM");
        } else if (command != null) {
            call(inTransaction, client, command, args);
        }
    }

    void call(Execution call, Client client, Command command, byte[][] args) {
        ReplyWriter reply = client.reply();
        int mark = reply.length();
        kernel.keyspace().mode(gate.expiryMode(client));

        kernel.stats().commands.add(1);
        int db = client.db;
        // monitors see a script before its commands, and EXEC after them
        if (!kernel.monitors.isEmpty() && command.runsScript) {
            kernel.monitors.executed(client, db, command, args);
        }
        if (command.isWrite && kernel.keyspace().hasSnapshot()) {
            kernel.keyspace().beforeChange(db, command.keys(args));
        }
        long began = lastCommandEndNanos;
        call.run(client, command, args);
        lastCommandEndNanos = kernel.host().nanoTime();
        long nanos = lastCommandEndNanos - began + call.sleptNanos;
        String error = reply.errorCodeAt(mark);
        command.countCall(error != null, nanos);
        if (kernel.usage() != null && client.scriptCaller == null) {
            countUsage(command, args, nanos, reply.length() - mark);
        }
        if (error != null && call.countsError()) {
            kernel.stats().error(error);
        }
        if (!kernel.monitors.isEmpty() && !command.runsScript) {
            kernel.monitors.executed(client, db, command, args);
        }
        Client origin = client.scriptCaller == null ? client : client.scriptCaller;
        kernel.slowLog.executed(origin, command, args, nanos / NANOS_PER_MICRO);
        kernel.latency.executed(command, nanos);
        if (client.tracking != null) {
            kernel.tracking.executed(client, client.tracking, command, command.keys(args));
        }
        reportChanges(call, db, command, args);
    }

    /** Reports a command's changes to WATCH, blocked clients, keyspace event subscribers, replicas and the AOF. */
    private void reportChanges(Execution call, int db, Command command, byte[][] args) {
        Client client = call.client();
        if (call.hasChanges() && kernel.events.isEnabled()) {
            new CommandEvents(kernel.keyspace(), db).executed(command, args, call.instead());
        }
        if (call.breaksWatches()) {
            transactions.changed(db, command, args, call.unchangedKey);
        }
        if (call.hasChanges() && !kernel.blocked.isEmpty() && command.wakesBlockedClients) {
            kernel.blocked.changed(db, command.keys(args));
        }
        if (call.isForReplicas()) {
            kernel.propagation.add(client.db, args, false, call.toReplicas);
        } else if (call.propagates()) {
            propagate(call, client, args);
        }
    }

    private void countUsage(Command command, byte[][] args, long nanos, int replyBytes) {
        SlotUsage usage = kernel.usage();
        List<byte[]> keys = usage != null && usage.isOn() ? command.keys(args) : List.of();
        if (usage != null && !keys.isEmpty()) {
            usage.count(HashSlot.of(keys.get(0)), args, nanos, replyBytes);
        }
    }

    private void propagate(Execution call, Client client, byte[][] args) {
        List<byte[][]> instead = call.instead();
        if (instead.isEmpty()) {
            kernel.propagation.add(client.db, args, call.toAof, call.toReplicas);
        } else {
            kernel.atomically(() -> instead.forEach(
                    command -> kernel.propagation.add(client.db, command, call.toAof, call.toReplicas)));
        }
        client.lastWriteOffset = kernel.replication().offset();
    }

    /** Discards the reply after the mark if CLIENT REPLY has turned replies off. */
    static void suppressIfAsked(Client client, int mark) {
        if (client.replyMode != Client.ReplyMode.ON) {
            suppress(client, mark);
        }
    }

    private static void suppress(Client client, int mark) {
        client.reply().truncate(mark);
        if (client.replyMode == Client.ReplyMode.SKIP_NEXT) {
            client.replyMode = Client.ReplyMode.SKIP;
        } else if (client.replyMode == Client.ReplyMode.SKIP) {
            client.replyMode = Client.ReplyMode.ON;
        }
    }

    void reject(Client client, String error) {
        reject(client, Arguments.bytes(error));
    }

    private void reject(Client client, byte[] error) {
        if (client.transaction != null) {
            client.transaction.aborted = true;
        }
        int mark = client.reply().length();
        client.reply().error(error);
        String code = client.reply().errorCodeAt(mark);
        kernel.stats().error(code == null ? "ERR" : code);
        suppressIfAsked(client, mark);
    }

    private void rejectUnknown(Client client, byte[][] args) {

        byte[] error = UnknownCommand.answer(kernel, table, client, args);
        if (error != null) {
            reject(client, error);
        }
    }

    /** What happens to expired keys outside of commands. */
    ExpiryMode idleExpiryMode() {
        return gate.expiryMode(null);
    }
}
