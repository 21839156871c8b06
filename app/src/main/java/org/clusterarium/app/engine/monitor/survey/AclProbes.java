package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.parse.AclEntry;
import org.clusterarium.model.parse.AclRules;
import org.clusterarium.model.topology.NodeAddress;

/** Asks a server whether its ACL refuses writes. All methods block, and return false or empty if the server does not tell. */
public final class AclProbes {
    private static final WriteCommands NONE_KNOWN = new WriteCommands(new NodeReply.Nil());

    private final NodeQueries questions;
    private final NodeAddress node;

    /** @param gateway not closed by this class */
    public AclProbes(ClusterGateway gateway, Time time, NodeAddress node) {
        this.questions = new NodeQueries(gateway, time, ExchangeListener.NONE);
        this.node = node;
    }

    /**
     * Returns what the rules of every enabled user forbid: {@link WriteObstacle#ACL} for all writes, {@link WriteObstacle#ACL_READS} for all reads. Writes that a migration
     * has forbidden on purpose do not count.
     */
    public Optional<Set<WriteObstacle>> forbiddenToAll() {
        NodeReply rules = ask(NodeCommand.of("ACL", "LIST"));
        if (!rules.answered()) {
            return Optional.empty();
        }
        List<AclRules> users = AclEntry.allOf(rules).stream()
                .filter(AclEntry::isEnabled)
                .flatMap(user -> user.selectors().stream())
                .toList();
        if (users.isEmpty()) {
            return Optional.of(Set.of());
        }
        return forbidsWrites(users).map(forbidsWrites -> {
            Set<WriteObstacle> all = EnumSet.noneOf(WriteObstacle.class);
            if (forbidsWrites) {
                all.add(WriteObstacle.ACL);
            }
            if (users.stream().noneMatch(AclProbes::mayRead)) {
                all.add(WriteObstacle.ACL_READS);
            }
            return all;
        });
    }

    private Optional<Boolean> forbidsWrites(List<AclRules> users) {
        List<AclRules> withKeys =
                users.stream().filter(rules -> !rules.writableKeys().isEmpty()).toList();
        // the table of all commands is large, and most rules show without it that they permit writes
        if (withKeys.stream().anyMatch(NONE_KNOWN::mayBePermittedBy) || isFenced()) {
            return Optional.of(false);
        }
        return writeCommands().map(writes -> withKeys.stream().noneMatch(writes::mayBePermittedBy));
    }

    /** Whether rules name readable keys, and grant anything after they have last taken all reads away. */
    private static boolean mayRead(AclRules rules) {
        return !rules.readableKeys().isEmpty()
                && !rules.grantedAfterRevoking("@read").isEmpty();
    }

    /** The users in a reply to ACL LIST that are not {@linkplain AclEntry#isUsable usable}. */
    static Set<String> unusableUsers(NodeReply rules) {
        return AclEntry.allOf(rules).stream()
                .filter(user -> !user.isUsable())
                .map(AclEntry::name)
                .collect(Collectors.toSet());
    }

    /**
     * Whether a reply to ACL LIST shows that an operator has ended the read-only state of a migration by hand. Each enabled user that has a backup must have its former
     * commands again, or all of them.
     */
    static boolean areRightsRestored(NodeReply rules) {
        Map<String, AclEntry> users = AclEntry.allOf(rules).stream()
                .collect(Collectors.toMap(AclEntry::name, user -> user, (first, second) -> first));
        return !users.isEmpty()
                && users.values().stream()
                        .filter(user -> user.isEnabled() && !hasAllCommands(user))
                        .allMatch(user -> user.commands()
                                .equals(users.getOrDefault(MigrationUsers.backupOf(user.name()), user)
                                        .commands()));
    }

    private static boolean hasAllCommands(AclEntry user) {
        List<String> rules = user.selectors().getFirst().commands();
        return !rules.isEmpty() && rules.getLast().equals("+@all");
    }

    /** The users that clients can log in as; {@link UserLogins#UNKNOWN} if the server does not list them. */
    public UserLogins logins() {
        List<AclEntry> all = AclEntry.allOf(ask(NodeCommand.of("ACL", "LIST")));
        String users = all.stream()
                .filter(AclEntry::isUsable)
                .map(AclEntry::name)
                .filter(user -> !MigrationUsers.contains(user))
                .collect(Collectors.joining(" "));
        Map<String, String> settings = new HashMap<>(ReplicaLogin.ofUsers(all));
        settings.put(ConfigurationCheck.USERS, users);
        return users.isEmpty() ? UserLogins.UNKNOWN : UserLogins.of(settings);
    }

    /** The commands that write on this server; empty if it does not list them. */
    public Optional<WriteCommands> writeCommands() {
        return Optional.of(ask(NodeCommand.of("COMMAND")))
                .filter(table -> !table.items().isEmpty())
                .map(WriteCommands::new);
    }

    /** Whether a migration has made the server read-only. */
    public boolean isFenced() {
        return ask(NodeCommand.of("ACL", "USERS")).items().stream()
                .flatMap(user -> user.name().stream())
                .anyMatch(MigrationUsers::contains);
    }

    /** Whether the ACL has refused a write command within this time. */
    public boolean hasDeniedWrites(Duration within) {
        List<NodeCommand> aboutDenied = denials("command", within)
                .map(entry -> NodeCommand.of("COMMAND", "INFO", field(entry, "object")))
                .toList();
        // the flags of a command are the only list in its description that can hold this word
        return questions.ask(node, aboutDenied).stream()
                .flatMap(reply -> reply.items().stream())
                .flatMap(description -> description.items().stream())
                .anyMatch(part -> part.items().contains(NodeReply.Text.of("write")));
    }

    /** Whether the ACL has refused the keys of any command within this time. */
    public boolean hasDeniedKeys(Duration within) {
        return denials("key", within).findAny().isPresent();
    }

    private Stream<Map<String, NodeReply>> denials(String reason, Duration within) {
        return ask(NodeCommand.of("ACL", "LOG")).items().stream()
                .map(NodeReply::fields)
                .filter(entry ->
                        field(entry, "reason").equals(reason) && isWithin(field(entry, "age-seconds"), within));
    }

    private NodeReply ask(NodeCommand question) {
        return questions.ask(node, question);
    }

    private static String field(Map<String, NodeReply> entry, String name) {
        return entry.getOrDefault(name, new NodeReply.Nil()).name().orElse("");
    }

    private static boolean isWithin(String seconds, Duration limit) {
        return seconds.matches("[0-9]+(\\.[0-9]+)?") && Double.parseDouble(seconds) < limit.toSeconds();
    }
}
