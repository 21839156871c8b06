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
import org.clusterarium.app.engine.connect.DirectSocket.DirectConnector;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * By plain sockets with a thread each: for an operation, which sends ten thousands of commands a second while the servers need the processors, and for
 * programs that run for a second, in which lettuce and netty would hardly be loaded. Keys travel over connections of their own, so that no impatient question
 * cuts them meanwhile.
 */
final class SocketTransport implements Transport {

    private final GatewayOptions options;
    private final Map<String, DirectLink> links = new ConcurrentHashMap<>();
    private final Map<String, MigratePipeline> pipelines = new ConcurrentHashMap<>();
    private final Map<String, KeyRelay> relays = new ConcurrentHashMap<>();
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
        // the server does one thing at a time, so a question waits for the keys that travel
        long waitMillis = keys == null ? 0 : keys.ownMillis();
        return links.computeIfAbsent(node.hostAndPort(), address -> new DirectLink(options, node, () -> timeoutMillis))
                .send(commands, waitMillis);
    }

    /** As {@link ClusterGateway#askAside}. */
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

    /** As {@link ClusterGateway#sendInTurn}. */
    CompletionStage<List<NodeReply>> sendInTurn(NodeAddress node, List<List<NodeCommand>> groups) {
        return pipelines
                .computeIfAbsent(node.hostAndPort(), address -> new MigratePipeline(options, node))
                .send(groups);
    }

    /** As {@link ClusterGateway#canRelay}, of nodes where they are reached. */
    CompletionStage<Boolean> canRelay(NodeAddress source, NodeAddress target) {
        return relay(source, target).isWorthwhile();
    }

    /** As {@link ClusterGateway#relay}, of nodes where they are reached. */
    CompletionStage<List<NodeReply>> relay(SlotRelay order) {
        return relay(order.source(), order.target()).send(order);
    }

    private KeyRelay relay(NodeAddress source, NodeAddress target) {
        return relays.computeIfAbsent(
                source.hostAndPort() + " " + target.hostAndPort(), way -> new KeyRelay(options, source, target));
    }

    @Override
    public void close() {
        // loops, because a method reference would load its class even for an empty map
        for (KeyRelay relay : relays.values()) {
            relay.close();
        }
        for (MigratePipeline pipeline : pipelines.values()) {
            pipeline.close();
        }
        links.values().forEach(DirectLink::close);
    }

    /**
     * A connection to a node with a thread of its own, which sends all that waits, and then reads the answers. It gives way to others, for the node and its
     * clients may be on this machine.
     */
    static final class DirectLink implements AutoCloseable {
        /** A server says these to a new connection, and ends the connection. */
        /** A connection that has rested for so long is examined before a command is lost on it. */
        private static final long IDLE_MILLIS = 1_000;

        private final LongSupplier timeoutMillis;
        private final DirectConnector connector;
        private final BlockingQueue<Request> waiting = new LinkedBlockingQueue<>();
        private final Thread thread;

        private record Request(
                List<NodeCommand> commands, long waitMillis, CompletableFuture<List<NodeReply>> answer) {}

        /**
         * Begins to wait for commands.
         *
         * @param node where it is reached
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
                        socket.timeout(
                                timeoutMillis.getAsLong() + DirectSocket.ownMillis(command) + request.waitMillis());
                        NodeReply reply = socket.reply(CommandPolicy.bound(command));
                        farewell = Optional.of(reply).filter(ClientName::turnsAway);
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
}
