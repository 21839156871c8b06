package org.clusterarium.model.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.KeyPositions;

/** The commands of a server, those of its modules among them, as it lists them itself. */
public final class CommandTable {
    /** The commands that fetch the table. They take 2 ms, even on a server with all modules. */
    public static final List<NodeCommand> QUERIES =
            List.of(NodeCommand.of("COMMAND"), NodeCommand.of("COMMAND", "DOCS"));

    /** The table to use before the server has answered COMMAND. */
    public static final CommandTable EMPTY = new CommandTable(Map.of(), KeyPositions.NONE);

    private static final int FLAGS = 2;
    private static final int CATEGORIES = 6;
    private static final int SUBCOMMANDS = 9;

    private final Map<String, CommandInfo> commands;
    private final KeyPositions keys;

    private CommandTable(Map<String, CommandInfo> commands, KeyPositions keys) {
        this.commands = commands;
        this.keys = keys;
    }

    /**
     * Reads the answers to {@link #QUERIES}.
     *
     * @param docs not an array for servers before 7.0, which have no descriptions
     */
    public static CommandTable parse(NodeReply listed, NodeReply docs) {
        Map<String, NodeReply> described = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        docs.fields().forEach((name, text) -> {
            described.put(name, text);
            described.putAll(text.fields()
                    .getOrDefault("subcommands", new NodeReply.Nil())
                    .fields());
        });
        List<NodeReply> all = new ArrayList<>();
        collect(listed, all);
        Map<String, CommandInfo> commands = new TreeMap<>();
        for (NodeReply command : all) {
            String name = command.items().getFirst().name().orElse("");
            Map<String, NodeReply> text =
                    described.getOrDefault(name, new NodeReply.Nil()).fields();
            CommandInfo info = CommandDescription.of(upper(name).replace('|', ' '), traits(command), text);
            commands.put(info.name(), info);
        }
        return new CommandTable(commands, KeyPositions.parse(new NodeReply.Array(all)));
    }

    private static void collect(NodeReply listed, List<NodeReply> all) {
        for (NodeReply command : listed.items()) {
            if (command.items().size() > FLAGS) {
                all.add(command);
            }
            if (command.items().size() > SUBCOMMANDS) {
                collect(command.items().get(SUBCOMMANDS), all);
            }
        }
    }

    private static Set<String> traits(NodeReply command) {
        Set<String> traits = new HashSet<>();
        for (int place : new int[] {FLAGS, CATEGORIES}) {
            if (command.items().size() > place) {
                command.items()
                        .get(place)
                        .items()
                        .forEach(trait -> traits.add(trait.name().orElse("")));
            }
        }
        return traits;
    }

    private static String upper(String word) {
        return word.toUpperCase(Locale.ROOT);
    }

    /** All commands in order of their names, each sub-command after its command. */
    public Collection<CommandInfo> all() {
        return commands.values();
    }

    /** The command that a line begins with, or its sub-command; servers before 7.0 do not list those. */
    public Optional<CommandInfo> find(List<String> words) {
        String name = words.isEmpty() ? "" : upper(words.getFirst());
        String both = words.size() > 1 ? name + " " + upper(words.get(1)) : name;
        return Optional.ofNullable(commands.getOrDefault(both, commands.get(name)));
    }

    /** Whether the word has sub-commands. */
    public boolean isGroup(String name) {
        return commands.keySet().stream().anyMatch(command -> command.startsWith(upper(name) + " "));
    }

    /** Flags and categories, for {@link org.clusterarium.model.deployment.Verdict}; empty if the server does not know the command. */
    public Set<String> traits(NodeCommand command) {
        String name = upper(command.text(0));
        CommandInfo info = commands.get(isGroup(name) ? name + " " + upper(command.text(1)) : name);
        return info == null ? Set.of() : info.traits();
    }

    /** The keys that the command names. */
    public List<byte[]> keys(NodeCommand command) {
        List<String> words = words(command);
        return find(words)
                .map(known -> keys.in(known.name(), words).stream()
                        .map(command.arguments()::get)
                        .toList())
                .orElse(List.of());
    }

    /** The arguments of a command as text, for matching names and options. Binary keys are not preserved. */
    static List<String> words(NodeCommand command) {
        return IntStream.range(0, command.size()).mapToObj(command::text).toList();
    }

    /** Reads a description of COMMAND DOCS. Arguments are written as in the documentation of Redis. */
    static final class CommandDescription {
        private static final NodeReply NOTHING = new NodeReply.Nil();

        private final List<String> options = new ArrayList<>();

        private CommandDescription() {}

        static CommandInfo of(String name, Set<String> traits, Map<String, NodeReply> text) {
            CommandDescription description = new CommandDescription();
            String arguments = description.joined(text, " ");
            return new CommandInfo(
                    name,
                    Set.copyOf(traits),
                    text(text, "summary"),
                    arguments,
                    List.copyOf(description.options),
                    text(text, "since"),
                    text(text, "complexity"));
        }

        private static String text(Map<String, NodeReply> fields, String name) {
            return fields.getOrDefault(name, NOTHING).name().orElse("");
        }

        private String joined(Map<String, NodeReply> parent, String between) {
            return String.join(
                    between,
                    parent.getOrDefault("arguments", NOTHING).items().stream()
                            .map(argument -> argument(argument.fields()))
                            .toList());
        }

        private String argument(Map<String, NodeReply> argument) {
            List<String> flags = argument.getOrDefault("flags", NOTHING).items().stream()
                    .map(flag -> flag.name().orElse(""))
                    .toList();
            String token = text(argument, "token");
            if (!token.isEmpty()) {
                options.add(token.toUpperCase(Locale.ROOT));
            }
            String value = switch (text(argument, "type")) {
                case "pure-token" -> "";
                case "oneof" -> choice(joined(argument, " | "), flags.contains("optional") && token.isEmpty());
                case "block" -> joined(argument, " ");
                default ->
                    argument.containsKey("display_text") ? text(argument, "display_text") : text(argument, "name");
            };
            String whole = (token + " " + value).strip();
            if (flags.contains("multiple")) {
                whole += " [" + (flags.contains("multiple_token") ? whole : value) + " ...]";
            }
            return flags.contains("optional") ? "[" + whole + "]" : whole;
        }

        /** Wraps a choice in angle brackets, unless it is optional and so gets square brackets. */
        private static String choice(String values, boolean isBracketed) {
            return isBracketed ? values : "<" + values + ">";
        }
    }
}
