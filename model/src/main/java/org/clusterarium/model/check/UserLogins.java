package org.clusterarium.model.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users that can log in to one server, with labels for their passwords. Only logins that came through one gateway can be compared.
 *
 * @param passwords for each user; an empty set if its passwords are unknown. The map is empty if the users are unknown
 * @param needsPassword whether the server is known to refuse a client that does not log in
 * @param isReadOnly whether a migration has taken the right to write from all users
 */
public record UserLogins(
        Map<String, Set<String>> passwords, boolean needsPassword, boolean isReadOnly, WriteRights rights) {
    public static final UserLogins UNKNOWN = new UserLogins(Map.of(), false, false, WriteRights.UNKNOWN);

    public UserLogins {
        passwords = Collections.unmodifiableMap(new TreeMap<>(passwords));
    }

    /** Reads the entries of {@link ConfigurationCheck#USERS} and {@link ReplicaLogin#settings} among the settings of a server. */
    public static UserLogins of(Map<String, String> settings) {
        return new UserLogins(
                Stream.ofNullable(settings.get(ConfigurationCheck.USERS))
                        .flatMap(names -> Stream.of(names.split(" ")))
                        .distinct()
                        .collect(Collectors.toMap(user -> user, user -> ReplicaLogin.passwordsOf(user, settings))),
                ReplicaLogin.of(settings).needsPassword(),
                settings.containsKey(WriteCheck.READ_ONLY_AND_WRITTEN),
                WriteRights.of(settings));
    }

    /** The users that another server lacks, or that can write only here; none if its users are unknown. A migration takes that right away on purpose. */
    List<String> missingAt(UserLogins other) {
        return missingAt(other, user -> rights.endAt(user, other.rights));
    }

    /** Like {@link #missingAt}, but without users that can write some keys there. */
    List<String> unusableAt(UserLogins other) {
        return missingAt(other, user -> rights.endEntirelyAt(user, other.rights));
    }

    private List<String> missingAt(UserLogins other, Predicate<String> losesRights) {
        return passwords.keySet().stream()
                .filter(user -> !other.passwords.isEmpty())
                .filter(user -> !other.passwords.containsKey(user) || !other.isReadOnly && losesRights.test(user))
                .toList();
    }

    /** The users of both servers whose passwords are known to differ. */
    List<String> withOtherPasswordsAt(UserLogins other) {
        return passwords.keySet().stream()
                .filter(user -> !of(user).isEmpty() && !other.of(user).isEmpty() && !of(user).equals(other.of(user)))
                .toList();
    }

    /** The users whose clients another server may refuse: it lacks the user, its right to write, or one of its passwords. */
    public List<String> refusedAt(UserLogins other) {
        Stream<String> withoutPassword = withOtherPasswordsAt(other).stream()
                .filter(user ->
                        !other.of(user).containsAll(of(user)) && !other.of(user).contains(ReplicaLogin.ANY));
        return Stream.concat(missingAt(other).stream(), withoutPassword)
                .distinct()
                .sorted()
                .toList();
    }

    private Set<String> of(String user) {
        return passwords.getOrDefault(user, Set.of());
    }
}
