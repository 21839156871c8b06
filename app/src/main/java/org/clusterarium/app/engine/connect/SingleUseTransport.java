package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** A transport that opens a new connection for each call, for commands that may take long. Closing it aborts waiting calls, and nothing more is sent. */
final class SingleUseTransport implements Transport {
    private final GatewayOptions options;
    private final Duration timeout;
    private final Set<DirectSocket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param timeout for each reply */
    SingleUseTransport(GatewayOptions options, Duration timeout) {
        this.options = options;
        this.timeout = timeout;
    }

    @Override
    public CompletionStage<List<NodeReply>> send(NodeAddress node, List<NodeCommand> commands) {
        CompletableFuture<List<NodeReply>> answer = new CompletableFuture<>();
        Thread.ofVirtual().name("typed").start(() -> answer.complete(exchange(node, commands)));
        return answer;
    }

    /** Sends commands on a new connection, and blocks until the replies are there. */
    List<NodeReply> exchange(NodeAddress node, List<NodeCommand> commands) {
        List<NodeReply> replies = new ArrayList<>();
        // old servers count CLIENT SETINFO like CLIENT PAUSE, so each probe for a pause would cause the next one
        try (DirectSocket socket = DirectSocket.open(options, node, List.of(ClientName.HELLO))) {
            open.add(socket);
            if (closed) {
                throw new IOException("closed");
            }
            socket.timeout(timeout.toMillis());
            try {
                socket.write(commands);
                for (NodeCommand command : commands) {
                    replies.add(socket.reply(CommandPolicy.bound(command)));
                }
            } finally {
                open.remove(socket);
            }
        } catch (IOException | RuntimeException failure) {
            NodeReply lost = FailureText.reply(failure);
            while (replies.size() < commands.size()) {
                replies.add(lost);
            }
        }
        return replies;
    }

    /** Each connection ends with its reply. */
    @Override
    public void hangUp(NodeAddress node) {}

    @Override
    public void close() {
        closed = true;
        open.forEach(DirectSocket::close);
    }
}
