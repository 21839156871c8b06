package org.clusterarium.embeddednode.data.script;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.data.command.Arguments;
import org.clusterarium.embeddednode.data.command.CommandError;
import org.clusterarium.embeddednode.data.command.Glob;
import org.clusterarium.embeddednode.data.command.HelpCommand;
import org.clusterarium.embeddednode.data.command.NumKeys;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.resp.Decimal;
import org.clusterarium.embeddednode.resp.ReplyWriter;

/** FCALL and FUNCTION (functions.c). */
public final class FunctionCommands {
    private static final String ENGINE = "LUA";

    private final NodeConfig config;
    private final Scripting scripting;
    private final FunctionLibraries libraries;

    public FunctionCommands(NodeConfig config, Scripting scripting, FunctionLibraries libraries) {
        this.config = config;
        this.scripting = scripting;
        this.libraries = libraries;
    }

    public List<CommandSpec> specs() {
        List<CommandSpec> rows = new ArrayList<>(HelpCommand.withHelp(
                "function",
                command("function|load", this::load),
                command("function|delete", call -> {
                    libraries.remove(Arguments.text(call.args()[2]));
                    changed(call);
                }),
                command("function|list", this::list),
                command("function|stats", this::stats),
                command("function|kill", call -> {
                    scripting.kill(Script.Kind.FUNCTION);
                    call.reply().ok();
                }),
                command("function|flush", this::flush),
                command(
                        "function|dump",
                        call -> call.reply()
                                .bulk(DumpPayload.ofFunctions(
                                        libraries.code(), config.get(Directives.RDBCOMPRESSION)))),
                command("function|restore", this::restore)));
        rows.add(command("fcall", NumKeys.at(2), call -> run(call, false)));
        rows.add(command("fcall_ro", NumKeys.at(2), call -> run(call, true)));
        return rows;
    }

    private static void changed(CommandCall call) {
        call.changed(1);
        call.reply().ok();
    }

    private void run(CommandCall call, boolean readOnly) {
        byte[][] args = call.args();
        Script function = libraries.function(args[1]);
        if (function == null) {
            throw new CommandError("ERR Function not found");
        } else if (!Decimal.isLong(args[2])) {
            throw new CommandError("ERR Bad number of keys provided");
        }
        scripting.run(call, function, EvalCommands.keys(Decimal.toLong(args[2]), args), readOnly);
    }

    private void load(CommandCall call) {
        byte[][] args = call.args();
        for (int at = 2; at < args.length - 1; at++) {
            if (!Arguments.is(args[at], "replace")) {
                throw new CommandError("ERR Unknown option given: " + Arguments.text(args[at]));
            }
        }
        byte[] code = args[args.length - 1];
        String name = FunctionLibraries.shebang(code).libraryName();
        if (args.length == 3 && libraries.has(name)) {
            throw new CommandError("ERR Library '" + name + "' already exists");
        }
        libraries.add(List.of(libraries.compile(code, !call.client().isMasterLink)), FunctionLibraries.Policy.REPLACE);
        call.changed(1);
        call.reply().bulk(name);
    }

    private void flush(CommandCall call) {
        if (call.args().length > 3) {
            throw CommandError.subcommandSyntax("function", call.args()[1]);
        } else if (!EvalCommands.isFlush(call.args())) {
            throw new CommandError("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        libraries.replace(List.of());
        changed(call);
    }

    private void restore(CommandCall call) {
        byte[][] args = call.args();
        if (args.length > 4) {
            throw CommandError.subcommandSyntax("function", args[1]);
        }
        FunctionLibraries.Policy policy = args.length == 4 ? policy(args[3]) : FunctionLibraries.Policy.APPEND;
        if (!DumpPayload.isIntact(args[2], config.get(Directives.ANSWER_AS))) {
            throw new CommandError("ERR DUMP payload version or checksum are wrong");
        }
        List<byte[]> code;
        try {
            code = DumpPayload.functions(args[2]);
        } catch (RdbFormatException e) {
            throw new CommandError("ERR given type is not a function");
        }
        libraries.add(
                code.stream()
                        .map(library -> libraries.compile(library, !call.client().isMasterLink))
                        .toList(),
                policy);
        changed(call);
    }

    private static FunctionLibraries.Policy policy(byte[] word) {
        for (FunctionLibraries.Policy policy : FunctionLibraries.Policy.values()) {
            if (Arguments.is(word, policy.name().toLowerCase(Locale.ROOT))) {
                return policy;
            }
        }
        throw new CommandError("ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }

    private void list(CommandCall call) {
        byte[][] args = call.args();
        boolean withCode = false;
        Glob pattern = null;
        int at = 2;
        while (at < args.length) {
            byte[] option = args[at++];
            if (!withCode && Arguments.is(option, "withcode")) {
                withCode = true;
            } else if (pattern != null || !Arguments.is(option, "libraryname")) {
                throw new CommandError("ERR Unknown argument " + Arguments.text(option));
            } else if (at == args.length) {
                throw new CommandError("ERR library name argument was not given");
            } else {
                pattern = new Glob(lowerCase(Arguments.text(args[at++])));
            }
        }
        int mark = call.reply().length();
        int count = 0;
        for (FunctionLibraries.Library library : libraries.all()) {
            if (pattern == null || pattern.matches(lowerCase(library.name()))) {
                describe(call.reply(), library, withCode);
                count++;
            }
        }
        call.reply().arrayAt(mark, count);
    }

    private static byte[] lowerCase(String text) {
        return Arguments.bytes(text.toLowerCase(Locale.ROOT));
    }

    private static void describe(ReplyWriter reply, FunctionLibraries.Library library, boolean withCode) {
        reply.map(withCode ? 4 : 3);
        reply.field("library_name", library.name());
        reply.field("engine", ENGINE);
        reply.bulk("functions");
        reply.array(library.functions().size());
        for (ScriptEngine.Registered function : library.functions()) {
            reply.map(3);
            reply.field("name", function.name());
            reply.bulk("description");
            byte[] description = function.description();
            reply.bulkOrNull(description);
            reply.bulk("flags");
            reply.set(function.flags(), flag -> reply.simple(flag.word()));
        }
        if (withCode) {
            reply.field("library_code", library.code());
        }
    }

    private void stats(CommandCall call) {
        Scripting.Running running = scripting.running();
        if (running != null && running.script().kind() == Script.Kind.SCRIPT) {
            throw new CommandError(Script.Kind.SCRIPT.busy());
        }
        ReplyWriter reply = call.reply();
        reply.map(2);
        reply.bulk("running_script");
        if (running == null) {
            reply.nullBulk();
        } else {
            reply.map(3);
            reply.field("name", running.script().name());
            reply.bulk("command");
            reply.array(running.command().length);
            Arrays.stream(running.command()).forEach(reply::bulk);
            reply.field("duration_ms", running.millis());
        }
        reply.bulk("engines");
        reply.map(1);
        reply.bulk(ENGINE);
        reply.map(2);
        reply.field("libraries_count", libraries.all().size());
        reply.field("functions_count", libraries.functionCount());
    }
}
