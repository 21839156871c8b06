package org.clusterarium.app.engine.monitor.survey;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.OrderTrial;

/**
 * Asks servers whether they would obey the Sentinels that are connected to them. ACL DRYRUN tells since 7.0, COMMAND INFO always; neither changes anything.
 */
public final class SentinelTrials {
    /** What a Sentinel sends to a server that it watches, and in one transaction to one that takes over or follows. */
    public static final List<String> FAILOVER = List.of(
            "ping", "info", "publish", "subscribe", "multi", "slaveof", "config|rewrite", "client|kill", "exec");

    /** What SENTINEL FAILOVER … COORDINATED sends to the old master besides (Valkey 9.1). */
    public static final List<String> COORDINATION = List.of("client|pause", "client|unpause", "failover");

    /** Without PUBLISH and SUBSCRIBE Sentinels do not find each other. All other commands are seen to work, or are missed at once. */
    private static final List<String> NEEDED =
            List.of("CLIENT", "CONFIG", "EXEC", "MULTI", "PUBLISH", "SLAVEOF", "SUBSCRIBE");

    static final NodeCommand SUBSCRIBERS = NodeCommand.of("CLIENT", "LIST", "TYPE", "pubsub");
    private static final List<NodeCommand> QUESTIONS = List.of(
            SUBSCRIBERS,
            NodeCommand.of(
                    Stream.concat(Stream.of("COMMAND", "INFO"), NEEDED.stream()).toArray()));
    private static final Pattern USER = Pattern.compile("(?m)^.* name=sentinel-[0-9a-f]{8}-\\S+ .*\\buser=(\\S+)");

    private SentinelTrials() {}

    /** Asks all servers beside each other. Blocks. */
    public static Map<NodeAddress, OrderTrial> ask(ClusterGateway gateway, List<NodeAddress> servers) {
        return NodeQueries.each(servers, server -> ask(gateway, server, FAILOVER));
    }

    /**
     * Asks one server. Where it does not tell, nothing is held against it.
     *
     * @param rights in the words of ACL rules
     */
    public static CompletionStage<OrderTrial> ask(ClusterGateway gateway, NodeAddress server, List<String> rights) {
        return gateway.sendAll(server, QUESTIONS)
                .thenCompose(replies -> {
                    Set<String> missing = missing(replies.get(1));
                    Matcher user = USER.matcher(replies.get(0).text().orElse(""));
                    return user.find()
                            ? denied(gateway, server, user.group(1), rights)
                                    .thenApply(denied -> new OrderTrial(user.group(1), denied, missing, false))
                            : CompletableFuture.completedStage(new OrderTrial("", Set.of(), missing, false));
                })
                .exceptionally(refused -> OrderTrial.FINE);
    }

    private static Set<String> missing(NodeReply commands) {
        Set<String> missing = new TreeSet<>();
        if (commands instanceof NodeReply.Array known && known.items().size() == NEEDED.size()) {
            for (int i = 0; i < NEEDED.size(); i++) {
                if (known.items().get(i) instanceof NodeReply.Nil) {
                    missing.add(NEEDED.get(i));
                }
            }
        }
        return missing;
    }

    /** The server notes each question that this user may not ask, so one is enough to find that out. */
    private static CompletionStage<Set<String>> denied(
            ClusterGateway gateway, NodeAddress server, String user, List<String> rights) {
        List<NodeCommand> questions =
                rights.stream().map(right -> AclRights.question(user, right)).toList();
        return gateway.send(server, questions.getFirst())
                .thenCompose(first -> first instanceof NodeReply.Text
                        ? gateway.sendAll(server, questions)
                        : CompletableFuture.<List<NodeReply>>completedStage(List.of()))
                .thenApply(verdicts -> {
                    Set<String> denied = new TreeSet<>();
                    for (int i = 0; i < verdicts.size(); i++) {
                        // an error is no verdict: the server has no such command
                        if (verdicts.get(i) instanceof NodeReply.Text verdict
                                && !verdict.utf8().equals("OK")) {
                            denied.add(rights.get(i));
                        }
                    }
                    return denied;
                });
    }
}
