package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.connect.DirectSocket.DirectConnector;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Sends blocking commands such as MIGRATE to one node, group by group, on its own connection and thread. A server executes all commands it has read from a
 * connection before it serves another client, so a large batch stalls all others. The next group is therefore sent only after the previous one is answered. Groups
 * overlap only if the round trip takes more than half as long as a group.
 */
final class MigratePipeline implements AutoCloseable {
    private static final int MAX_GROUPS_IN_FLIGHT = 16;
    private static final long MIN_GROUP_NANOS = 50_000;

    private final GatewayOptions options;
    private final DirectConnector connector;
    private final RoundTrip roundTrip;
    private final ExecutorService thread;
    /** Estimated time that the server needs for one group. */
    private long groupNanos = TimeUnit.MILLISECONDS.toNanos(1);

    private volatile long blockingMillis;

    /** Measures the round trip to the node, in nanoseconds. */
    @FunctionalInterface
    interface RoundTrip {
        long nanos(DirectSocket socket) throws IOException;
    }

    /** @param node the address at which the node is reachable */
    MigratePipeline(GatewayOptions options, NodeAddress node, RoundTrip roundTrip) {
        this.roundTrip = roundTrip;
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
     * Sends groups until one meets an error or gets no answer.
     *
     * @param groups of commands that must arrive together; at least one
     * @return the replies to what was sent, in order; never fails
     */
    CompletionStage<List<NodeReply>> send(List<List<NodeCommand>> groups) {
        return CompletableFuture.supplyAsync(() -> carryOut(groups), thread);
    }

    private List<NodeReply> carryOut(List<List<NodeCommand>> groups) {
        List<NodeReply> replies = new ArrayList<>();
        long longest = 0;
        for (List<NodeCommand> group : groups) {
            for (NodeCommand command : group) {
                longest = Math.max(longest, DirectSocket.blockingMillis(command));
            }
        }
        blockingMillis = longest;
        int sent = 0;
        try {
            DirectSocket socket = connector.connection();
            long roundTripNanos = roundTrip.nanos(socket);
            socket.timeout(options.limits().commandTimeout().toMillis() + blockingMillis);
            int window = (int) Math.min(MAX_GROUPS_IN_FLIGHT, 1 + Math.round((double) roundTripNanos / groupNanos));
            long began = System.nanoTime();
            int answered = 0;
            boolean noError = true;
            CommandBuffer nextGroup = new CommandBuffer();
            groups.get(0).forEach(nextGroup::add);
            // after an error, send nothing more, but read the replies to the groups in flight
            while (answered < sent || noError && sent < groups.size()) {
                while (noError && sent < groups.size() && sent - answered < window) {
                    // count before writing: a partly written group may have arrived
                    sent++;
                    socket.write(nextGroup);
                    // encode the next group while the node is busy, so that it does not wait for us
                    if (sent < groups.size()) {
                        groups.get(sent).forEach(nextGroup::add);
                    }
                }
                for (int i = groups.get(answered).size(); i > 0; i--) {
                    NodeReply reply = socket.reply(ReplyBound.DATA);
                    replies.add(reply);
                    noError &= !(reply instanceof NodeReply.Error);
                }
                answered++;
            }
            updateGroupNanos(answered, window, System.nanoTime() - began, roundTripNanos);
        } catch (IOException | RuntimeException e) {
            connector.disconnect();
            int expected = groups.subList(0, Math.max(1, sent)).stream()
                    .mapToInt(List::size)
                    .sum();
            NodeReply lost = FailureText.reply(e);
            while (replies.size() < expected) {
                replies.add(lost);
            }
        } finally {
            blockingMillis = 0;
        }
        return replies;
    }

    private void updateGroupNanos(int groups, int window, long nanos, long roundTripNanos) {
        long nanosPerGroup = nanos / groups;
        // take the smaller estimate: either the node was always busy, or each full window also waited for one round
        // trip
        groupNanos = Math.max(MIN_GROUP_NANOS, Math.min(nanosPerGroup, window * nanosPerGroup - roundTripNanos));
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
