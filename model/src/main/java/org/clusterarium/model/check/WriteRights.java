package org.clusterarium.model.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;

/**
 * Which users of one server can write, as far as ACL LIST shows it beyond doubt. Versions spell the same rights differently, so their rules cannot be compared.
 *
 * @param writers users that have all write commands, or all but a few, for some keys
 * @param keys for each user, the patterns of the keys that it may write. None if it has no category with write commands; it may still have single ones, such as
 *     {@code +set}
 */
public record WriteRights(Set<String> writers, Map<String, Set<String>> keys) {
    public static final WriteRights UNKNOWN = new WriteRights(Set.of(), Map.of());

    /** Matches rules that name keys which the user may write. */
    public static final Pattern WRITABLE_KEYS = Pattern.compile("(^| )(%R?WR?)?~");

    private static final String WRITERS = "acl-writers";
    /** One line for each user: its name and its patterns. None of them can contain a space. */
    private static final String KEYS = "acl-keys";

    private static final Pattern GLOB = Pattern.compile("[*?\\[\\\\]");
    private static final Set<String> ALL_WRITES = Set.of("+@all", "+@write", "-@all", "-@write");
    private static final Pattern OTHER_CATEGORY = Pattern.compile(" \\+@(?!(read|connection|pubsub|transaction)( |$))");

    public WriteRights {
        writers = Set.copyOf(writers);
        keys = Map.copyOf(keys);
    }

    /** Converts a reply to ACL LIST into settings entries. */
    static Map<String, String> settings(List<NodeReply> users) {
        List<String> lines = lines(users).toList();
        return Map.of(
                WRITERS, names(lines.stream().filter(line -> selectors(line).anyMatch(WriteRights::permitWrites))),
                KEYS, lines.stream().map(WriteRights::nameAndPatterns).collect(Collectors.joining("\n")));
    }

    /** The lines of a reply to ACL LIST that describe a user. */
    public static Stream<String> lines(List<NodeReply> users) {
        return users.stream().flatMap(user -> user.text().stream()).filter(line -> line.startsWith("user "));
    }

    /** Reads the entries of {@link #settings}. */
    static WriteRights of(Map<String, String> settings) {
        Map<String, Set<String>> keys = new HashMap<>();
        settings.getOrDefault(KEYS, "")
                .lines()
                .map(line -> List.of(line.split(" ")))
                .forEach(words -> keys.put(words.getFirst(), Set.copyOf(words.subList(1, words.size()))));
        return new WriteRights(names(settings, WRITERS), keys);
    }

    /** Whether a user loses all or nearly all write commands at another server, for all or some of its keys. */
    boolean endAt(String user, WriteRights other) {
        Set<String> theirs = other.keys.get(user);
        return writers.contains(user)
                && theirs != null
                && keys.getOrDefault(user, Set.of()).stream()
                        .anyMatch(own -> theirs.stream().noneMatch(pattern -> mayInclude(pattern, own)));
    }

    /** Whether a user loses all or nearly all write commands at another server, for all keys. */
    boolean endEntirelyAt(String user, WriteRights other) {
        return writers.contains(user) && Set.of().equals(other.keys.get(user));
    }

    /** Whether a pattern may match all keys that another one matches. Only the text before its first wildcard can rule that out. */
    private static boolean mayInclude(String pattern, String other) {
        Matcher wildcard = GLOB.matcher(pattern);
        return wildcard.find() ? other.startsWith(pattern.substring(0, wildcard.start())) : other.equals(pattern);
    }

    private static String nameAndPatterns(String line) {
        Stream<String> patterns = selectors(line)
                .filter(rules -> !forbidWrites(rules))
                .flatMap(rules -> Stream.of(rules.split(" ")))
                .filter(WRITABLE_KEYS.asPredicate())
                .map(rule -> rule.substring(rule.indexOf('~') + 1));
        return Stream.concat(Stream.of(name(line)), patterns).collect(Collectors.joining(" "));
    }

    private static String name(String line) {
        return line.split(" ", 3)[1];
    }

    /** A selector grants rights that the other rules of its user cannot take away. */
    static Stream<String> selectors(String line) {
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

    static String names(Stream<String> lines) {
        return lines.map(WriteRights::name).collect(Collectors.joining(" "));
    }

    static Set<String> names(Map<String, String> settings, String key) {
        return Stream.of(settings.getOrDefault(key, "").split(" ", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}
