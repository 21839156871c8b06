package org.clusterarium.app.engine.operation.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.clusterarium.app.engine.operation.step.RequiredRights.Need;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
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
    private final Set<String> untold = new TreeSet<>();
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
    static CompletionStage<Answer> ask(ClusterGateway gateway, NodeAddress node, String login, Need need) {
        return new NodeRights(gateway, node, login, need).ask();
    }

    private CompletionStage<Answer> ask() {
        return gateway.send(node, NodeCommand.of("ACL", "WHOAMI")).thenCompose(reply -> {
            if (reply instanceof NodeReply.Unreachable) {
                // each further query would run into the same timeout
                return CompletableFuture.completedStage(answer());
            }
            user = reply.name().orElse(user);
            return askAbout(0, need.rights())
                    .thenCompose(asked -> askInOthers())
                    .thenCompose(asked -> tryUntold())
                    .thenApply(tried -> answer());
        });
    }

    private Answer answer() {
        if (lacking.contains(SELECT)) {
            // a user who may not choose a database has none of its rights there either
            need.rights().stream().filter(AclRights::isOnData).forEach(lacking::add);
        }
        return new Answer(user, lacking, unknown, hasSelectors);
    }

    /** Repeats the check in the other databases: since Valkey 9.1 a user can be limited to some, and a reply holds only for the selected one. */
    private CompletionStage<?> askInOthers() {
        CompletionStage<?> all = CompletableFuture.completedStage(null);
        if (lacking.contains(SELECT) || !hasSelectors) {
            return all;
        }
        List<String> onData = need.rights().stream()
                .filter(right -> AclRights.isOnData(right) && !lacking.contains(right))
                .toList();
        for (int database : need.databases()) {
            if (database > 0) {
                all = all.thenCompose(before -> askAbout(database, onData));
            }
        }
        return all;
    }

    private CompletionStage<?> askAbout(int database, Iterable<String> rights) {
        List<String> asked = new ArrayList<>();
        rights.forEach(asked::add);
        List<NodeCommand> questions =
                asked.stream().map(right -> AclRights.question(user, right)).toList();
        return gateway.sendAll(node, database, questions).thenCompose(replies -> {
            List<String> unanswered = new ArrayList<>();
            for (int i = 0; i < asked.size(); i++) {
                if (!isNoted(asked.get(i), replies.get(i), database)) {
                    unanswered.add(asked.get(i));
                }
            }
            return askByScript(database, unanswered);
        });
    }

    private CompletionStage<?> askByScript(int database, List<String> rights) {
        List<NodeCommand> scripts = rights.stream().map(AclRights::script).toList();
        return gateway.sendAll(node, database, scripts).thenAccept(replies -> {
            for (int i = 0; i < rights.size(); i++) {
                if (replies.get(i) instanceof NodeReply.Int may) {
                    hasSelectors = true;
                    if (may.value() == 0) {
                        lacking.add(rights.get(i));
                    }
                } else {
                    untold.add(rights.get(i));
                }
            }
        });
    }

    private boolean isNoted(String right, NodeReply reply, int database) {
        String said = reply instanceof NodeReply.Error failure
                ? failure.message()
                : reply.text().orElse("");
        // errors name the denied subcommand ("acl|...") since the version that added selectors
        hasSelectors |= reply instanceof NodeReply.Text || said.contains("acl|");
        if (reply instanceof NodeReply.Text) {
            if (!said.equals("OK")) {
                lacking.add(right);
            }
        } else if (said.startsWith("ERR Command ") && said.endsWith(" not found")) {
            unknown.add(right);
        } else if (database > 0 && isDenied(reply) && !said.contains("acl")) {
            // access to the database was denied, not the ACL command
            lacking.add(SELECT);
        } else {
            return false;
        }
        return true;
    }

    private CompletionStage<?> tryUntold() {
        List<String> tried = new ArrayList<>();
        List<NodeCommand> commands = new ArrayList<>();
        for (String right : untold) {
            Optional<NodeCommand> harmless = AclRights.harmless(right);
            harmless.ifPresent(command -> {
                tried.add(right);
                commands.add(command);
            });
        }
        if (commands.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        return gateway.sendAll(node, commands).thenAccept(replies -> {
            for (int i = 0; i < tried.size(); i++) {
                Consumer<String> noted = isDenied(replies.get(i))
                        ? lacking::add
                        : isUnknown(replies.get(i)) ? unknown::add : untold::add;
                noted.accept(tried.get(i));
            }
        });
    }

    private static boolean isDenied(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.code().equals("NOPERM");
    }

    private static boolean isUnknown(NodeReply reply) {
        return reply instanceof NodeReply.Error refused && refused.message().startsWith("ERR unknown command");
    }
}
