package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.jspecify.annotations.Nullable;

/** COMMAND and its sub-commands, which describe the command table (commandCommand, server.c). */
public final class IntrospectionCommands {
    private @Nullable CommandTable table;

    /** Sets the command table. It is built after this object, because it contains these commands too. */
    public void table(CommandTable commands) {
        table = commands;
    }

    public CommandTable table() {
        if (table == null) {
            throw new IllegalStateException("COMMAND before the table was made");
        }
        return table;
    }

    public List<CommandSpec> specs() {
        CommandSpec container = command("command", this::describeAll);
        return HelpCommand.withHelp(
                "command",
                container,
                command(
                        "command|count",
                        call -> call.reply().integer(table().all().size())),
                command("command|info", this::info),
                command("command|docs", this::docs),
                command("command|list", this::list),
                command("command|getkeys", call -> keys(call, false)),
                command("command|getkeysandflags", call -> keys(call, true)));
    }

    private @Nullable Command find(byte[] name) {
        Command found = table().named(Arguments.text(name));
        return found == null || found.isUnsupported ? null : found;
    }

    private void info(CommandCall call) {
        byte[][] args = call.args();
        if (args.length == 2) {
            describeAll(call);
            return;
        }
        call.reply().array(args.length - 2);
        for (int at = 2; at < args.length; at++) {
            Command command = find(args[at]);
            if (command == null) {
                call.reply().nullBulk();
            } else {
                CommandDescription.describe(call.reply(), command);
            }
        }
    }

    private void describeAll(CommandCall call) {
        call.reply().array(table().all(), command -> CommandDescription.describe(call.reply(), command));
    }

    private void docs(CommandCall call) {
        byte[][] args = call.args();
        List<Command> chosen = new ArrayList<>();
        for (int at = 2; at < args.length; at++) {
            Command command = find(args[at]);
            if (command != null) {
                chosen.add(command);
            }
        }
        Collection<Command> shown = args.length == 2 ? table().all() : chosen;
        call.reply().map(shown.size());
        shown.forEach(command -> CommandDescription.document(call.reply(), command));
    }

    private void list(CommandCall call) {
        byte[][] args = call.args();
        Predicate<Command> wanted = command -> true;
        if (args.length == 5 && Arguments.is(args[2], "filterby")) {
            wanted = filter(args[3], args[4]);
        } else if (args.length != 2) {
            throw CommandError.syntax();
        }
        List<Command> found = table().supportedWithSubcommands().filter(wanted).toList();
        call.reply().set(found, command -> call.reply().bulk(command.spec().name()));
    }

    private static Predicate<Command> filter(byte[] by, byte[] value) {
        if (Arguments.is(by, "pattern")) {
            Glob pattern = new Glob(Arguments.bytes(Arguments.lowerCase(value)));
            return command -> pattern.matches(Arguments.bytes(command.spec().name()));
        }
        if (Arguments.is(by, "aclcat")) {
            String category = "@" + Arguments.lowerCase(value);
            return command -> AclCategories.of(command.spec()).contains(category);
        }
        if (Arguments.is(by, "module")) {
            return command -> false;
        }
        throw CommandError.syntax();
    }

    private void keys(CommandCall call, boolean withFlags) {
        byte[][] inner = Arrays.copyOfRange(call.args(), 2, call.args().length);
        Command command = table().ofCall(inner);
        if (command == null || command.isUnsupported) {
            throw new CommandError("ERR Invalid command specified");
        }
        if (!command.namesKeys()) {
            throw new CommandError("ERR The command has no key arguments");
        }
        if (!command.acceptsCount(inner.length)) {
            throw new CommandError("ERR Invalid number of arguments specified for command");
        }
        List<byte[]> keys = command.keys(inner);
        if (keys.isEmpty() && !command.spec().is(CommandFlag.NO_MANDATORY_KEYS)) {
            throw new CommandError("ERR Invalid arguments specified for command");
        }
        call.reply().array(keys.size());
        for (int at = 0; at < keys.size(); at++) {
            if (withFlags) {
                call.reply().array(2);
            }
            call.reply().bulk(keys.get(at));
            if (withFlags) {
                call.reply().set(KeyAccess.flags(command, inner, at), call.reply()::simple);
            }
        }
    }
}
