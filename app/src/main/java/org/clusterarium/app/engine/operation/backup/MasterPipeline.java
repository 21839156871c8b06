package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.text.KeyName;
import org.jspecify.annotations.Nullable;

/**
 * Pipelines restore commands to one master, with its own connection and thread.
 * After a failure all queued commands are discarded, and the keys of this master must be sent again.
 */
final class MasterPipeline {
    /** Queue capacity in batches, so that the server never waits for us. */
    private static final int QUEUE_CAPACITY = 4;

    private static final Batch END = new Batch(new CommandBuffer(), 0, List.of(), 0, 0);

    /** Approximate size of a batch. */
    static final int BATCH_BYTES = 128 << 10;

    /** Batches that are sent before the replies to the first are read: 4 MB, which hide a round trip of 20 ms at 200 MB per second. */
    private static final int IN_FLIGHT = 32;
    /** After this time without a new batch, the outstanding replies are read. */
    private static final long LULL_MILLIS = 100;

    private static final long IDLE = Long.MIN_VALUE;

    private final KeyWriter writer;
    private final AtomicLong sentKeys;
    private final BlockingQueue<Batch> batches = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
    private final BlockingQueue<CommandBuffer> freeBuffers = new ArrayBlockingQueue<>(2 * QUEUE_CAPACITY);
    /** Held while one command is split over several batches. */
    private final ReentrantLock writeLock = new ReentrantLock();

    /** The batches whose replies are still to be read, the oldest first. */
    private final Queue<Batch> unanswered = new ArrayDeque<>();

    private final Thread thread;
    private boolean isEnding;
    private int database;
    private volatile long busySinceNanos = IDLE;
    private volatile @Nullable Reason failure;
    private volatile boolean hasMetKeys;
    private volatile Optional<Kept> kept = Optional.empty();

    /**
     * A batch of commands that are sent together.
     *
     * @param replies number of replies expected before those to the copies
     * @param keys number of keys that the commands write
     */
    record Batch(CommandBuffer commands, int replies, List<Copy> copies, long keys, int database) {}

    /** A key that may exist already. It is sent by RESTORE, gets its BLESS mark, and is then read by DUMP if its payload is given. */
    static final class Copy {
        private final byte[] key;
        private final byte @Nullable [] payload;
        private final boolean isBlessed;

        Copy(byte[] key, byte @Nullable [] payload, boolean isBlessed) {
            this.isBlessed = isBlessed;
            this.key = key;
            this.payload = payload;
        }
    }

    /** Keys that existed already, and are not proven to have the value of the backup. */
    record Kept(long keys, String example) {
        Kept plus(Kept more) {
            return new Kept(keys + more.keys, example);
        }
    }

    /** @param sentKeys counter that is increased by the keys that the server confirms */
    MasterPipeline(KeyWriter writer, AtomicLong sentKeys) {
        this.writer = writer;
        this.sentKeys = sentKeys;
        this.thread = Thread.ofPlatform().name("restore").daemon().start(this::work);
    }

    /** An empty buffer; it comes back with {@link #put}. */
    CommandBuffer buffer() {
        CommandBuffer known = freeBuffers.poll();
        return known == null ? new CommandBuffer(2 * BATCH_BYTES) : known;
    }

    /** The lock to hold while a command spans several batches. It keeps out the batches of other threads. */
    ReentrantLock writeLock() {
        return writeLock;
    }

    /** Queues a batch. Blocks while the queue is full. */
    void put(Batch batch) throws IOException {
        writeLock.lock();
        try {
            batches.put(batch);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        } finally {
            writeLock.unlock();
        }
    }

    /** What went wrong; empty while nothing did. */
    Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whether it has failed only because a key existed that was not sent as a {@link Copy}. */
    boolean hasMetKeys() {
        return hasMetKeys;
    }

    Optional<Kept> kept() {
        return kept;
    }

    boolean isHealthy() {
        return failure == null;
    }

    /** Fails the pipeline if the server has been busy with one batch for longer than the timeout. */
    void failIfStalled(long timeoutMillis) {
        long since = busySinceNanos;
        if (since != IDLE && System.nanoTime() - since > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            fail("no answer within " + timeoutMillis + " ms");
        }
    }

    /** Ends the input and waits up to {@code millis}. Returns whether everything has been sent and answered. */
    boolean awaitFinished(long millis) throws IOException {
        try {
            isEnding = isEnding || batches.offer(END, millis, TimeUnit.MILLISECONDS);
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
        fail(Reason.of(StepObstacle.NO_REPLY, why));
    }

    private void fail(Reason why) {
        if (failure == null) {
            failure = why;
        }
        writer.close();
    }

    private void work() {
        try {
            while (true) {
                Batch batch = batches.poll(LULL_MILLIS, TimeUnit.MILLISECONDS);
                busySinceNanos = System.nanoTime();
                exchange(batch == END ? null : batch);
                busySinceNanos = IDLE;
                if (batch == END) {
                    writer.close();
                    return;
                }
            }
        } catch (InterruptedException e) {
            fail("Interrupted");
        }
    }

    /** Sends a batch, and reads replies only if too many are outstanding. Without a batch, it reads them all. */
    private void exchange(@Nullable Batch batch) {
        try {
            if (batch != null && failure == null) {
                unanswered.add(send(batch));
            }
            while (failure == null && unanswered.size() > (batch == null ? 0 : IN_FLIGHT)) {
                busySinceNanos = System.nanoTime();
                readReplies(unanswered.remove());
            }
        } catch (IOException e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    private Batch send(Batch batch) throws IOException {
        int replies = batch.replies();
        if (batch.database() != database) {
            CommandBuffer select = new CommandBuffer();
            select.add(NodeCommand.of("SELECT", Integer.toString(batch.database())));
            writer.write(select);
            database = batch.database();
            replies++;
        }
        boolean isReusable = batch.commands().length() <= 2 * BATCH_BYTES;
        writer.write(batch.commands());
        if (isReusable) {
            // reuse only buffers of the usual size: one that has grown for a large value would keep its memory
            freeBuffers.offer(batch.commands());
        }
        return new Batch(batch.commands(), replies, batch.copies(), batch.keys(), database);
    }

    private void readReplies(Batch batch) throws IOException {
        for (int i = 0; i < batch.replies(); i++) {
            NodeReply reply = writer.reply();
            hasMetKeys = isExisting(reply);
            if (hasMetKeys || isRefusal(reply)) {
                fail(Reason.fromReply(reply));
                return;
            }
        }
        for (Copy copy : batch.copies()) {
            NodeReply reply = writer.reply();
            if (!reply.isOk() && !isExisting(reply)) {
                fail(Reason.fromReply(reply));
                return;
            }
            if (copy.isBlessed) {
                NodeReply blessed = writer.reply();
                if (isRefusal(blessed)) {
                    fail(Reason.fromReply(blessed));
                    return;
                }
            }
            byte[] payload = copy.payload;
            NodeReply dump = payload == null ? reply : writer.reply();
            // a key without a dump has expired since, or a client has deleted it
            if (isExisting(reply)
                    && !(dump instanceof NodeReply.Nil)
                    && !(payload != null
                            && dump instanceof NodeReply.Text there
                            && SameValue.in(payload, there.bytes()))) {
                Kept one = new Kept(1, KeyName.of(copy.key));
                kept = Optional.of(kept.map(earlier -> earlier.plus(one)).orElse(one));
            }
        }
        sentKeys.addAndGet(batch.keys());
    }

    /** BLESS finds no key if that has expired on its way, which is no failure. */
    private static boolean isRefusal(NodeReply reply) {
        return !reply.isOk() && !reply.complaint().startsWith("ERR no such key");
    }

    /** Whether RESTORE or MSETNX has written nothing, because a key exists. */
    private static boolean isExisting(NodeReply reply) {
        return reply.equals(new NodeReply.Int(0))
                || reply instanceof NodeReply.Error error && error.code().equals("BUSYKEY");
    }
}
