package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The way to one master: a connection and a thread, which sends the next commands while the server is at work on those before. After a failure everything
 * is thrown away, and the keys of this master have to be sent again.
 */
final class MasterPipeline {
    /** Loads that wait, so that the server never does. */
    private static final int WAITING = 4;

    private static final Load END = new Load(new CommandBuffer(), 0, 0, 0);

    /** What is sent at once, about. */
    static final int LOAD_BYTES = 128 << 10;

    private static final long IDLE = Long.MIN_VALUE;

    private final KeyWriter writer;
    private final AtomicLong sentKeys;
    private final BlockingQueue<Load> loads = new ArrayBlockingQueue<>(WAITING);
    private final BlockingQueue<CommandBuffer> empty = new ArrayBlockingQueue<>(2 * WAITING);
    /** Held while a command is sent in several loads. */
    private final ReentrantLock turn = new ReentrantLock();

    private final Thread thread;
    private boolean isEnding;
    private int database;
    private volatile long busySinceNanos = IDLE;
    private volatile @Nullable Reason failure;

    /**
     * Commands that leave together.
     *
     * @param replies that will come
     * @param keys that are written with them
     */
    record Load(CommandBuffer commands, int replies, long keys, int database) {}

    /** @param sentKeys is increased by those that the server has */
    MasterPipeline(KeyWriter writer, AtomicLong sentKeys) {
        this.writer = writer;
        this.sentKeys = sentKeys;
        this.thread = Thread.ofPlatform().name("restore").daemon().start(this::work);
    }

    /** An empty buffer; it comes back with {@link #put}. */
    CommandBuffer buffer() {
        CommandBuffer known = empty.poll();
        return known == null ? new CommandBuffer(2 * LOAD_BYTES) : known;
    }

    /** Only loads of its holder are taken. */
    ReentrantLock turn() {
        return turn;
    }

    /** Waits while the server has enough to do. */
    void put(Load load) throws IOException {
        turn.lock();
        try {
            loads.put(load);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        } finally {
            turn.unlock();
        }
    }

    /** What went wrong; empty while nothing did. */
    Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }

    boolean isWhole() {
        return failure == null;
    }

    /** Gives up if the server has been at the same load for so long. */
    void mustMove(long timeoutMillis) {
        long since = busySinceNanos;
        if (since != IDLE && System.nanoTime() - since > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            fail("no answer within " + timeoutMillis + " ms");
        }
    }

    /** Waits until everything has been sent and answered, but not longer than so. */
    boolean isOver(long millis) throws IOException {
        try {
            isEnding = isEnding || loads.offer(END, millis, TimeUnit.MILLISECONDS);
            return isEnding && thread.join(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
    }

    /** Ends at once. */
    void drop() {
        fail("stopped");
        thread.interrupt();
    }

    /** @param why the connection is of no use any more */
    private void fail(String why) {
        fail(Reason.of(PlanObstacle.NO_REPLY, why));
    }

    private void fail(Reason why) {
        if (failure == null) {
            failure = why;
        }
        writer.close();
    }

    private void work() {
        Load before = END;
        try {
            while (true) {
                Load load = loads.take();
                busySinceNanos = System.nanoTime();
                before = failure == null ? exchange(load, before) : load;
                busySinceNanos = IDLE;
                if (load == END) {
                    writer.close();
                    return;
                }
            }
        } catch (InterruptedException e) {
            fail("Interrupted");
        }
    }

    /** Sends commands, and only then waits for the replies to those before. */
    private Load exchange(Load load, Load before) {
        try {
            Load sent = load == END ? END : send(load);
            hear(before);
            return sent;
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
            return load;
        }
    }

    private Load send(Load load) throws IOException {
        int replies = load.replies();
        if (load.database() != database) {
            CommandBuffer select = new CommandBuffer();
            select.add(NodeCommand.of("SELECT", Integer.toString(load.database())));
            writer.write(select);
            database = load.database();
            replies++;
        }
        boolean isUsual = load.commands().length() <= 2 * LOAD_BYTES;
        writer.write(load.commands());
        if (isUsual) {
            // a buffer that has grown for a large value would keep its memory
            empty.offer(load.commands());
        }
        return new Load(load.commands(), replies, load.keys(), database);
    }

    private void hear(Load load) throws IOException {
        for (int i = 0; i < load.replies(); i++) {
            NodeReply reply = writer.reply();
            if (!reply.isOk()) {
                fail(Reason.said(reply));
                return;
            }
        }
        sentKeys.addAndGet(load.keys());
    }
}
