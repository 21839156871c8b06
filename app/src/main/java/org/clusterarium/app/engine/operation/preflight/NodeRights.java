package org.clusterarium.app.engine.operation.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.app.engine.operation.step.RequiredRights.Need;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Asks one node whether this user has the ACL rights that the steps need, in every database they use.
 * Uses ACL DRYRUN or a script (since 7.0). If neither works, harmless commands are tried and the other rights are assumed.
 */
final class NodeRights {
    private static final String SELECT = "select";

    private final ClusterGateway gateway;
    private final NodeAddress node;
    private final Need need;
    private final Set<String> lacking = new TreeSet<>();
    private final Set<String> unknown = new TreeSet<>();
    private final Set<String> undetermined = new TreeSet<>();
    private String user;
    private boolean hasSelectors;

    /**
     * The result of the rights check on one node.
     *
     * @param lacking rights to be granted
     * @param unknown names of commands that the server does not have: renamed or disabled
     * @param hasSelectors whether rules in parentheses are understood
     */
    record Answer(String user, Set<String> lacking, Set<String> unknown, boolean hasSelectors) {}

    private NodeRights(ClusterGateway gateway, NodeAddress node, String login, Need need) {
        this.gateway = gateway;
        this.node = node;
        this.user = login;
        this.need = need;
    }

    /** @param login user name to assume if the server does not answer ACL WHOAMI */
    static Answer ask(ClusterGateway gateway, NodeAddress node, String login, Need need) {
        return new NodeRights(gateway, node, login, need).ask();
    }

    private Answer ask() {
        NodeReply whoAmI = send(0, List.of(NodeCommand.of("ACL", "WHOAMI"))).getFirst();
        // without a reply, each further query would run into the same timeout
        if (whoAmI.answered()) {
            user = whoAmI.name().orElse(user);
            askAbout(0, List.copyOf(need.rights()));
            askInOtherDatabases();
            if (send(0, List.of(AclRights.harmless("config|get").orElseThrow()))
                    .getFirst()
                    .isUnknownCommand()) {
                // test the rights with real commands too: a managed service may block some before they reach the ACL
                undetermined.addAll(need.rights());
            }
            if (undetermined.contains("replicaof") && !abilities().has(Ability.REPLICA_NAMES)) {
                undetermined.add("slaveof");
            }
            tryHarmlessCommands();
            findUnlistedCommands();
            ignoreCommandsOfLaterVersions();
        }
        return answer();
    }

    private List<NodeReply> send(int database, List<NodeCommand> commands) {
        return gateway.sendAll(node, database, commands).toCompletableFuture().join();
    }

    private Answer answer() {
        if (lacking.contains(SELECT)) {
            // report the rights on data as missing too: a user who may not select a database has none there
            need.rights().stream().filter(AclRights::isOnData).forEach(lacking::add);
        }
        return new Answer(user, lacking, unknown, hasSelectors);
    }

    /** Checks the rights in each further database. Since Valkey 9.1 a user can be limited to some, and a reply holds only for the selected one. */
    private void askInOtherDatabases() {
        if (lacking.contains(SELECT) || !hasSelectors) {
            return;
        }
        List<String> onData = need.rights().stream()
                .filter(right -> AclRights.isOnData(right) && !lacking.contains(right))
                .toList();
        for (int database : need.databases()) {
            if (database > 0) {
                askAbout(database, onData);
            }
        }
    }

    /** Asks with ACL DRYRUN, and with a script where that gives no answer. */
    private void askAbout(int database, List<String> rights) {
        List<NodeReply> replies = send(
                database,
                rights.stream().map(right -> AclRights.dryRun(user, right)).toList());
        List<String> unanswered = new ArrayList<>();
        for (int i = 0; i < rights.size(); i++) {
            if (!recordReply(rights.get(i), replies.get(i), database)) {
                unanswered.add(rights.get(i));
            }
        }
        // send no script to servers before 7.0: it fails there, and a migration would take it for a client's script
        if (!unanswered.isEmpty()
                && replies.stream().noneMatch(NodeRights::isDenied)
                && !abilities().has(Ability.ACL_DRYRUN)) {
            undetermined.addAll(unanswered);
        } else {
            askByScript(database, unanswered);
        }
    }

    private void askByScript(int database, List<String> rights) {
        List<NodeReply> replies =
                send(database, rights.stream().map(AclRights::script).toList());
        for (int i = 0; i < rights.size(); i++) {
            if (replies.get(i) instanceof NodeReply.Int allowed) {
                hasSelectors = true;
                if (allowed.value() == 0) {
                    lacking.add(rights.get(i));
                }
            } else {
                undetermined.add(rights.get(i));
            }
        }
    }

    /** Records what a reply to ACL DRYRUN says about a right. Returns false if it says nothing. */
    private boolean recordReply(String right, NodeReply reply, int database) {
        String message = reply instanceof NodeReply.Error failure
                ? failure.message()
                : reply.text().orElse("");
        // errors name the denied subcommand ("acl|...") since the version that added selectors
        hasSelectors |= reply instanceof NodeReply.Text || message.contains("acl|");
        if (reply instanceof NodeReply.Text) {
            if (!message.equals("OK")) {
                lacking.add(right);
            }
        } else if (message.startsWith("ERR Command ") && message.endsWith(" not found")) {
            unknown.add(right);
        } else if (database > 0 && isDenied(reply) && !message.contains("acl")) {
            // access to the database was denied, not the ACL command
            lacking.add(SELECT);
        } else {
            return false;
        }
        return true;
    }

    /** Tests the rights that are still open, each with a command that changes nothing. */
    private void tryHarmlessCommands() {
        List<String> tried = undetermined.stream()
                .filter(right -> AclRights.harmless(right).isPresent())
                .toList();
        List<NodeReply> replies = send(
                0,
                tried.stream()
                        .flatMap(right -> AclRights.harmless(right).stream())
                        .toList());
        for (int i = 0; i < tried.size(); i++) {
            if (isDenied(replies.get(i))) {
                lacking.add(tried.get(i));
            } else if (replies.get(i).isUnknownCommand()) {
                unknown.add(tried.get(i));
            }
        }
    }

    /** Looks up the commands that have no harmless form, such as SYNC. COMMAND INFO answers nil for a renamed one. */
    private void findUnlistedCommands() {
        List<String> untried = undetermined.stream()
                .filter(right -> AclRights.harmless(right).isEmpty())
                .toList();
        List<NodeReply> replies = send(
                0,
                untried.stream()
                        .map(right -> NodeCommand.of("COMMAND", "INFO", right.split("\\|", 2)[0]))
                        .toList());
        for (int i = 0; i < untried.size(); i++) {
            if (replies.get(i).items().stream().anyMatch(NodeReply.Nil.class::isInstance)) {
                unknown.add(untried.get(i));
            } else if (untried.get(i).equals("sync") && replies.get(i).isUnknownCommand() && lacksSync()) {
                unknown.add("sync");
            }
        }
    }

    private boolean lacksSync() {
        return send(0, List.of(AclRights.MALFORMED_SYNC)).getFirst().isUnknownCommand();
    }

    /** Does not report commands as unknown that the server is too old to have, because the steps work without them. */
    private void ignoreCommandsOfLaterVersions() {
        unknown.removeIf(right -> Ability.ofCommand(right)
                .filter(ability -> !abilities().has(ability))
                .isPresent());
    }

    private Abilities abilities() {
        return Abilities.of(send(0, Abilities.QUESTIONS));
    }

    private static boolean isDenied(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.code().equals("NOPERM");
    }
}
