package org.clusterarium.model.parse;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;

/**
 * The rules of one ACL selector, or those of a user outside its selectors. Later rules override earlier ones.
 *
 * @param words such as {@code ~app:*}, {@code -@all} and {@code +get}
 */
public record AclRules(List<String> words) {
    /** The place of the categories in an entry of a reply to COMMAND. */
    private static final int CATEGORIES = 6;

    private static final Set<String> READING_CATEGORIES = Set.of("@read", "@connection", "@pubsub", "@transaction");

    public AclRules {
        words = List.copyOf(words);
    }

    /** @param text rules with spaces between them, as ACL LIST and ACL GETUSER return them */
    public static AclRules of(String text) {
        return new AclRules(
                Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList());
    }

    /** The names by which a rule can mean a command: its own, its categories and {@code @all}. The argument is one entry of a reply to COMMAND. */
    public static Set<String> namesOf(NodeReply command) {
        Stream<NodeReply> categories =
                command.items().stream().skip(CATEGORIES).limit(1).flatMap(list -> list.items().stream());
        Stream<String> names =
                Stream.concat(command.items().stream().limit(1), categories).flatMap(word -> word.name().stream());
        return Stream.concat(names, Stream.of("@all")).collect(Collectors.toUnmodifiableSet());
    }

    /** The rules that permit or forbid commands, in their order. Each begins with {@code +} or {@code -}. */
    public List<String> commands() {
        return words.stream()
                .filter(rule -> rule.startsWith("+") || rule.startsWith("-"))
                .toList();
    }

    /**
     * Whether the last rule with one of these names permits; empty if no rule has one.
     *
     * @param names all names by which a rule can mean a command, such as {@code set}, {@code @write} and {@code @all}
     */
    public Optional<Boolean> permits(Set<String> names) {
        return commands().reversed().stream()
                .filter(rule -> names.contains(rule.substring(1)))
                .findFirst()
                .map(rule -> rule.startsWith("+"));
    }

    /** The commands and categories that rules permit after the last rule that forbids all commands or this category, such as {@code @write}. */
    public List<String> grantedAfterRevoking(String category) {
        return commands().reversed().stream()
                .takeWhile(rule -> !rule.equals("-@all") && !rule.equals("-" + category))
                .filter(rule -> rule.startsWith("+"))
                .map(rule -> rule.substring(1))
                .toList();
    }

    /** Whether a name is that of a category which may contain write commands. An unknown category may. */
    public static boolean isCategoryWithWrites(String name) {
        return name.startsWith("@") && !READING_CATEGORIES.contains(name);
    }

    /** The patterns of the keys that commands may read. */
    public List<String> readableKeys() {
        return keys("(%W?RW?)?~.*");
    }

    /** The patterns of the keys that commands may write. */
    public List<String> writableKeys() {
        return keys("(%R?WR?)?~.*");
    }

    private List<String> keys(String form) {
        return words.stream()
                .filter(rule -> rule.matches(form))
                .map(rule -> rule.substring(rule.indexOf('~') + 1))
                .toList();
    }
}
