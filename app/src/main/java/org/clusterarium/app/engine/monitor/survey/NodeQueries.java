package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends many commands to a node in small batches, and passes each reply to a listener. If the user may not run the first command, the others are not sent, because
 * the server logs and counts each refusal in its ACL log.
 */
public final class NodeQueries implements ClusterGateway {
    /** Maximum batch size. It is small, so that clients of the server hardly wait, and the gateway's queue still has room for the poller. */
    private static final int MAX_BATCH = 128;

    private final ClusterGateway gateway;
    private final Time time;
    private final ExchangeListener listener;
    private final RequestPace pace;
    private final IntConsumer beforeBatch;

    /** @param gateway not closed by this class */
    NodeQueries(ClusterGateway gateway, Time time, ExchangeListener listener) {
        this(gateway, time, listener, RequestPace.FREE, questions -> {});
    }

    /**
     * Creates rate-limited queries.
     *
     * @param beforeBatch receives the size of each batch before it is sent, and may abort the work with an exception
     */
    NodeQueries(
            ClusterGateway gateway, Time time, ExchangeListener listener, RequestPace pace, IntConsumer beforeBatch) {
        this.gateway = gateway;
        this.time = time;
        this.listener = listener;
        this.pace = pace;
        this.beforeBatch = beforeBatch;
    }

    /** Begins the work for all nodes, then waits for each. The results are in the order of the nodes. */
    public static <T> Map<NodeAddress, T> each(
            Time time, Collection<NodeAddress> nodes, Function<NodeAddress, CompletionStage<T>> work) {
        Map<NodeAddress, CompletionStage<T>> underWay = new LinkedHashMap<>();
        nodes.forEach(node -> underWay.computeIfAbsent(node, work));
        Map<NodeAddress, T> results = new LinkedHashMap<>();
        underWay.forEach((node, result) -> results.put(node, time.await(result)));
        return results;
    }

    Time time() {
        return time;
    }

    @Override
    public NodeReply ask(NodeAddress node, NodeCommand command) {
        return time.await(send(node, command));
    }

    /** Sends the commands and blocks. Returns the replies in order; there are fewer if the node stops answering, or denies a command to this user. */
    List<NodeReply> ask(NodeAddress node, List<NodeCommand> questions) {
        return sendInBatches(questions, batch -> {
            List<CompletableFuture<NodeReply>> underWay = batch.stream()
                    .map(question -> send(node, question).toCompletableFuture())
                    .toList();
            return underWay.stream().map(time::await);
        });
    }

    /** Sends the commands in the given database, and blocks. Each batch is sent in one write. */
    List<NodeReply> ask(NodeAddress node, int database, List<NodeCommand> questions) {
        return sendInBatches(questions, batch -> time.await(sendAll(node, database, batch)).stream());
    }

    /**
     * Sends the commands in batches, and stops at the first missing reply or denied command.
     *
     * @param answers sends a batch and returns its replies
     */
    private List<NodeReply> sendInBatches(
            List<NodeCommand> questions, Function<List<NodeCommand>, Stream<NodeReply>> answers) {
        List<NodeReply> replies = new ArrayList<>();
        int batchSize = Math.min(MAX_BATCH, pace.batchSize());
        while (replies.size() < questions.size()) {
            int from = replies.size();
            // send the first command alone, in case the server denies it
            int to = from == 0 ? 1 : Math.min(questions.size(), from + batchSize);
            List<NodeCommand> batch = questions.subList(from, to);
            pace.await(batch.size());
            beforeBatch.accept(batch.size());
            for (Iterator<NodeReply> received = answers.apply(batch).iterator(); received.hasNext(); ) {
                NodeReply reply = received.next();
                if (!reply.answered()) {
                    return replies;
                }
                replies.add(reply);
                if (reply instanceof NodeReply.Error refusal && refusal.forbidsCommand()) {
                    return replies;
                }
            }
        }
        return replies;
    }

    @Override
    public ConnectionMode mode() {
        return gateway.mode();
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        ExchangeListener.Exchange exchange = ExchangeListener.Exchange.poll(0, gateway.mode(), node, command);
        return gateway.send(node, command).thenApply(reply -> {
            listener.answeredAll(List.of(exchange), List.of(reply));
            return reply;
        });
    }

    @Override
    public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        return gateway.sendAll(node, commands).thenApply(replies -> {
            listener.answeredAll(
                    commands.stream()
                            .map(command -> ExchangeListener.Exchange.poll(0, gateway.mode(), node, command))
                            .toList(),
                    replies);
            return replies;
        });
    }

    @Override
    public CompletionStage<NodeReply> sendOnSeparateConnection(NodeAddress node, NodeCommand question) {
        return gateway.sendOnSeparateConnection(node, question);
    }

    @Override
    public void close() {
        // the connections belong to the session
    }

    /** A rate limiter for commands to servers: before each batch, the caller waits until the previous one has used up its time. Not thread-safe. */
    public static final class RequestPace {
        /** No limit. */
        static final RequestPace FREE = new RequestPace(0, Integer.MAX_VALUE, () -> 0, nanos -> {});

        private final long nanosPerCommand;
        private final int batchSize;
        private final LongSupplier nowNanos;
        private final LongConsumer sleep;
        private long nextNanos = Long.MIN_VALUE;

        private RequestPace(long nanosPerCommand, int batchSize, LongSupplier nowNanos, LongConsumer sleep) {
            this.nanosPerCommand = nanosPerCommand;
            this.batchSize = batchSize;
            this.nowNanos = nowNanos;
            this.sleep = sleep;
        }

        /**
         * @param batchSize maximum number of commands per batch
         * @param nowNanos a monotonic clock
         * @param sleep waits for the given nanoseconds
         */
        static RequestPace of(int perSecond, int batchSize, LongSupplier nowNanos, LongConsumer sleep) {
            return new RequestPace(TimeUnit.SECONDS.toNanos(1) / perSecond, batchSize, nowNanos, sleep);
        }

        public static RequestPace of(int perSecond, int batchSize, Time time) {
            return of(perSecond, batchSize, time::nanoTime, nanos -> time.pause(Duration.ofNanos(nanos)));
        }

        int batchSize() {
            return batchSize;
        }

        /** Blocks until this number of commands may be sent. */
        public void await(int questions) {
            if (nanosPerCommand == 0) {
                return;
            }
            long now = nowNanos.getAsLong();
            long sendAtNanos = Math.max(now, nextNanos);
            if (sendAtNanos > now) {
                sleep.accept(sendAtNanos - now);
            }
            nextNanos = sendAtNanos + questions * nanosPerCommand;
        }
    }
}
