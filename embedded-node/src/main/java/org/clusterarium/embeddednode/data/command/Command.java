package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.jspecify.annotations.Nullable;

/** An entry of the command table at run time: its specification, precomputed flags for the dispatcher, sub-commands and statistics. */
public final class Command {
    private static final Set<String> NEVER_QUEUED = Set.of("exec", "discard", "multi", "watch", "quit", "reset");

    /** The stream commands that call signalKeyAsReady (t_stream.c). */
    private static final Set<String> WAKING_READERS = Set.of("xadd", "xgroup|destroy");

    private static final Set<String> FOR_SUBSCRIBERS = Set.of(
            "ping",
            "subscribe",
            "psubscribe",
            "ssubscribe",
            "unsubscribe",
            "punsubscribe",
            "sunsubscribe",
            "quit",
            "reset");

    private final CommandSpec spec;
    private final List<KeySpecification> keySpecifications;
    public final boolean isWrite;
    public final boolean needsNoAuthentication;
    public final boolean allowedWhileLoading;
    public final boolean allowedWhenStale;
    public final boolean touchesKeyspace;
    /** Whether it changes the dataset or is passed on to replicas for another reason. */
    public final boolean mayReplicate;
    /** Whether it is refused when memory is short. */
    public final boolean needsMemory;
    /** Whether the command is forbidden inside MULTI. */
    public final boolean forbiddenInTransactions;
    /** Whether it is EXEC, whose permissions are those of the queued commands too. */
    public final boolean isExec;
    /** Whether it runs immediately inside MULTI instead of being queued. */
    public final boolean isNeverQueued;
    /** Whether a subscriber may send it in RESP2. */
    public final boolean isForSubscribers;
    /** Whether this node knows the command's name but does not implement it. */
    public final boolean isUnsupported;
    /** Whether its changes can wake a blocked client. */
    public final boolean wakesBlockedClients;

    /** Whether it replies with pub/sub messages, which are sent even if CLIENT REPLY has turned replies off. */
    public final boolean repliesWithMessages;

    /** Whether it is EVAL, FCALL or one of their variants. */
    public final boolean runsScript;

    /** Whether a script must not send it. MIGRATE waits for another server, which a script cannot do here. */
    public final boolean forbiddenInScripts;

    private final Map<Set<ScriptFlag>, Command> variants = new HashMap<>();
    private @Nullable CommandTable children;
    private long calls;

    /** Latencies of the calls; null until the first one is recorded. */
    @Nullable
    LatencyHistogram latencies;

    private long rejected;
    private long failed;
    private long nanos;

    Command(CommandSpec spec) {
        this.spec = spec;
        this.keySpecifications = KeySpecifications.of(spec);
        this.isWrite = spec.is(CommandFlag.WRITE);
        this.needsNoAuthentication = spec.is(CommandFlag.NO_AUTH);
        this.allowedWhileLoading = spec.is(CommandFlag.LOADING);
        this.allowedWhenStale = spec.is(CommandFlag.STALE);
        this.mayReplicate = isWrite || spec.is(CommandFlag.MAY_REPLICATE);
        this.needsMemory = spec.is(CommandFlag.DENYOOM);
        this.forbiddenInTransactions = spec.is(CommandFlag.NO_MULTI);
        this.runsScript = spec.name().startsWith("eval") || spec.name().startsWith("fcall");
        this.forbiddenInScripts = spec.is(CommandFlag.NOSCRIPT) || spec.name().equals("migrate");
        this.isExec = spec.name().equals("exec");
        this.isUnsupported = spec.is(CommandFlag.NOT_OFFERED);
        this.isForSubscribers = FOR_SUBSCRIBERS.contains(spec.name());
        this.repliesWithMessages = spec.name().endsWith("subscribe");
        this.wakesBlockedClients = !spec.doc().group().equals("stream") || WAKING_READERS.contains(spec.name());
        this.isNeverQueued = NEVER_QUEUED.contains(spec.name());
        this.touchesKeyspace = isWrite || spec.is(CommandFlag.READONLY) || spec.is(CommandFlag.MAY_REPLICATE);
    }

    /** This command with the flags that follow from those of its script. For checks only: it has no counters of its own. */
    public Command withScriptFlags(Set<ScriptFlag> declared) {
        return variants.computeIfAbsent(declared, script -> {
            Set<CommandFlag> flags = EnumSet.copyOf(spec.flags());
            flags.removeAll(List.of(CommandFlag.STALE, CommandFlag.MAY_REPLICATE));
            if (!script.contains(ScriptFlag.NO_WRITES)) {
                flags.add(CommandFlag.WRITE);
            }
            if (!script.contains(ScriptFlag.NO_WRITES) && !script.contains(ScriptFlag.ALLOW_OOM)) {
                flags.add(CommandFlag.DENYOOM);
            }
            if (script.contains(ScriptFlag.ALLOW_STALE)) {
                flags.add(CommandFlag.STALE);
            }
            return new Command(spec.withFlags(flags));
        });
    }

    void children(CommandTable table) {
        children = table;
    }

    /** Sub-commands, null for a command that has none in the table. */
    public @Nullable CommandTable children() {
        return children;
    }

    public CommandSpec spec() {
        return spec;
    }

    public boolean acceptsCount(int arguments) {
        return spec.arity() > 0 ? arguments == spec.arity() : arguments >= -spec.arity();
    }

    public boolean hasKeys() {
        return spec.keys().first() > 0 || spec.keys().finder() != null;
    }

    /** The keys of a call whose number of arguments was checked; positions beyond the arguments are left out. */
    public List<byte[]> keys(byte[][] args) {
        CommandSpec.Keys at = spec.keys();
        if (at.finder() != null) {
            return at.finder().keys(args);
        }
        if (at.first() == 0 || at.first() >= args.length) {
            return List.of();
        }
        int last = at.last() < 0 ? args.length + at.last() : at.last();
        if (last == at.first()) {
            return List.of(args[at.first()]);
        }
        List<byte[]> keys = new ArrayList<>();
        for (int i = at.first(); i <= last && i < args.length; i += at.step()) {
            keys.add(args[i]);
        }
        return keys;
    }

    /** The key specifications (positions and access); empty for a command without keys. */
    List<KeySpecification> keySpecifications() {
        return keySpecifications;
    }

    /** Whether it names keys, not only channels (doesCommandHaveKeys, db.c). */
    public boolean namesKeys() {
        return hasKeys() && !keySpecifications.get(0).isNotKey();
    }

    /** How many times the command was executed. */
    public long calls() {
        return calls;
    }

    /** Microseconds spent in executions. */
    public long micros() {
        return nanos / 1000;
    }

    /** Calls that were refused before they ran. */
    public long rejected() {
        return rejected;
    }

    /** How many executions replied with an error. */
    public long failed() {
        return failed;
    }

    public void countCall(boolean error, long nanos) {
        calls++;
        this.nanos += nanos;
        if (error) {
            failed++;
        }
    }

    void countLatency(long nanos) {
        if (latencies == null) {
            latencies = new LatencyHistogram();
        }
        latencies.add(nanos);
    }

    public void countRejected() {
        rejected++;
    }

    void resetCounters() {
        latencies = null;
        calls = 0;
        rejected = 0;
        failed = 0;
        nanos = 0;
    }
}
