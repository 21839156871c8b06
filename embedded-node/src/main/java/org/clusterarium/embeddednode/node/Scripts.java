package org.clusterarium.embeddednode.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.clusterarium.embeddednode.core.ScriptHost;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.InfoSections;
import org.clusterarium.embeddednode.data.script.EvalCommands;
import org.clusterarium.embeddednode.data.script.FunctionCommands;
import org.clusterarium.embeddednode.data.script.FunctionLibraries;
import org.clusterarium.embeddednode.data.script.Script;
import org.clusterarium.embeddednode.data.script.Scripting;
import org.jspecify.annotations.Nullable;

/** Starts scripts and tracks the one that is running (script.c). */
final class Scripts implements Scripting {
    private static final long LOAD_MILLIS = 500;

    final EvalCommands evals = new EvalCommands(this);
    final FunctionLibraries libraries = new FunctionLibraries(this);

    private final Kernel kernel;
    private @Nullable ScriptEngine engine;
    private @Nullable ScriptRun run;

    Scripts(Kernel kernel) {
        this.kernel = kernel;
    }

    List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(evals.specs());
        rows.addAll(new FunctionCommands(kernel.config(), this, libraries).specs());
        return rows;
    }

    /** Appends the scripting fields of INFO memory. */
    void info(StringBuilder text) {
        long functionBytes =
                libraries.code().stream().mapToLong(code -> code.length).sum();
        InfoSections.bytes(text, "used_memory_lua", evals.compiledBytes());
        InfoSections.field(text, "used_memory_vm_eval", evals.compiledBytes());
        InfoSections.field(text, "used_memory_vm_functions", libraries.compiledBytes());
        InfoSections.bytes(text, "used_memory_vm_total", evals.compiledBytes() + libraries.compiledBytes());
        InfoSections.field(text, "used_memory_scripts_eval", evals.codeBytes());
        InfoSections.field(text, "number_of_cached_scripts", evals.cachedScripts());
        InfoSections.field(text, "number_of_functions", libraries.functionCount());
        InfoSections.field(text, "number_of_libraries", libraries.code().size());
        InfoSections.field(text, "used_memory_functions", functionBytes);
        InfoSections.bytes(text, "used_memory_scripts", evals.codeBytes() + functionBytes);
    }

    /** The command with the flags that its script declares in place of its own (scriptFlagsToCmdFlags, script.c). */
    Command withDeclaredFlags(Command command, byte[][] args) {
        if (!command.runsScript || !command.acceptsCount(args.length)) {
            return command;
        }
        String name = command.spec().name();
        Set<ScriptFlag> flags;
        if (name.startsWith("fcall")) {
            Script function = libraries.function(args[1]);
            flags = function == null ? null : function.flags();
        } else {
            flags = evals.flags(args[1], name.startsWith("evalsha"));
        }
        return flags == null ? command : command.withScriptFlags(flags);
    }

    private ScriptHost host() {
        ScriptHost host = kernel.host().scripts();
        if (host == null) {
            throw new CommandError("ERR This node has no Lua interpreter");
        }
        return host;
    }

    @Override
    public ScriptEngine engine() {
        if (engine == null) {
            engine = host().newEngine(kernel.config());
        }
        return engine;
    }

    @Override
    public void run(CommandCall call, Script script, int keys, boolean readOnly) {
        if (script.has(ScriptFlag.NO_CLUSTER) && kernel.cluster() != null) {
            throw new CommandError("ERR Can not run script on cluster, 'no-cluster' flag is set.");
        }
        List<byte[]> args = Arrays.asList(call.args());
        ScriptRun started = new ScriptRun(kernel, host(), call, script, readOnly);
        String refusal = started.refusal();
        if (refusal != null) {
            throw new CommandError(refusal);
        }
        run = started;
        kernel.propagation.begin();
        try {
            if (!script.program()
                    .run(
                            script.name(),
                            started,
                            args.subList(3, 3 + keys),
                            args.subList(3 + keys, args.size()),
                            call.reply())) {
                call.errorIsCounted();
            }
        } finally {
            run = null;
            kernel.propagation.end();
        }
        if (started.hasWritten()) {
            call.client().lastWriteOffset = kernel.replication().offset();
        }
    }

    @Override
    public ScriptServer.Supervisor loading(boolean ofClient) {
        return new ScriptWatchdog(kernel, host()) {
            /** The first check starts the clock: loading the interpreter's classes must not count. */
            private long firstMillis = -1;

            @Override
            void running(long millis) {
                firstMillis = firstMillis < 0 ? millis : firstMillis;
                if (ofClient && millis - firstMillis > LOAD_MILLIS) {
                    throw new ScriptException("ERR FUNCTION LOAD timeout");
                }
            }
        };
    }

    /** Whether a script is running. Any step that begins meanwhile comes from {@link ScriptHost#serveWhileBusy}. */
    boolean isRunning() {
        return run != null;
    }

    /** The BUSY error for commands that must not run during a script; null if no script is running. */
    @Nullable
    String busy() {
        return run == null ? null : run.running().script().kind().busy();
    }

    @Override
    public @Nullable Running running() {
        return run == null ? null : run.running();
    }

    @Override
    public void kill(Script.Kind kind) {
        if (run == null) {
            throw new CommandError("NOTBUSY No scripts in execution right now.");
        }
        run.kill(kind);
    }
}
