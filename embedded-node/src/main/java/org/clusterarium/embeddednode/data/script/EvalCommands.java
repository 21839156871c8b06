package org.clusterarium.embeddednode.data.script;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.HelpCommand;
import org.clusterarium.embeddednode.data.command.NumKeys;
import org.jspecify.annotations.Nullable;

/** EVAL, EVALSHA and SCRIPT, with the cache of scripts (eval.c). */
public final class EvalCommands {
    private final Scripting scripting;
    private final Map<String, Script> cache = new HashMap<>();
    private long codeBytes;
    private long compiledBytes;

    public EvalCommands(Scripting scripting) {
        this.scripting = scripting;
    }

    public List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(HelpCommand.withHelp(
                "script",
                command("script|exists", this::exists),
                command("script|flush", this::flush),
                command("script|kill", call -> {
                    scripting.kill(Script.Kind.SCRIPT);
                    call.reply().ok();
                }),
                command(
                        "script|load",
                        call -> call.reply().bulk(load(call.args()[2]).name()))));
        rows.add(command("eval", NumKeys.at(2), call -> run(call, this::load, false)));
        rows.add(command("eval_ro", NumKeys.at(2), call -> run(call, this::load, true)));
        rows.add(command("evalsha", NumKeys.at(2), call -> run(call, this::cached, false)));
        rows.add(command("evalsha_ro", NumKeys.at(2), call -> run(call, this::cached, true)));
        return rows;
    }

    public int cachedScripts() {
        return cache.size();
    }

    /** Bytes of the source code of the cached scripts. */
    public long codeBytes() {
        return codeBytes;
    }

    /** The estimated size in bytes of the cached scripts' compiled code. */
    public long compiledBytes() {
        return compiledBytes;
    }

    /** The flags in the shebang of an EVAL or EVALSHA script; null if it has no valid shebang or is unknown. */
    public @Nullable Set<ScriptFlag> flags(byte[] script, boolean isDigest) {
        if (isDigest) {
            Script known = find(script);
            return known == null ? null : known.flags();
        }
        try {
            return Shebang.begins(script) ? shebang(script).flags() : null;
        } catch (CommandError reportedWhenItRuns) {
            return null;
        }
    }

    /** Checks the number of keys of EVAL or FCALL. */
    static int keys(long count, byte[][] args) {
        if (count > args.length - 3) {
            throw new CommandError("ERR Number of keys can't be greater than number of args");
        } else if (count < 0) {
            throw new CommandError("ERR Number of keys can't be negative");
        }
        return (int) count;
    }

    /** Whether FLUSH has no option but SYNC or ASYNC. */
    static boolean isFlush(byte[][] args) {
        return args.length == 2
                || (args.length == 3 && (Arguments.is(args[2], "sync") || Arguments.is(args[2], "async")));
    }

    private void run(CommandCall call, Function<byte[], Script> lookup, boolean readOnly) {
        int keys = keys(Arguments.integer(call.args()[2]), call.args());
        scripting.run(call, lookup.apply(call.args()[1]), keys, readOnly);
    }

    private @Nullable Script find(byte[] digest) {
        return cache.get(Arguments.lowerCase(digest));
    }

    private Script cached(byte[] digest) {
        Script script = find(digest);
        if (script == null) {
            throw new CommandError("NOSCRIPT No matching script. Please use EVAL.");
        }
        return script;
    }

    private static Shebang shebang(byte[] body) {
        Shebang shebang = Shebang.of(body);
        if (shebang == null) {
            throw new CommandError("ERR Invalid script shebang");
        }
        return shebang;
    }

    private Script load(byte[] body) {
        String digest = scripting.engine().digest(body);
        Script script = cache.get(digest);
        if (script == null) {
            Shebang shebang = Shebang.begins(body) ? shebang(body) : null;
            Set<ScriptFlag> flags = shebang == null ? null : shebang.flags();
            try {
                script = new Script(
                        digest,
                        Script.Kind.SCRIPT,
                        flags,
                        scripting.engine().compile(shebang == null ? body : shebang.code()));
            } catch (ScriptException e) {
                throw new CommandError(e.text());
            }
            cache.put(digest, script);
            codeBytes += body.length;
            compiledBytes += script.program().memoryBytes();
        }
        return script;
    }

    private void exists(CommandCall call) {
        call.reply().array(call.args().length - 2);
        for (int at = 2; at < call.args().length; at++) {
            call.reply().integer(find(call.args()[at]) == null ? 0 : 1);
        }
    }

    private void flush(CommandCall call) {
        if (!isFlush(call.args())) {
            throw new CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        cache.clear();
        codeBytes = 0;
        compiledBytes = 0;
        call.reply().ok();
    }
}
