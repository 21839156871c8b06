package org.clusterarium.app.engine.connect;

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
import org.clusterarium.app.engine.connect.DirectSocket.DirectConnector;
import org.clusterarium.app.engine.connect.KeyRelay.RelayBatch;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.deployment.SlotRelay.Load;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Moves slots from one node to another through this process, with its own thread and connections. The source reads slot after slot and can serve its clients in
 * between; then it releases several slots together.
 */
final class RelayWorker implements AutoCloseable {
    /** Number of slots whose copies are sent to the target in one write. */
    private static final int COPIED_TOGETHER = 2;
    /** Relaying is used only below this round-trip time, where MIGRATE is not faster. */
    private static final long MAX_ROUND_TRIP_NANOS = 500_000;

    /** Maximum age of the copies at the release. After a longer time, for example if this computer slept, the target may have changed. */
    private static final long MAX_COPY_AGE_MILLIS = 1_000;

    /** The target gets released slots only when their batch has ended. That must come before a failover, because the source's replica would serve them empty. */
    private static final long SOURCE_TIMEOUT_MILLIS = 1_000;

    private static final int LOAD_SAMPLES = 3;
    private static final long POLL_NANOS = 1_000_000;

    private static final List<NodeCommand> UNWATCH = List.of(NodeCommand.of("UNWATCH"));
    /** Idle connections and the thread are closed after this time. */
    private static final long IDLE_SECONDS = 5;

    private final GatewayOptions options;
    private final DirectConnector source;
    private final DirectConnector target;
    private final ThreadPoolExecutor thread;
    private CommandBuffer buffer = new CommandBuffer();
    private boolean isSourceBusy;
    private long nextSampleNanos = System.nanoTime();
    private int lastDisconnectTimer;

    /** Source and target are the addresses at which the nodes are reachable. */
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

    /** Returns whether keys should be relayed through this program; see {@link org.clusterarium.model.deployment.ClusterGateway#canRelay}. */
    CompletionStage<Boolean> isWorthwhile() {
        return CompletableFuture.supplyAsync(this::canBothRelay, thread);
    }

    private boolean canBothRelay() {
        try {
            return canTakePart(source.connection()) && canTakePart(target.connection());
        } catch (IOException | RuntimeException notThere) {
            return false;
        } finally {
            scheduleDisconnect();
        }
    }

    private static boolean canTakePart(DirectSocket node) throws IOException {
        return node.roundTripNanos() < MAX_ROUND_TRIP_NANOS
                && RelayCommands.versionSupportsRelay(node.ask(RelayCommands.VERSION_CHECK))
                && RelayCommands.repliesShowSupport(ask(node, RelayCommands.SUPPORT_CHECKS));
    }

    /** Schedules closing the connections unless more work arrives within the idle time. */
    private void scheduleDisconnect() {
        int timer = ++lastDisconnectTimer;
        CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, this::executeUnlessClosed)
                .execute(() -> {
                    if (lastDisconnectTimer == timer) {
                        disconnect();
                    }
                });
    }

    private void executeUnlessClosed(Runnable task) {
        if (!thread.isShutdown()) {
            thread.execute(task);
        }
    }

    private void disconnect() {
        source.disconnect();
        target.disconnect();
    }

    /** Checks, at most once a second, whether other clients use the source, and passes that to the batch. This process must send it nothing meanwhile. */
    CompletableFuture<Void> sample(RelayBatch batch) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        if (System.nanoTime() - nextSampleNanos >= 0) {
                            isSourceBusy = hasOtherClients(connect(source));
                            nextSampleNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                        }
                        batch.begin(isSourceBusy);
                    } catch (IOException | RuntimeException e) {
                        batch.take().ifPresent(group -> failGroup(batch, group, e));
                    }
                },
                thread);
    }

    /** Whether other clients sent commands in every sample; a single burst may come from the operation itself. A server that denies INFO counts as busy. */
    private static boolean hasOtherClients(DirectSocket node) throws IOException {
        long before = processedCommands(node);
        for (int sample = 0; sample < LOAD_SAMPLES; sample++) {
            LockSupport.parkNanos(POLL_NANOS);
            long now = processedCommands(node);
            if (now > 0 && now - before <= 1) {
                return false;
            }
            before = now;
        }
        return true;
    }

    /** Returns the server's total_commands_processed, which counts our INFO commands too; 0 if it is not reported. */
    private static long processedCommands(DirectSocket node) throws IOException {
        return InfoReply.of(node.ask(NodeCommand.of("INFO", "stats")))
                .number("total_commands_processed")
                .orElse(0);
    }

    /** Takes groups of the batch until none is left. */
    CompletableFuture<Void> carryOut(RelayBatch batch) {
        return CompletableFuture.runAsync(() -> work(batch), thread);
    }

    /** Like {@link #carryOut}, for the second worker. It joins only if the source has no other clients and both nodes accept its connections. */
    CompletableFuture<Void> help(RelayBatch batch) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        if (batch.hasWorkForSecondWorker()) {
                            connect(source);
                            connect(target);
                            work(batch);
                        }
                    } catch (IOException | RuntimeException notWelcome) {
                        // the first worker continues alone
                        disconnect();
                    }
                },
                thread);
    }

    private void work(RelayBatch batch) {
        for (Optional<RelayBatch.Group> group = batch.take(); group.isPresent(); group = batch.take()) {
            try {
                relay(batch, group.get());
            } catch (IOException | RuntimeException e) {
                failGroup(batch, group.get(), e);
            }
        }
        scheduleDisconnect();
    }

    private void failGroup(RelayBatch batch, RelayBatch.Group group, Exception why) {
        disconnect();
        buffer = new CommandBuffer();
        batch.lose(group, FailureText.reply(why));
    }

    private void relay(RelayBatch batch, RelayBatch.Group group) throws IOException {
        long began = System.currentTimeMillis();
        List<Load> sent = copy(batch, group.loads());
        List<Load> accepted = readAcceptedKeys(sent);
        long age = System.currentTimeMillis() - began;
        release(batch, group, sent, accepted, age >= 0 && age < MAX_COPY_AGE_MILLIS);
    }

    /** Reads the slots from the source and sends copies to the target. Returns the keys that were sent, per slot. */
    private List<Load> copy(RelayBatch batch, List<Load> group) throws IOException {
        DirectSocket from = connect(source);
        DirectSocket to = connect(target);
        List<Load> sent = new ArrayList<>();
        int readAhead = batch.portion().reads();
        int asked = 0;
        for (Load load : group) {
            while (asked < Math.min(group.size(), sent.size() + readAhead)) {
                from.write(RelayCommands.read(group.get(asked++)));
            }
            NodeReply read = from.replies(2).getLast();
            sent.add(RelayCommands.copy(load, read, DumpPayload::ofText, buffer));
            if (sent.size() % COPIED_TOGETHER == 0 || sent.size() == group.size()) {
                to.write(buffer);
            }
        }
        return sent;
    }

    /** Reads the target's reply to each copy. Returns the keys that it has stored, per slot. */
    private List<Load> readAcceptedKeys(List<Load> sent) throws IOException {
        DirectSocket to = connect(target);
        List<Load> accepted = new ArrayList<>();
        for (Load one : sent) {
            List<byte[]> keys = new ArrayList<>(one.keys().size());
            for (byte[] key : one.keys()) {
                if (to.reply().equals(SlotRelay.DONE)) {
                    keys.add(key);
                }
            }
            accepted.add(new Load(one.slot(), keys));
        }
        return accepted;
    }

    private DirectSocket connect(DirectConnector connector) throws IOException {
        DirectSocket socket = connector.connection();
        long timeout = options.limits().commandTimeout().toMillis();
        socket.timeout(connector == source ? Math.min(timeout, SOURCE_TIMEOUT_MILLIS) : timeout);
        socket.discardUnsentOnClose();
        return socket;
    }

    /** Releases the fully copied slots in one transaction, because a server saves its changed slots once per event loop cycle. Drops the copies of declined slots. */
    private void release(
            RelayBatch batch, RelayBatch.Group group, List<Load> sent, List<Load> accepted, boolean isFresh)
            throws IOException {
        List<Load> complete = new ArrayList<>();
        for (int i = 0; i < accepted.size(); i++) {
            int keys = accepted.get(i).keys().size();
            if (isFresh && keys > 0 && keys == sent.get(i).keys().size()) {
                complete.add(accepted.get(i));
            }
        }
        batch.requireNoLoss();
        NodeReply reply = ask(
                        connect(source), complete.isEmpty() ? UNWATCH : RelayCommands.release(batch.owner(), complete))
                .getLast();
        Iterator<NodeReply> released =
                RelayCommands.outcomes(reply, complete.size()).iterator();
        for (Load one : accepted) {
            NodeReply outcome = complete.contains(one) ? released.next() : SlotRelay.DECLINED;
            if (outcome.equals(SlotRelay.DECLINED)) {
                drop(one.keys());
            }
            group.outcomes().add(outcome);
        }
    }

    private void drop(List<byte[]> copies) throws IOException {
        List<NodeReply> replies = ask(connect(target), SlotRelay.drop(copies));
        if (replies.stream().anyMatch(NodeReply.Error.class::isInstance)) {
            throw new IOException("Copies could not be taken away");
        }
    }

    private static List<NodeReply> ask(DirectSocket socket, List<NodeCommand> commands) throws IOException {
        socket.write(commands);
        return socket.replies(commands.size());
    }

    /** Ends the wait for both nodes. */
    void abort() {
        target.abort();
        source.abort();
    }

    @Override
    public void close() {
        source.close();
        target.close();
        thread.shutdown();
    }
}
