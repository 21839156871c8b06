package org.clusterarium.model.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;

/**
 * Which users of one server can write, as far as ACL LIST shows it beyond doubt. Versions spell the same rights differently, so their rules cannot be compared.
 *
 * @param writers users that have all write commands, or all but a few, for some keys
 * @param readers users that have no key to write, or no category with write commands. They may still have single ones, such as {@code +set}
 */
public record WriteRights(Set<String> writers, Set<String> readers) {
    public static final WriteRights UNKNOWN = new WriteRights(Set.of(), Set.of());

    /** Matches rules that name keys which the user may write. */
    public static final Pattern WRITABLE_KEYS = Pattern.compile("(^| )(%R?WR?)?~");

    private static final String WRITERS = "acl-writers";
    private static final String READERS = "acl-readers";
    private static final Set<String> ALL_WRITES = Set.of("+@all", "+@write", "-@all", "-@write");
    private static final Pattern OTHER_CATEGORY = Pattern.compile(" \\+@(?!(read|connection|pubsub|transaction)( |$))");

    public WriteRights {
        writers = Set.copyOf(writers);
        readers = Set.copyOf(readers);
    }

    /** Converts a reply to ACL LIST into settings entries. */
    static Map<String, String> settings(List<NodeReply> users) {
        List<String> lines = users.stream()
                .flatMap(user -> user.text().stream())
                .filter(line -> line.startsWith("user "))
                .toList();
        return Map.of(
                WRITERS, names(lines.stream().filter(line -> selectors(line).anyMatch(WriteRights::permitWrites))),
                READERS, names(lines.stream().filter(line -> selectors(line).allMatch(WriteRights::forbidWrites))));
    }

    /** Reads the entries of {@link #settings}. */
    static WriteRights of(Map<String, String> settings) {
        return new WriteRights(names(settings, WRITERS), names(settings, READERS));
    }

    /** Whether a user loses all or nearly all write commands at another server. */
    boolean endAt(String user, WriteRights other) {
        return writers.contains(user) && other.readers.contains(user);
    }

    /** A selector grants rights that the other rules of its user cannot take away. */
    private static Stream<String> selectors(String line) {
        return Stream.of(line.split("[()]", -1));
    }

    private static boolean permitWrites(String rules) {
        return WRITABLE_KEYS.matcher(rules).find()
                && lastRuleForAllWrites(rules)
                        .filter(rule -> rule.startsWith("+"))
                        .isPresent();
    }

    private static boolean forbidWrites(String rules) {
        return !WRITABLE_KEYS.matcher(rules).find()
                || lastRuleForAllWrites(rules)
                        .filter(rule -> rule.startsWith("-")
                                && !OTHER_CATEGORY.matcher(rules).find(rules.lastIndexOf(rule)))
                        .isPresent();
    }

    private static Optional<String> lastRuleForAllWrites(String rules) {
        return Stream.of(rules.split(" ", -1)).filter(ALL_WRITES::contains).reduce((earlier, later) -> later);
    }

    private static String names(Stream<String> lines) {
        return lines.map(line -> line.split(" ", 3)[1]).collect(Collectors.joining(" "));
    }

    private static Set<String> names(Map<String, String> settings, String key) {
        return Stream.of(settings.getOrDefault(key, "").split(" ", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}
