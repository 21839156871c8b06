package org.clusterarium.model.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.model.parse.AclEntry;

/**
 * Whether a server could log in to another one as its replica, and send PSYNC and REPLCONF. A wrong {@code masterauth} shows only when the replica connects again.
 * Without one of these commands, a replica connects but acknowledges nothing. It may even get no writes: findings/replica-without-psync-is-up-but-gets-no-writes.sh.
 *
 * <p>A login is written {@code user#password}, with a {@linkplain SecretLabels label} for the password. The user is empty without {@code masteruser}.
 *
 * @param sent the login that the server sends to a master; empty if unknown
 * @param accepted the logins that it accepts, with spaces between them; empty if unknown
 * @param withoutRights its users that are known to lack the right to PSYNC or REPLCONF
 */
public record ReplicaLogin(Optional<String> sent, Optional<String> accepted, Set<String> withoutRights) {
    public static final ReplicaLogin UNKNOWN = of(Map.of());

    /** The commands to send to each server. All replies must come through one gateway, so that their password labels can be compared. */
    public static final List<NodeCommand> COMMANDS = List.of(
            NodeCommand.of("CONFIG", "GET", "masterauth"),
            NodeCommand.of("CONFIG", "GET", "masteruser"),
            NodeCommand.of("CONFIG", "GET", "requirepass"),
            NodeCommand.of("ACL", "LIST"));

    private static final String SENT = "login-sent";
    private static final String ACCEPTED = "logins-accepted";
    private static final String WITHOUT_RIGHTS = "users-without-replica-rights";
    private static final String WITHOUT_PASSWORD = "#";
    static final String ANY = "*";

    /** The ACL categories of PSYNC and REPLCONF ({@code commands/psync.json}, {@code commands/replconf.json}). */
    private static final List<String> CATEGORIES = List.of("@all", "@admin", "@slow", "@dangerous");

    public ReplicaLogin {
        withoutRights = Set.copyOf(withoutRights);
    }

    /** Reads the entries of {@link #settings} among the settings of a server. */
    public static ReplicaLogin of(Map<String, String> settings) {
        return new ReplicaLogin(
                Optional.ofNullable(settings.get(SENT)),
                Optional.ofNullable(settings.get(ACCEPTED)),
                WriteRights.names(settings, WITHOUT_RIGHTS));
    }

    /**
     * The login that a server sends and the logins it accepts, as settings entries. Unknown values are absent.
     *
     * @param replies to {@link #COMMANDS}; fewer if the server stopped replying
     */
    public static Map<String, String> settings(List<NodeReply> replies) {
        if (replies.size() < COMMANDS.size()) {
            return Map.of();
        }
        Map<String, String> settings = new HashMap<>();
        Optional<String> user = value(replies.get(1));
        label(replies.get(0))
                .ifPresent(password ->
                        settings.put(SENT, password.isEmpty() ? WITHOUT_PASSWORD : user.orElse("") + "#" + password));
        List<AclEntry> users = AclEntry.allOf(replies.get(3));
        if (!users.isEmpty()) {
            settings.putAll(ofUsers(users));
        } else if (user.isEmpty()) {
            // before 6.0 there are no users, and no masteruser
            label(replies.get(2)).ifPresent(password -> settings.put(ACCEPTED, "#" + password));
        } else {
            // ACL LIST was denied, and the users may have more passwords than requirepass
            label(replies.get(2)).filter(password -> !password.isEmpty()).ifPresent(any -> settings.put(ACCEPTED, ANY));
        }
        return settings;
    }

    /** The logins that a server accepts, and the rights of its users, as settings entries. */
    public static Map<String, String> ofUsers(List<AclEntry> users) {
        Map<String, String> settings = new HashMap<>(WriteRights.settings(users));
        settings.put(
                ACCEPTED,
                users.stream()
                        .filter(AclEntry::isEnabled)
                        .flatMap(ReplicaLogin::logins)
                        .collect(Collectors.joining(" ")));
        settings.put(WITHOUT_RIGHTS, WriteRights.names(users, user -> lacks(user, "psync") || lacks(user, "replconf")));
        return settings;
    }

    /** Whether a rule takes one of these commands away from a user, and no selector grants it. */
    private static boolean lacks(AclEntry user, String command) {
        Set<String> names =
                Stream.concat(CATEGORIES.stream(), Stream.of(command)).collect(Collectors.toSet());
        List<Boolean> verdicts = user.selectors().stream()
                .flatMap(rules -> rules.permits(names).stream())
                .toList();
        return !verdicts.isEmpty() && !verdicts.contains(true);
    }

    private static Optional<String> value(NodeReply pair) {
        return pair.items().size() == 2 ? pair.items().get(1).text() : Optional.empty();
    }

    private static Optional<String> label(NodeReply pair) {
        return value(pair).filter(text -> text.isEmpty() || SecretLabels.isLabel(text));
    }

    /** The logins that an enabled user accepts. A default user without a password refuses AUTH with one argument. */
    private static Stream<String> logins(AclEntry user) {
        boolean isDefault = user.name().equals("default");
        String named = user.name() + "#";
        if (user.needsNoPassword()) {
            return isDefault ? Stream.of(WITHOUT_PASSWORD, named + ANY) : Stream.of(named + ANY);
        }
        return user.passwords().stream()
                .filter(SecretLabels::isLabel)
                .flatMap(label -> isDefault ? Stream.of("#" + label, named + label) : Stream.of(named + label));
    }

    /** Whether both servers have told enough for {@link #isRefusedBy}, so that false means that the login works. */
    public boolean isComparableWith(ReplicaLogin master) {
        return sent.isPresent()
                && master.accepted.filter(logins -> !logins.equals(ANY)).isPresent();
    }

    /** Whether that master would refuse this server's login, or its commands; false if unknown. */
    public boolean isRefusedBy(ReplicaLogin master) {
        return sent.filter(login -> master.refuses(login) || master.withoutRights.contains(userOf(login)))
                .isPresent();
    }

    private static String userOf(String login) {
        String user = login.substring(0, login.lastIndexOf('#'));
        return user.isEmpty() ? "default" : user;
    }

    /** Whether this server refuses a client that does not log in; false if unknown. */
    boolean needsPassword() {
        return refuses(WITHOUT_PASSWORD);
    }

    private boolean refuses(String login) {
        if (accepted.isEmpty()) {
            return false;
        } else if (accepted.get().equals(ANY)) {
            return login.equals(WITHOUT_PASSWORD);
        }
        String anyPassword = login.substring(0, login.lastIndexOf('#') + 1) + ANY;
        return Stream.of(accepted.get().split(" ")).noneMatch(one -> one.equals(login) || one.equals(anyPassword));
    }

    /** The labels of the passwords that a server accepts for a user, or {@link #ANY}; none if they are unknown. */
    static Set<String> passwordsOf(String user, Map<String, String> settings) {
        return Stream.of(settings.getOrDefault(ACCEPTED, "").split(" "))
                .filter(login -> login.lastIndexOf('#') == user.length() && login.startsWith(user))
                .map(login -> login.substring(user.length() + 1))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether it is known that this user is missing, is off, or needs no password. Servers before 6.0 have no users. */
    public boolean lacksPasswordOf(String user) {
        return accepted.filter(logins -> !logins.equals(ANY))
                .map(logins -> passwordsOf(user, Map.of(ACCEPTED, logins)))
                .filter(labels -> labels.stream().noneMatch(SecretLabels::isLabel))
                .isPresent();
    }
}
