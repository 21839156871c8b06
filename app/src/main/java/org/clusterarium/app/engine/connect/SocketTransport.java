package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A transport over blocking sockets with one thread each. It serves operations, which send tens of thousands of commands per second while the servers need the CPUs.
 * It also serves short commands, for which lettuce and netty load too slowly. Keys move over separate connections, so that the timeout of another command cannot cut
 * them off.
 */
final class SocketTransport implements Transport {
    /** Its queue has no limit, so a long list of questions needs few round trips. */
    static final int MAX_PIPELINE = 5_000;

    private final GatewayOptions options;
    private final Map<String, DirectLink> links = new ConcurrentHashMap<>();
    private final Map<String, MigratePipeline> pipelines = new ConcurrentHashMap<>();

    private volatile long timeoutMillis;

    SocketTransport(GatewayOptions options) {
        this.options = options;
        this.timeoutMillis = options.limits().commandTimeout().toMillis();
    }

    /** Sets the timeout for replies from now on, except those to commands that move keys. */
    void timeout(Duration timeout) {
        timeoutMillis = timeout.toMillis();
    }

    @Override
    public CompletionStage<List<NodeReply>> send(NodeAddress node, List<NodeCommand> commands) {
        MigratePipeline keys = pipelines.get(node.hostAndPort());
        // the server runs one command at a time, so extend the timeout while it is moving keys
        long waitMillis = keys == null ? 0 : keys.blockingMillis();
        return links.computeIfAbsent(node.hostAndPort(), address -> new DirectLink(options, node, () -> timeoutMillis))
                .send(commands, waitMillis);
    }

    /** Sends a command on a connection of its own; see {@link ClusterGateway#sendOnSeparateConnection}. */
    CompletionStage<List<NodeReply>> aside(NodeAddress node, NodeCommand question) {
        return new SingleUseTransport(options, Duration.ofSeconds(1))
                .send(node, List.of(question))
                .thenApply(replies -> {
                    boolean isHeldBack = replies.getFirst() instanceof NodeReply.Unreachable lost
                            && lost.kind() == TroubleKind.NO_ANSWER;
                    return isHeldBack ? List.of(new NodeReply.Nil()) : replies;
                });
    }

    @Override
    public void hangUp(NodeAddress node) {
        DirectLink link = links.remove(node.hostAndPort());
        if (link != null) {
            link.close();
        }
    }

    /** Breaks the connections to a node; see {@link ClusterGateway#abort}. */
    void abort(NodeAddress node) {
        Optional.ofNullable(links.get(node.hostAndPort())).ifPresent(link -> link.connector.abort());
        Optional.ofNullable(pipelines.get(node.hostAndPort())).ifPresent(MigratePipeline::abort);
    }

    /** Sends groups of commands one after the other; see {@link ClusterGateway#sendPaced}. */
    CompletionStage<List<NodeReply>> sendInTurn(NodeAddress node, List<List<NodeCommand>> groups, Pacing pacing) {
        return pipeline(node).send(groups, pacing);
    }

    /** See {@link ClusterGateway#roundTripMicros}. */
    CompletionStage<Long> roundTripMicros(NodeAddress node) {
        return pipeline(node).roundTripMicros();
    }

    private MigratePipeline pipeline(NodeAddress node) {
        return pipelines.computeIfAbsent(node.hostAndPort(), address -> new MigratePipeline(options, node));
    }

    @Override
    public void close() {
        // a loop, because a method reference would load its class even for an empty map
        for (MigratePipeline pipeline : pipelines.values()) {
            pipeline.close();
        }
        links.values().forEach(DirectLink::close);
    }

    /**
     * A connection to a node with its own thread, which sends all queued commands and then reads the replies. The thread has low priority, because the node and its
     * clients may run on this machine.
     */
    static final class DirectLink implements AutoCloseable {
        /** A connection that was idle for this long is checked before use, in case the server has closed it. */
        private static final long IDLE_MILLIS = 1_000;

        private final LongSupplier timeoutMillis;
        private final DirectConnector connector;
        private final BlockingQueue<Request> waiting = new LinkedBlockingQueue<>();
        private final Thread thread;

        private record Request(
                List<NodeCommand> commands, long waitMillis, CompletableFuture<List<NodeReply>> answer) {}

        /**
         * Starts the thread that waits for commands.
         *
         * @param node the address at which the node is reachable
         * @param timeoutMillis for a reply
         */
        DirectLink(GatewayOptions options, NodeAddress node, LongSupplier timeoutMillis) {
            this.timeoutMillis = timeoutMillis;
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
         * @param waitMillis extra timeout, for the time that the node may be busy with other commands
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
                    Request first = waiting.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
                    if (first == null) {
                        first = waiting.take();
                        connector.dropIfEnded();
                    }
                    List<Request> together = new ArrayList<>(List.of(first));
                    waiting.drainTo(together);
                    carryOut(together);
                }
            } catch (InterruptedException closed) {
                waiting.forEach(request ->
                        request.answer().complete(lost(request, FailureText.reply(new IOException("closed")))));
            }
        }

        private void carryOut(List<Request> together) {
            int answered = 0;
            Optional<NodeReply> rejection = Optional.empty();
            try {
                List<NodeCommand> commands = new ArrayList<>();
                together.forEach(request -> commands.addAll(request.commands()));
                DirectSocket socket = connector.send(
                        commands,
                        timeoutMillis.getAsLong() + together.getFirst().waitMillis());
                for (; answered < together.size(); answered++) {
                    Request request = together.get(answered);
                    List<NodeReply> replies = new ArrayList<>(request.commands().size());
                    for (NodeCommand command : request.commands()) {
                        socket.timeout(timeoutMillis.getAsLong()
                                + DirectSocket.blockingMillis(command)
                                + request.waitMillis());
                        NodeReply reply = socket.reply(CommandPolicy.bound(command));
                        rejection = Optional.of(reply).filter(ClientName::isRejection);
                        replies.add(reply);
                    }
                    request.answer().complete(replies);
                }
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // a huge value can fill the heap, and its sender must not wait for a thread that has ended
                connector.disconnect();
                NodeReply why = rejection.orElseGet(() -> FailureText.reply(e));
                together.subList(answered, together.size())
                        .forEach(request -> request.answer().complete(lost(request, why)));
            }
        }

        private static List<NodeReply> lost(Request request, NodeReply why) {
            return request.commands().stream().map(command -> why).toList();
        }

        /** Closes the connection. Pending commands get a reply that marks them as lost. */
        @Override
        public void close() {
            thread.interrupt();
            connector.close();
        }
    }
}
