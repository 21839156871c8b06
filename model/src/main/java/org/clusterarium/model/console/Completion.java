package org.clusterarium.model.console;

import java.util.List;
import java.util.Locale;

/**
 * The completions for the last word of a console line.
 *
 * @param from the index at which the word to replace starts
 * @param words the candidates, in capitals and sorted
 */
public record Completion(int from, List<String> words) {
    /** Proposes commands, then sub-commands, then options. The line is split at spaces only, because these names are never quoted. */
    public static Completion of(String line, CommandTable table) {
        int from = line.lastIndexOf(' ') + 1;
        String begun = line.substring(from).toUpperCase(Locale.ROOT);
        List<String> before = List.of(line.substring(0, from).strip().split("\\s+"));
        if (before.getFirst().isEmpty()) {
            return new Completion(from, begun.isEmpty() ? List.of() : starting(begun, table, ""));
        } else if (before.size() == 1 && table.isGroup(before.getFirst())) {
            return new Completion(from, starting(begun, table, before.getFirst().toUpperCase(Locale.ROOT) + " "));
        }
        List<String> options = table.find(before).map(CommandInfo::options).orElse(List.of());
        return new Completion(
                from,
                options.stream()
                        .filter(option -> !begun.isEmpty() && option.startsWith(begun) && !option.equals(begun))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static List<String> starting(String begun, CommandTable table, String group) {
        return table.all().stream()
                .filter(command -> command.name().startsWith(group + begun))
                .map(command -> command.name().substring(group.length()))
                .filter(name -> name.indexOf(' ') < 0 && !name.equals(begun))
                .toList();
    }

    /** The line completed with one of the words and a space. */
    public String applied(String line, String word) {
        return line.substring(0, from) + word + " ";
    }
}
