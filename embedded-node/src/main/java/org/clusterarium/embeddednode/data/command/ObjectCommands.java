package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.data.keyspace.Databases;
import org.clusterarium.embeddednode.data.keyspace.Entry;

/** OBJECT and MEMORY: how values are kept (object.c). */
public final class ObjectCommands {
    private static final long MILLIS_PER_SECOND = 1000;

    private final Databases keyspace;

    public ObjectCommands(Databases keyspace) {
        this.keyspace = keyspace;
    }

    public List<CommandSpec> objectSpecs() {
        return HelpCommand.family(
                "object",
                object(
                        "encoding",
                        (call, entry) -> call.reply().bulk(entry.value().encoding())),
                object("refcount", (call, entry) -> call.reply().integer(1)),
                object("idletime", (call, entry) -> {
                    requireCounters(false, "selected, idle time");
                    call.reply().integer(Math.max(0, keyspace.nowMillis() / MILLIS_PER_SECOND - entry.accessSeconds()));
                }),
                object("freq", (call, entry) -> {
                    requireCounters(true, "not selected, access frequency");
                    call.reply().integer(keyspace.frequency().of(entry));
                }));
    }

    private void requireCounters(boolean wanted, String problem) {
        if (keyspace.frequency().isCounted() != wanted) {
            throw new CommandError("ERR An LFU maxmemory policy is " + problem + " not tracked. Please note that when "
                    + "switching between policies at runtime LRU and LFU data will take some time to adjust.");
        }
    }

    CommandSpec usageSpec() {
        return command("memory|usage", this::usage);
    }

    private CommandSpec object(String sub, BiConsumer<CommandCall, Entry> answer) {
        return command("object|" + sub, call -> {
            Entry entry = keyspace.db(call.client().db).peek(call.args()[2]);
            if (entry == null) {
                call.reply().nullBulk();
            } else {
                answer.accept(call, entry);
            }
        });
    }

    private void usage(CommandCall call) {
        byte[][] args = call.args();
        if (args.length != 3
                && !(args.length == 5 && Arguments.is(args[3], "samples") && Arguments.integer(args[4]) >= 0)) {
            throw CommandError.syntax();
        }
        Entry entry = keyspace.db(call.client().db).peek(args[2]);
        if (entry == null) {
            call.reply().nullBulk();
        } else {
            call.reply().integer(entry.memoryBytes());
        }
    }
}
