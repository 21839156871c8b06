package org.clusterarium.app.servers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.RelaySupport;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Carries slots from one node to another, over connections and from a thread of its own. The source reads one slot after the other and can serve its
 * clients between; then it releases a few together.
 */
final class RelayWorker implements AutoCloseable {
    /** Slots whose copies leave together. */
    private static final int COPIED_TOGETHER = 2;
    /** Below this way there and back MIGRATE is not quicker. */
    private static final long NEAR_NANOS = 500_000;

    /** After so long the target may not be any more what it was when it took the copies: this computer may have slept. */
    private static final long FRESH_MILLIS = 1_000;

    private static final int LOOKS = 3;
    private static final long LOOK_NANOS = 1_000_000;

    private static final List<NodeCommand> UNWATCH = List.of(NodeCommand.of("UNWATCH"));
    /** So many connections are not kept without use. */
    private static final long IDLE_SECONDS = 5;

    private final GatewayOptions options;
    private final DirectConnector source;
    private final DirectConnector target;
    private final ThreadPoolExecutor thread;
    private CommandBuffer buffer = new CommandBuffer();
    private boolean isInUse;
    private long lookAgainNanos = System.nanoTime();
    private int orders;

    /** Both nodes where they are reached. */
    RelayWorker(GatewayOptions options, NodeAddress source, NodeAddress target) {
        this.options = options;
        this.source = new DirectConnector(options, source);
        this.target = new DirectConnector(options, target);
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> Thread.ofPlatform()
                        .name("relay-" + source.hostAndPort())
                        .daemon()
                        .priority(Thread.MIN_PRIORITY)
                        .unstarted(task));
        thread.allowCoreThreadTimeOut(true);
    }

    /** As {@link org.clusterarium.model.deployment.ClusterGateway#canRelay}. */
    CompletionStage<Boolean> isWorthwhile() {
        return CompletableFuture.supplyAsync(this::looksGood, thread);
    }

    private boolean looksGood() {
        try {
            return canTakePart(source.connection()) && canTakePart(target.connection());
        } catch (IOException | RuntimeException notThere) {
            return false;
        } finally {
            restSoon();
        }
    }

    private static boolean canTakePart(DirectSocket node) throws IOException {
        return node.roundTripNanos() < NEAR_NANOS
                && RelaySupport.withstands(
                        ask(node, List.of(RelaySupport.FIRST_QUESTION)).get(0))
                && RelaySupport.shownBy(ask(node, RelaySupport.QUESTIONS));
    }

    /** Ends the connections if nothing more is wanted for a while. */
    private void restSoon() {
        int known = ++orders;
        CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, this::later)
                .execute(() -> {
                    if (orders == known) {
                        disconnect();
                    }
                });
    }

    private void later(Runnable task) {
        if (!thread.isShutdown()) {
            thread.execute(task);
        }
    }

    private void disconnect() {
        source.disconnect();
        target.disconnect();
    }

    /** Finds out, once a second, whether others use the source: to be done while this process sends it nothing. */
    CompletableFuture<Void> look(RelayBatch order) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        if (System.nanoTime() - lookAgainNanos >= 0) {
                            isInUse = hearsOfOthers(ready(source));
                            lookAgainNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                        }
                        order.begin(isInUse);
                    } catch (IOException | RuntimeException e) {
                        order.take().ifPresent(group -> lose(order, group, e));
                    }
                },
                thread);
    }

    /** At each look: a single burst may belong to the operation itself. A server that may not tell is taken for busy. */
    private static boolean hearsOfOthers(DirectSocket node) throws IOException {
        long before = commands(node);
        for (int look = 0; look < LOOKS; look++) {
            LockSupport.parkNanos(LOOK_NANOS);
            long now = commands(node);
            if (now > 0 && now - before <= 1) {
                return false;
            }
            before = now;
        }
        return true;
    }

    /** All that it has carried out so far, the question included; 0 if it does not tell. */
    private static long commands(DirectSocket node) throws IOException {
        NodeReply reply = ask(node, List.of(NodeCommand.of("INFO", "stats"))).get(0);
        return InfoReply.of(reply).number("total_commands_processed").orElse(0);
    }

    /** Takes groups of the order until there are no more. */
    CompletableFuture<Void> carryOut(RelayBatch order) {
        return CompletableFuture.runAsync(() -> work(order), thread);
    }

    /** As {@link #carryOut}, where the source has no other clients, and only once connected: the nodes may have no room for more clients. */
    CompletableFuture<Void> help(RelayBatch order) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        if (order.takesTwo()) {
                            ready(source);
                            ready(target);
                            work(order);
                        }
                    } catch (IOException | RuntimeException notWelcome) {
                        // the other does it alone
                        disconnect();
                    }
                },
                thread);
    }

    private void work(RelayBatch order) {
        for (Optional<RelayBatch.Group> group = order.take(); group.isPresent(); group = order.take()) {
            try {
                relay(order, group.get());
            } catch (IOException | RuntimeException e) {
                lose(order, group.get(), e);
            }
        }
        restSoon();
    }

    private void lose(RelayBatch order, RelayBatch.Group group, Exception why) {
        disconnect();
        buffer = new CommandBuffer();
        order.lose(group, FailureText.reply(why));
    }

    private void relay(RelayBatch order, RelayBatch.Group group) throws IOException {
        long began = System.currentTimeMillis();
        List<SlotRelay.Copies> sent = copy(order, group.loads());
        List<SlotRelay.Copies> taken = taken(sent);
        long age = System.currentTimeMillis() - began;
        release(order, group, sent, taken, age >= 0 && age < FRESH_MILLIS);
    }

    /** What the target was sent of each slot. */
    private List<SlotRelay.Copies> copy(RelayBatch order, List<SlotRelay.Load> group) throws IOException {
        DirectSocket from = ready(source);
        DirectSocket to = ready(target);
        List<SlotRelay.Copies> sent = new ArrayList<>();
        int ahead = order.portion().reads();
        int asked = 0;
        for (SlotRelay.Load load : group) {
            while (asked < Math.min(group.size(), sent.size() + ahead)) {
                from.write(group.get(asked++).read());
            }
            NodeReply read = replies(from, SlotRelay.Load.REPLIES).getLast();
            sent.add(load.copy(read, DumpPayload::ofText, buffer));
            if (sent.size() % COPIED_TOGETHER == 0 || sent.size() == group.size()) {
                to.write(buffer);
            }
        }
        return sent;
    }

    private List<SlotRelay.Copies> taken(List<SlotRelay.Copies> sent) throws IOException {
        DirectSocket to = ready(target);
        List<SlotRelay.Copies> taken = new ArrayList<>();
        for (SlotRelay.Copies one : sent) {
            List<byte[]> keys = new ArrayList<>(one.keys().size());
            for (byte[] key : one.keys()) {
                if (to.reply().equals(SlotRelay.DONE)) {
                    keys.add(key);
                }
            }
            taken.add(new SlotRelay.Copies(one.slot(), keys));
        }
        return taken;
    }

    private DirectSocket ready(DirectConnector connector) throws IOException {
        DirectSocket socket = connector.connection();
        socket.patience(options.limits().commandTimeout().toMillis());
        socket.forgetAtTheEnd();
        return socket;
    }

    /** Those together of which the target has all, for after each look at its clients a server writes down which slots have changed. */
    private void release(
            RelayBatch order,
            RelayBatch.Group group,
            List<SlotRelay.Copies> sent,
            List<SlotRelay.Copies> taken,
            boolean isFresh)
            throws IOException {
        List<SlotRelay.Copies> whole = new ArrayList<>();
        for (int i = 0; i < taken.size(); i++) {
            int keys = taken.get(i).keys().size();
            if (isFresh && keys > 0 && keys == sent.get(i).keys().size()) {
                whole.add(taken.get(i));
            }
        }
        order.requireNoLoss();
        NodeReply told = ask(ready(source), whole.isEmpty() ? UNWATCH : SlotRelay.release(order.owner(), whole))
                .getLast();
        Iterator<NodeReply> released = SlotRelay.outcomes(told, whole.size()).iterator();
        for (SlotRelay.Copies one : taken) {
            NodeReply outcome = whole.contains(one) ? released.next() : SlotRelay.DECLINED;
            if (outcome.equals(SlotRelay.DECLINED)) {
                drop(one.keys());
            }
            group.outcomes().add(outcome);
        }
    }

    private void drop(List<byte[]> copies) throws IOException {
        List<NodeReply> replies = ask(ready(target), SlotRelay.drop(copies));
        if (replies.stream().anyMatch(NodeReply.Failure.class::isInstance)) {
            throw new IOException("Copies could not be taken away");
        }
    }

    private static List<NodeReply> ask(DirectSocket socket, List<NodeCommand> commands) throws IOException {
        socket.write(commands);
        return replies(socket, commands.size());
    }

    private static List<NodeReply> replies(DirectSocket socket, int count) throws IOException {
        List<NodeReply> replies = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            replies.add(socket.reply(ReplyBound.DATA));
        }
        return replies;
    }

    @Override
    public void close() {
        source.close();
        target.close();
        thread.shutdown();
    }
}
