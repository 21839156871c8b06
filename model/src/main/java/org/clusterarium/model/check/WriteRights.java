package org.clusterarium.model.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.parse.AclEntry;
import org.clusterarium.model.parse.AclRules;

/**
 * Which users of one server can write, as far as ACL LIST shows it beyond doubt. Versions spell the same rights differently, so their rules cannot be compared.
 *
 * @param writers users that have all write commands, or all but a few, for some keys
 * @param keys for each user, the patterns of the keys that it may write. None if it has no category with write commands; it may still have single ones, such as
 *     {@code +set}
 */
public record WriteRights(Set<String> writers, Map<String, Set<String>> keys) {
    public static final WriteRights UNKNOWN = new WriteRights(Set.of(), Map.of());

    private static final String WRITERS = "acl-writers";
    /** One line for each user: its name and its patterns. None of them can contain a space. */
    private static final String KEYS = "acl-keys";

    private static final Pattern GLOB = Pattern.compile("[*?\\[\\\\]");
    private static final Set<String> ALL_WRITES = Set.of("@all", "@write");

    public WriteRights {
        writers = Set.copyOf(writers);
        keys = Map.copyOf(keys);
    }

    /** Converts the users of a server into settings entries. */
    static Map<String, String> settings(List<AclEntry> users) {
        return Map.of(
                WRITERS, names(users, user -> user.selectors().stream().anyMatch(WriteRights::permitWrites)),
                KEYS, users.stream().map(WriteRights::nameAndPatterns).collect(Collectors.joining("\n")));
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

    private static String nameAndPatterns(AclEntry user) {
        Stream<String> patterns = user.selectors().stream()
                .filter(rules -> !forbidWrites(rules))
                .flatMap(rules -> rules.writableKeys().stream());
        return Stream.concat(Stream.of(user.name()), patterns).collect(Collectors.joining(" "));
    }

    private static boolean permitWrites(AclRules rules) {
        return !rules.writableKeys().isEmpty() && rules.permits(ALL_WRITES).orElse(false);
    }

    private static boolean forbidWrites(AclRules rules) {
        return !rules.permits(ALL_WRITES).orElse(true)
                && rules.grantedAfterRevoking("@write").stream().noneMatch(AclRules::isCategoryWithWrites);
    }

    /** The names of the chosen users, as the value of a settings entry. */
    static String names(List<AclEntry> users, Predicate<AclEntry> isChosen) {
        return users.stream().filter(isChosen).map(AclEntry::name).collect(Collectors.joining(" "));
    }

    static Set<String> names(Map<String, String> settings, String key) {
        return Stream.of(settings.getOrDefault(key, "").split(" ", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}
