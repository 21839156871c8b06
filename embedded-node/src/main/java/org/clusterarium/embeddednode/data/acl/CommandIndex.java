package org.clusterarium.embeddednode.data.acl;

import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.clusterarium.embeddednode.data.command.AclCategories;
import org.clusterarium.embeddednode.data.command.Command;
import org.clusterarium.embeddednode.data.command.CommandTable;
import org.jspecify.annotations.Nullable;

/** Numbers the commands and sub-commands of the table: a container before its sub-commands, else by name. */
final class CommandIndex {
    private final CommandTable table;
    private final List<Command> commands;
    private final Map<Command, Integer> numbers = new IdentityHashMap<>();
    /** The commands of each category. Built on first use, because most nodes have no rules that name a category. */
    private final Map<String, BitSet> categories = new TreeMap<>();

    CommandIndex(CommandTable table) {
        this.table = table;
        this.commands = table.withSubcommands();
        commands.forEach(command -> numbers.put(command, numbers.size()));
    }

    /** The commands of a category whose name, in lower case, is one of {@link AclCategories#ALL}. */
    BitSet members(String category) {
        if (categories.isEmpty()) {
            findCategories();
        }
        BitSet members = categories.get(category);
        if (members == null) {
            throw new IllegalArgumentException("no category " + category);
        }
        return members;
    }

    private void findCategories() {
        AclCategories.ALL.forEach(category -> categories.put(category, new BitSet()));
        for (int number = 0; number < commands.size(); number++) {
            for (String category : AclCategories.of(commands.get(number).spec())) {
                Objects.requireNonNull(categories.get(category.substring(1))).set(number);
            }
        }
    }

    boolean isCategory(String name) {
        return AclCategories.ALL.contains(name);
    }

    int size() {
        return commands.size();
    }

    Command command(int number) {
        return commands.get(number);
    }

    int number(Command command) {
        Integer number = numbers.get(command);
        if (number == null) {
            throw new IllegalArgumentException(
                    "not of this table: " + command.spec().name());
        }
        return number;
    }

    /** The number after the last subcommand of a command; the next number if it has none. */
    int endOf(int number) {
        CommandTable children = commands.get(number).children();
        return number + 1 + (children == null ? 0 : children.size());
    }

    /** A command by its full name, in any case. */
    @Nullable
    Command named(String name) {
        return table.named(Latin.toUnicode(name));
    }

    @Nullable
    Command ofCall(byte[][] args) {
        return table.ofCall(args);
    }
}
