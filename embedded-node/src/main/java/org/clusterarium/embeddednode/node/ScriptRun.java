package org.clusterarium.embeddednode.node;

import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.ClusterService;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.UnsupportedCommands;
import org.clusterarium.embeddednode.data.script.Script;
import org.clusterarium.embeddednode.data.script.Scripting;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.model.topology.HashSlot;
import org.jspecify.annotations.Nullable;

/** One run of a script: which commands it may send, and what happens when it is slow (script.c). */
final class ScriptRun extends ScriptWatchdog implements ScriptServer {
    private static final int ARGUMENT_BYTES = 32;

    private final Client caller;
    private final byte[][] command;
    private final Script script;
    private final boolean readOnlyCommand;
    private final boolean overMemoryLimit;

    /** Sends the commands of the script, with the rights of the caller. */
    private final Client client;

    private final Execution execution = new Execution(kernel, true);
    private boolean written;
    private boolean isReportedSlow;
    private boolean killed;
    private long heldBytes;
    /** The one slot that a script with flags may use in a cluster: that of its first declared key, or else of the first key it uses. -1 until known. */
    private int slot = -1;

    ScriptRun(Kernel kernel, ScriptHost host, CommandCall call, Script script, boolean readOnlyCommand) {
        super(kernel, host);
        this.caller = call.client();
        this.command = call.args();
        this.script = script;
        this.readOnlyCommand = readOnlyCommand;
        this.overMemoryLimit = !caller.isMasterLink && kernel.memory.isOverLimit();
        client = caller.forScript();
        client.reply().shortestDoubles(kernel.config().get(Directives.ANSWER_AS).isNewerThanRedis7());
        // EVAL and FCALL have the number of keys at index 2, followed by the keys
        if (kernel.cluster() != null && Decimal.toLong(command[2]) > 0) {
            slot = HashSlot.of(command[3]);
        }
    }

    /** Returns the error if the script must not start, otherwise null. The {@link Gate} checks most of this, but not for a script in a transaction. */
    @Nullable
    String refusal() {
        Gate gate = kernel.dispatcher().gate();
        if (!caller.isMasterLink && gate.isStale() && !script.has(ScriptFlag.ALLOW_STALE)) {
            return Gate.STALE;
        } else if (script.flags() == null || script.has(ScriptFlag.NO_WRITES)) {
            return null;
        }
        String refusal = writeRefusal();
        if (refusal == null && readOnlyCommand) {
            refusal = "ERR Can not execute a script with write flag using *_ro command.";
        }
        return refusal == null && overMemoryLimit && !script.has(ScriptFlag.ALLOW_OOM)
                ? "OOM allow-oom flag is not set on the script, can not run it when used memory > 'maxmemory'"
                : refusal;
    }

    boolean hasWritten() {
        return written;
    }

    Scripting.Running running() {
        return new Scripting.Running(script, command, elapsedMillis());
    }

    void kill(Script.Kind kind) {
        if (caller.isMasterLink) {
            throw new CommandError(
                    "UNKILLABLE The busy script was sent by a master instance in the context of replication and cannot be killed.");
        } else if (written) {
            throw new CommandError(
                    "UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait the "
                            + "script termination or kill the server in a hard way using the SHUTDOWN NOSAVE command.");
        } else if (kind != script.kind()) {
            throw new CommandError(script.kind().busy());
        }
        killed = true;
    }

    @Override
    void running(long millis) {
        long threshold = kernel.config().get(Directives.BUSY_REPLY_THRESHOLD);
        if (threshold == 0 || millis < threshold) {
            return;
        }
        if (!isReportedSlow) {
            isReportedSlow = true;
            log(
                    LogLevel.WARNING,
                    "Slow script detected: still in execution after " + millis
                            + " milliseconds. You can try killing the script using the " + script.kind()
                            + " KILL command. Script name is: " + script.name() + ".");
        }
        host.serveWhileBusy(kernel.takeEffects(), caller.id(), RedisNodeCore::isAdmittedWhileBusy);
        // discard the effects of the nested steps: they have already been carried out
        kernel.takeEffects();
        if (killed) {
            log(LogLevel.WARNING, "Lua script killed by user with SCRIPT KILL.");
            throw new ScriptException("ERR Script killed by user with SCRIPT KILL...");
        }
    }

    @Override
    public Supervisor supervisor() {
        return this;
    }

    @Override
    public byte[] call(byte[][] args) {
        Dispatcher dispatcher = kernel.dispatcher();
        Command called = dispatcher.find(args);
        String refusal = called == null ? "ERR Unknown Redis command called from script" : refusal(called, args);
        if (refusal != null) {
            dispatcher.reject(client, refusal);
            if (called != null) {
                called.countRejected();
            }
        } else if (called != null) {
            written |= called.isWrite;
            dispatcher.call(execution, client, called, args);
            if (caller.tracking != null) {
                kernel.tracking.executed(caller, caller.tracking, called, trackedKeys(called, args));
            }
            if (called.mayReplicate || !kernel.monitors.isEmpty()) {
                countHeldBytes(args);
            }
        }
        return client.reply().take();
    }

    /** Redis 7.0 tracks the keys that a script declares, later servers those that it reads. */
    private List<byte[]> trackedKeys(Command called, byte[][] args) {
        return kernel.config().get(Directives.ANSWER_AS).isNewerThanRedis7()
                ? called.keys(args)
                : kernel.keysOf(command);
    }

    /** Counts the bytes of a command that stays buffered for replicas, subscribers and monitors until the script ends. */
    private void countHeldBytes(byte[][] args) {
        for (byte[] argument : args) {
            heldBytes += ARGUMENT_BYTES + argument.length;
        }
    }

    /** The checks of scriptCall (script.c) in its order. */
    private @Nullable String refusal(Command called, byte[][] args) {
        if (called.isUnsupported && !called.forbiddenInScripts) {
            return UnsupportedCommands.refusal(called.spec().name());
        } else if (!called.acceptsCount(args.length)) {
            return "ERR Wrong number of args calling Redis command from script";
        } else if (called.forbiddenInScripts && !kernel.debug.allowsInScripts(called)) {
            return "ERR This Redis command is not allowed from script";
        } else if (!called.allowedWhenStale
                && !caller.isMasterLink
                && kernel.dispatcher().gate().isStale()) {
            return "ERR Can not execute the command on a stale replica";
        }
        String refusal = kernel.access().refusalInScript(caller, called, args);
        if (refusal == null && called.mayReplicate && (readOnlyCommand || script.has(ScriptFlag.NO_WRITES))) {
            refusal = "ERR Write commands are not allowed from read-only scripts.";
        }
        // check only before the first write: a script that has written must be able to finish
        if (refusal == null && called.isWrite && !written) {
            refusal = writeRefusal();
        }
        if (refusal == null && called.needsMemory && overMemoryLimit && !written && !script.has(ScriptFlag.ALLOW_OOM)) {
            refusal = Gate.OUT_OF_MEMORY;
        }
        return refusal == null ? clusterRefusal(called, args) : refusal;
    }

    private @Nullable String writeRefusal() {
        if (caller.isMasterLink) {
            return null;
        }
        String persistenceError = kernel.persistence().refusalOfWrites();
        return persistenceError != null
                ? persistenceError
                : kernel.dispatcher().gate().roleRefusalOfWrites();
    }

    private @Nullable String clusterRefusal(Command called, byte[][] args) {
        ClusterService cluster = kernel.cluster();
        List<byte[]> keys = cluster == null || caller.isMasterLink ? List.of() : called.keys(args);
        if (cluster == null || keys.isEmpty()) {
            return null;
        }
        String redirection = cluster.redirect(client, called.spec(), keys);
        if (redirection != null && redirection.startsWith("CLUSTERDOWN The cluster is down")) {
            return redirection.endsWith("down")
                    ? "ERR Script attempted to execute a command while the cluster is down"
                    : "ERR Script attempted to execute a write command while the cluster is down and readonly";
        } else if (redirection != null) {
            return "ERR Script attempted to access a non local key in a cluster node";
        } else if (script.flags() == null || script.has(ScriptFlag.ALLOW_CROSS_SLOT_KEYS)) {
            return null;
        }
        int used = HashSlot.of(keys.get(0));
        slot = slot < 0 ? used : slot;
        return slot == used ? null : "ERR Script attempted to access keys that do not hash to the same slot";
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    @Override
    public @Nullable Boolean mayRun(byte[][] args) {
        Command asked = kernel.dispatcher().find(args);
        return asked == null ? null : kernel.access().mayRun(caller, asked, args);
    }

    @Override
    public int protocol() {
        return client.reply().protocol();
    }

    @Override
    public void protocol(int version) {
        client.reply().protocol(version);
    }

    @Override
    public void propagateTo(boolean aof, boolean replicas) {
        execution.toAof = aof;
        execution.toReplicas = replicas;
    }
}
