package org.clusterarium.embeddednode.data.command;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.core.CommandSpec;

/** The HELP sub-command of a container, from a text or from the rows of its sub-commands. */
public final class HelpCommand {
    private HelpCommand() {}

    /** The given sub-commands plus a generated HELP. A stub for the container is added unless the first row is the container itself. */
    public static List<CommandSpec> withHelp(String container, CommandSpec... rows) {
        List<CommandSpec> all = new ArrayList<>(List.of(rows));
        if (!rows[0].name().equals(container)) {
            all.add(container(container));
        }
        List<String> lines = new ArrayList<>();
        lines.add(container.toUpperCase(Locale.ROOT) + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        for (CommandSpec row : rows) {
            if (!row.name().equals(container)) {
                lines.add(row.name().substring(container.length() + 1).toUpperCase(Locale.ROOT));
                lines.add("    " + row.doc().summary() + (row.doc().summary().endsWith(".") ? "" : "."));
            }
        }
        lines.add("HELP");
        lines.add("    Print this help.");
        all.add(of(container, String.join("\n", lines)));
        return all;
    }

    /** A HELP sub-command that replies with the lines of the text. */
    public static CommandSpec of(String container, String text) {
        return command(
                container + "|help", call -> call.reply().array(List.of(text.split("\n")), call.reply()::simple));
    }

    /** A stub for a container command; it only replies "unknown subcommand". */
    public static CommandSpec container(String name) {
        return command(name, call -> {
            throw CommandError.unknownSubcommand(name, call.args()[1]);
        });
    }
}
