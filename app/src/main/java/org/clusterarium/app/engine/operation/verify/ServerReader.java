package org.clusterarium.app.engine.operation.verify;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Asks the servers of an operation for the results of its steps. Every method blocks.
 *
 * @param routes where the nodes are
 * @param time the clock for waiting. In a simulation, no reply comes unless the waiting thread lets time pass
 */
public record ServerReader(ClusterGateway gateway, NodeRoutes routes, Time time) {

    /** This program itself closes the connections to a new Sentinel up to twice, while it finds the login. */
    private static final int RETRIES = 2;

    /** A server has not answered a question of a check, or has refused it. */
    static final class NoAnswer extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Verification result;

        NoAnswer(NodeAddress server, NodeReply reply) {
            super(reply.complaint());
            result = Verification.unverified(
                    CheckResult.CHECK_UNANSWERED, server.hostAndPort(), Reason.fromReply(reply));
        }

        Verification result() {
            return result;
        }
    }

    /** The replies in the order of the commands, also errors. */
    List<NodeReply> send(NodeAddress server, int database, List<NodeCommand> commands) {
        List<NodeReply> replies = new ArrayList<>();
        for (int from = 0; from < commands.size(); from += gateway.maxPipeline()) {
            List<NodeCommand> part = commands.subList(from, Math.min(commands.size(), from + gateway.maxPipeline()));
            replies.addAll(await(gateway.sendAll(server, database, part).toCompletableFuture())
                    .orElseGet(() -> Collections.nCopies(part.size(), NodeReply.Unreachable.CLOSED)));
        }
        return replies;
    }

    /** Waits for the replies; empty if the connection is lost, or the thread is interrupted. */
    private Optional<List<NodeReply>> await(CompletableFuture<List<NodeReply>> replies) {
        BlockingQueue<Runnable> arrival = new LinkedBlockingQueue<>();
        var unused = replies.handle((result, lost) -> arrival.add(() -> {}));
        try {
            while (!replies.isDone()) {
                time.next(arrival).run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        return replies.isCompletedExceptionally() ? Optional.empty() : Optional.of(replies.join());
    }

    /** @throws NoAnswer if a reply is an error or missing */
    List<NodeReply> require(NodeAddress server, int database, List<NodeCommand> questions) {
        List<NodeReply> replies = send(server, database, questions);
        for (int retry = 0; retry < RETRIES && replies.stream().anyMatch(ServerReader::isCutOff); retry++) {
            replies = send(server, database, questions);
        }
        for (NodeReply reply : replies) {
            if (!reply.isOk()) {
                throw new NoAnswer(server, reply);
            }
        }
        return replies;
    }

    /** @throws NoAnswer if the reply is an error or missing */
    NodeReply require(NodeAddress server, NodeCommand question) {
        return require(server, 0, List.of(question)).getFirst();
    }

    /** @throws NoAnswer if the server does not answer INFO */
    InfoReply info(NodeAddress server) {
        return InfoReply.of(require(server, NodeCommand.of("INFO")));
    }

    /** @throws NoAnswer if the node does not return its view of the cluster */
    ClusterTopology view(NodeId node) {
        return ClusterNodesParser.parse(
                require(routes.addressOf(node), ServerQuery.VIEW).exact());
    }

    /** @throws NoAnswer if the node does not describe itself */
    ClusterNode itself(NodeId node) {
        return view(node).myself().orElseThrow(() -> new NoAnswer(routes.addressOf(node), new NodeReply.Nil()));
    }

    /** The result of a check. It is unverified if a server does not answer, or answers nonsense. */
    static Verification attempt(Supplier<Verification> check) {
        try {
            return check.get();
        } catch (NoAnswer silence) {
            return silence.result();
        } catch (MalformedReplyException nonsense) {
            return new Verification(Verification.Outcome.UNVERIFIED, Reason.of(nonsense));
        }
    }

    private static boolean isCutOff(NodeReply reply) {
        return reply instanceof NodeReply.Unreachable lost && lost.kind() == TroubleKind.LOST;
    }
}
