package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.check.WriteRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.topology.NodeAddress;

/** Asks a server whether its ACL refuses writes. All methods block, and return false or empty if the server does not tell. */
public final class AclProbes {
    private static final WriteCommands NONE_KNOWN = new WriteCommands(new NodeReply.Nil());

    private static final String ENABLED = "user \\S+ (.* )?on .*";
    private static final Pattern READABLE_KEYS = Pattern.compile("(^| )(%W?RW?)?~");

    private final NodeQueries questions;
    private final NodeAddress node;

    /** @param gateway not closed by this class */
    public AclProbes(ClusterGateway gateway, NodeAddress node) {
        this.questions = new NodeQueries(gateway, ExchangeListener.NONE);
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
        List<String> users = rules.items().stream()
                .flatMap(line -> line.text().stream())
                .filter(line -> line.matches(ENABLED))
                // a selector grants rights that the other rules of its user cannot take away
                .flatMap(line -> Stream.of(line.split("[()]", -1)))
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

    private Optional<Boolean> forbidsWrites(List<String> users) {
        List<String> withKeys =
                users.stream().filter(WriteRights.WRITABLE_KEYS.asPredicate()).toList();
        // the table of all commands is large, and most rules show without it that they permit writes
        if (withKeys.stream().anyMatch(NONE_KNOWN::mayBePermittedBy) || isFenced()) {
            return Optional.of(false);
        }
        return writeCommands().map(writes -> withKeys.stream().noneMatch(writes::mayBePermittedBy));
    }

    /** Whether rules name readable keys, and grant anything after they have last taken all reads away. */
    private static boolean mayRead(String rules) {
        return READABLE_KEYS.matcher(rules).find()
                && (" " + rules).replaceFirst(".*-@(all|read)\\b", "").contains(" +");
    }

    /** The users in a reply to ACL LIST that are off, have no way to log in, or may run no command. A new user begins like that. */
    static Set<String> unusableUsers(NodeReply rules) {
        return WriteRights.lines(rules.items())
                .filter(line ->
                        !(line.matches(ENABLED) && line.matches(".* (nopass|#).*") && line.matches(".*[ (]\\+.*")))
                .map(line -> line.split(" ", 3)[1])
                .collect(Collectors.toSet());
    }

    /**
     * Whether a reply to ACL LIST shows that an operator has ended the read-only state of a migration by hand. Each enabled user that has a backup must have its former
     * commands again, or all of them.
     */
    static boolean areRightsRestored(NodeReply rules) {
        Map<String, String> users = WriteRights.lines(rules.items())
                .collect(Collectors.toMap(line -> line.split(" ", 3)[1], line -> line, (first, second) -> first));
        return !users.isEmpty()
                && users.entrySet().stream()
                        .filter(user -> user.getValue().matches(ENABLED)
                                && !user.getValue().endsWith(" +@all"))
                        .allMatch(user -> commandRules(user.getValue())
                                .equals(commandRules(
                                        users.getOrDefault(MigrationUsers.backupOf(user.getKey()), user.getValue()))));
    }

    private static List<String> commandRules(String user) {
        return Stream.of(user.split(" ", -1))
                .filter(rule -> rule.startsWith("+") || rule.startsWith("-"))
                .toList();
    }

    /** The users that clients can log in as; {@link UserLogins#UNKNOWN} if the server does not list them. */
    public UserLogins logins() {
        NodeReply rules = ask(NodeCommand.of("ACL", "LIST"));
        Set<String> unusable = unusableUsers(rules);
        String users = WriteRights.lines(rules.items())
                .map(line -> line.split(" ", 3)[1])
                .filter(user -> !unusable.contains(user) && !MigrationUsers.contains(user))
                .collect(Collectors.joining(" "));
        Map<String, String> settings = new HashMap<>(ReplicaLogin.ofUsers(rules.items()));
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
