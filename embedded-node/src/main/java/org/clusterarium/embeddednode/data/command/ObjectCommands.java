package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Entry;

/** OBJECT and MEMORY USAGE, which report how a value is stored (object.c). */
final class ObjectCommands {
    private static final long MILLIS_PER_SECOND = 1000;

    private ObjectCommands() {}

    static List<CommandSpec> specs() {
        return HelpCommand.withHelp(
                "object",
                object(
                        "encoding",
                        (call, entry) -> call.reply().bulk(entry.value().encoding())),
                object("refcount", (call, entry) -> call.reply().integer(1)),
                object("idletime", (call, entry) -> {
                    requireCounters(call, false, "selected, idle time");
                    call.reply()
                            .integer(Math.max(
                                    0, call.keyspace().nowMillis() / MILLIS_PER_SECOND - entry.accessSeconds()));
                }),
                object("freq", (call, entry) -> {
                    requireCounters(call, true, "not selected, access frequency");
                    call.reply().integer(call.keyspace().frequency().of(entry));
                }));
    }

    private static void requireCounters(CommandCall call, boolean wanted, String problem) {
        if (call.keyspace().frequency().isLfuActive() != wanted) {
            throw new CommandError("ERR An LFU maxmemory policy is " + problem + " not tracked. Please note that when "
                    + "switching between policies at runtime LRU and LFU data will take some time to adjust.");
        }
    }

    static CommandSpec usageSpec() {
        return command("memory|usage", ObjectCommands::usage);
    }

    private static CommandSpec object(String sub, BiConsumer<CommandCall, Entry> answer) {
        return command("object|" + sub, call -> {
            Entry entry = call.db().peek(call.args()[2]);
            if (entry == null) {
                call.reply().nullBulk();
            } else {
                answer.accept(call, entry);
            }
        });
    }

    private static void usage(CommandCall call) {
        byte[][] args = call.args();
        if (args.length != 3
                && !(args.length == 5 && Arguments.is(args[3], "samples") && Arguments.integer(args[4]) >= 0)) {
            throw CommandError.syntax();
        }
        Entry entry = call.db().peek(args[2]);
        if (entry == null) {
            call.reply().nullBulk();
        } else {
            call.reply().integer(entry.memoryBytes());
        }
    }
}
