package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends blocking commands such as MIGRATE to one node, group by group, on its own connection and thread. A server executes all commands it has read from a
 * connection before it serves another client, so a large batch stalls all others. {@link Pacing} says when the next group may leave.
 */
final class MigratePipeline implements AutoCloseable {
    private static final long MAX_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A connection that was idle for this long is checked before use, in case the server has closed it. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GatewayOptions options;
    private final DirectConnector connector;

    private final ExecutorService thread;

    private long lastUseNanos = System.nanoTime();
    private volatile long blockingMillis;

    /** @param node the address at which the node is reachable */
    MigratePipeline(GatewayOptions options, NodeAddress node) {
        this.options = options;
        this.connector = new DirectConnector(options, node);
        this.thread = Executors.newSingleThreadExecutor(task ->
                Thread.ofPlatform().name("keys-" + node.hostAndPort()).daemon().unstarted(task));
    }

    /** Returns for how many milliseconds the commands in flight may block the node; 0 if there are none. */
    long blockingMillis() {
        return blockingMillis;
    }

    /**
     * Sends groups until one meets an error or gets no answer, or the time for one call is over.
     *
     * @param groups of commands that must arrive together; at least one
     * @return the replies to what was sent, in order; never fails
     */
    CompletionStage<List<NodeReply>> send(List<List<NodeCommand>> groups, Pacing pacing) {
        return CompletableFuture.supplyAsync(() -> carryOut(new Turn(groups, pacing)), thread);
    }

    /** See {@link org.clusterarium.model.deployment.ClusterGateway#roundTripMicros}. */
    CompletionStage<Long> roundTripMicros() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return TimeUnit.NANOSECONDS.toMicros(
                                connector.connection().roundTripNanos());
                    } catch (IOException | RuntimeException unanswered) {
                        connector.disconnect();
                        return 0L;
                    }
                },
                thread);
    }

    private List<NodeReply> carryOut(Turn turn) {
        blockingMillis = turn.timeoutMillis * turn.window;
        try {
            if (System.nanoTime() - lastUseNanos > IDLE_NANOS) {
                connector.dropIfEnded();
            }
            DirectSocket socket = connector.connection();
            socket.timeout(options.limits().commandTimeout().toMillis() + blockingMillis);
            turn.run(socket);
        } catch (IOException | RuntimeException e) {
            connector.disconnect();
            turn.lose(FailureText.reply(e));
        } finally {
            blockingMillis = 0;
            lastUseNanos = System.nanoTime();
        }
        return turn.replies;
    }

    /** The groups of one call, and how far they are. */
    private static final class Turn {
        private final List<List<NodeCommand>> groups;
        private final List<NodeReply> replies = new ArrayList<>();
        private final CommandBuffer nextGroup = new CommandBuffer();
        private final long timeoutMillis;
        private final int window;
        private final long gapNanos;
        private long dueNanos;
        private int sent;
        private int answered;
        private boolean hasError;

        Turn(List<List<NodeCommand>> groups, Pacing pacing) {
            this.groups = groups;
            timeoutMillis = groups.stream()
                    .flatMap(List::stream)
                    .mapToLong(DirectSocket::blockingMillis)
                    .max()
                    .orElse(0);
            window = pacing.inFlight(timeoutMillis);
            gapNanos = window == 1 ? 0 : TimeUnit.MICROSECONDS.toNanos(pacing.gapMicros());
        }

        void run(DirectSocket socket) throws IOException {
            long began = System.nanoTime();
            dueNanos = began;
            groups.getFirst().forEach(nextGroup::add);
            write(socket);
            while (answered < sent || maySend(began)) {
                if (sent - answered < window && maySend(began)) {
                    write(socket);
                } else {
                    read(socket);
                }
            }
        }

        private boolean maySend(long beganNanos) {
            return !hasError && sent < groups.size() && System.nanoTime() - beganNanos < MAX_TURN_NANOS;
        }

        private void write(DirectSocket socket) throws IOException {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
            // a late group makes the next one late too: groups that catch up would arrive together
            dueNanos = Math.max(dueNanos, System.nanoTime() - gapNanos / 2) + gapNanos;
            // count before writing: a partly written group may have arrived
            sent++;
            socket.write(nextGroup);
            // encode the next group while the node is busy, so that it does not wait for us
            if (sent < groups.size()) {
                groups.get(sent).forEach(nextGroup::add);
            }
        }

        private void read(DirectSocket socket) throws IOException {
            for (int i = groups.get(answered).size(); i > 0; i--) {
                NodeReply reply = socket.reply(ReplyBound.DATA);
                replies.add(reply);
                hasError |= reply instanceof NodeReply.Error;
            }
            answered++;
        }

        /** Gives this reply to each command that was sent and has none. */
        void lose(NodeReply why) {
            int expected = groups.subList(0, Math.max(1, sent)).stream()
                    .mapToInt(List::size)
                    .sum();
            while (replies.size() < expected) {
                replies.add(why);
            }
        }
    }

    /** Ends the wait for the commands in flight. */
    void abort() {
        connector.abort();
    }

    /** Closes the connection. Commands in flight get a reply that marks them as lost. */
    @Override
    public void close() {
        connector.close();
        thread.shutdown();
    }
}
