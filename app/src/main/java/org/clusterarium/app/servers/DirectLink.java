package org.clusterarium.app.servers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A connection to a node with a thread of its own, which sends all that waits, and then reads the answers. It gives way to others, for the node and its
 * clients may be on this machine.
 */
final class DirectLink implements AutoCloseable {
    /** A server says these to a new connection, and ends the connection. */
    private static final Set<TroubleKind> TURNED_AWAY =
            Set.of(TroubleKind.TOO_MANY_CLIENTS, TroubleKind.PROTECTED_MODE);

    private final LongSupplier patienceMillis;
    private final DirectConnector connector;
    private final BlockingQueue<Request> waiting = new LinkedBlockingQueue<>();
    private final Thread thread;

    private record Request(List<NodeCommand> commands, long waitMillis, CompletableFuture<List<NodeReply>> answer) {}

    /**
     * Begins to wait for commands.
     *
     * @param node where it is reached
     * @param patienceMillis for a reply
     */
    DirectLink(GatewayOptions options, NodeAddress node, LongSupplier patienceMillis) {
        this.patienceMillis = patienceMillis;
        this.connector = new DirectConnector(options, node);
        this.thread = Thread.ofPlatform()
                .name("link-" + node.hostAndPort())
                .daemon()
                .priority(Thread.MIN_PRIORITY)
                .start(this::work);
    }

    /**
     * Sends commands together.
     *
     * @param waitMillis that the node may need before it comes to them
     * @return the replies in order; never fails
     */
    CompletionStage<List<NodeReply>> send(List<NodeCommand> commands, long waitMillis) {
        Request request = new Request(commands, waitMillis, new CompletableFuture<>());
        waiting.add(request);
        return request.answer();
    }

    private void work() {
        try {
            while (true) {
                List<Request> together = new ArrayList<>(List.of(waiting.take()));
                waiting.drainTo(together);
                carryOut(together);
            }
        } catch (InterruptedException closed) {
            waiting.forEach(
                    request -> request.answer().complete(lost(request, FailureText.reply(new IOException("closed")))));
        }
    }

    private void carryOut(List<Request> together) {
        int answered = 0;
        Optional<NodeReply> farewell = Optional.empty();
        try {
            DirectSocket socket = connector.connection();
            CommandBuffer buffer = new CommandBuffer();
            together.forEach(request -> request.commands().forEach(buffer::add));
            socket.write(buffer);
            for (; answered < together.size(); answered++) {
                Request request = together.get(answered);
                List<NodeReply> replies = new ArrayList<>(request.commands().size());
                for (NodeCommand command : request.commands()) {
                    socket.patience(
                            patienceMillis.getAsLong() + DirectSocket.ownMillis(command) + request.waitMillis());
                    NodeReply reply = socket.reply(ReplyBound.of(command));
                    farewell = Optional.of(reply).filter(DirectLink::turnsAway);
                    replies.add(reply);
                }
                request.answer().complete(replies);
            }
        } catch (IOException | RuntimeException e) {
            connector.disconnect();
            NodeReply why = farewell.orElseGet(() -> FailureText.reply(e));
            together.subList(answered, together.size())
                    .forEach(request -> request.answer().complete(lost(request, why)));
        }
    }

    private static boolean turnsAway(NodeReply reply) {
        return reply instanceof NodeReply.Failure said && TURNED_AWAY.contains(TroubleKind.ofError(said.message()));
    }

    private static List<NodeReply> lost(Request request, NodeReply why) {
        return request.commands().stream().map(command -> why).toList();
    }

    /** What is under way is answered as lost. */
    @Override
    public void close() {
        thread.interrupt();
        connector.close();
    }
}
