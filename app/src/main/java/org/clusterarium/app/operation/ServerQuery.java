package org.clusterarium.app.operation;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Questions to a server on whose answers an operation depends. Silence says nothing about a server: it may be busy, or late for a moment. It is
 * therefore asked again, and what it would have said is never assumed.
 */
public final class ServerQuery {
    private static final int TRIES = 3;

    /** Those that may be over in a moment. */
    private static final Set<TroubleKind> BRIEF =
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
                .thenCompose(replies -> attempt < TRIES
                                && silence(replies)
                                        .filter(lost -> BRIEF.contains(lost.kind()))
                                        .isPresent()
                        ? send(gateway, server, questions, attempt + 1)
                        : CompletableFuture.completedStage(replies));
    }

    private static Optional<NodeReply.Unreachable> silence(List<NodeReply> replies) {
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
    static List<NodeReply> requireAnswers(Object server, List<NodeReply> replies) {
        silence(replies).ifPresent(lost -> {
            throw new RefusedException(PlanObstacle.GIVES_NO_ANSWER, server, lost.reason());
        });
        return replies;
    }
}
