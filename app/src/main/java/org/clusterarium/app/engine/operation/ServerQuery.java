package org.clusterarium.app.engine.operation;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeAddress;

/** Sends the queries that an operation depends on. A server that does not reply may only be busy, so the query is retried and its reply is never guessed. */
public final class ServerQuery {
    /** How a node sees the cluster. */
    public static final NodeCommand VIEW = NodeCommand.of("CLUSTER", "NODES");

    private static final int TRIES = 3;

    /** Connection failures that may be transient, and are retried. */
    private static final Set<TroubleKind> TRANSIENT =
            EnumSet.of(TroubleKind.NO_ANSWER, TroubleKind.TIMED_OUT, TroubleKind.LOST);

    private ServerQuery() {}

    /** As {@link ClusterGateway#sendAll}, up to three times until the server answers. Only for commands that may be carried out repeatedly. */
    public static CompletionStage<List<NodeReply>> send(
            ClusterGateway gateway, NodeAddress server, List<NodeCommand> questions) {
        return send(gateway, server, questions, 1);
    }

    private static CompletionStage<List<NodeReply>> send(
            ClusterGateway gateway, NodeAddress server, List<NodeCommand> questions, int attempt) {
        return gateway.sendAll(server, questions)
                .thenCompose(replies -> attempt < TRIES && hasTransientFailure(replies)
                        ? send(gateway, server, questions, attempt + 1)
                        : CompletableFuture.completedStage(replies));
    }

    private static boolean hasTransientFailure(List<NodeReply> replies) {
        return firstUnreachable(replies)
                .filter(lost -> TRANSIENT.contains(lost.kind()))
                .isPresent();
    }

    private static Optional<NodeReply.Unreachable> firstUnreachable(List<NodeReply> replies) {
        return replies.stream()
                .filter(NodeReply.Unreachable.class::isInstance)
                .map(NodeReply.Unreachable.class::cast)
                .findFirst();
    }

    /**
     * @param server its id or its address
     * @return the replies
     * @throws RefusedException if one of them is missing
     */
    public static List<NodeReply> requireAnswers(Object server, List<NodeReply> replies) {
        firstUnreachable(replies).ifPresent(lost -> {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, server, lost.reason());
        });
        return replies;
    }

    /** Sends the same command to several servers at once, and blocks. A server that gives no answer is not asked again. */
    public static List<NodeReply> askEach(ClusterGateway gateway, Stream<NodeAddress> servers, NodeCommand command) {
        List<CompletableFuture<NodeReply>> replies = servers.map(
                        server -> gateway.send(server, command).toCompletableFuture())
                .toList();
        return replies.stream().map(CompletableFuture::join).toList();
    }

    /** How nodes see the cluster now; those without a readable answer are left out. Blocks. */
    public static List<NodeView> views(ClusterGateway gateway, Stream<NodeAddress> nodes) {
        List<CompletableFuture<NodeReply>> replies = nodes.map(node -> gateway.send(node, VIEW)
                        .exceptionally(lost -> new NodeReply.Nil())
                        .toCompletableFuture())
                .toList();
        return replies.stream()
                .flatMap(reply -> viewIfReadable(reply.join()).stream())
                .toList();
    }

    /** Parses replies to {@link #VIEW}; replies without a view are left out. */
    public static List<NodeView> views(List<NodeReply> replies) {
        // the nodes report nearly the same lines
        ClusterNodesParser.KnownNodeLines lines = new ClusterNodesParser.KnownNodeLines();
        return replies.stream()
                .flatMap(reply -> reply.text().stream())
                .map(lines::parse)
                .flatMap(view -> view.myself().map(self -> new NodeView(self.id(), view)).stream())
                .toList();
    }

    /** A step must stop at a reply that it cannot read, but such a node must not keep a stopped operation from ending. */
    static List<NodeView> viewIfReadable(NodeReply reply) {
        try {
            return views(List.of(reply));
        } catch (MalformedReplyException garbled) {
            return List.of();
        }
    }

    /** The settings in replies to CONFIG GET, in their order. */
    public static Map<String, String> settings(List<NodeReply> replies) {
        Map<String, String> settings = new LinkedHashMap<>();
        replies.forEach(reply ->
                reply.fields().forEach((name, value) -> value.text().ifPresent(text -> settings.put(name, text))));
        return settings;
    }
}
