package org.clusterarium.embeddednode.data.persistence;

import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceSnapshot;
import org.clusterarium.embeddednode.data.rdb.DatasetParts;
import org.jspecify.annotations.Nullable;

/**
 * Produces images of the whole dataset (RDB file or AOF base), one at a time, like redis-server's child process. A background image is built from a snapshot in
 * parts, between client commands; each part follows once the previous one is written. An image can also be written synchronously.
 */
final class ImageProducer {
    private static final int PART_BYTES = 128 * 1024;

    private final NodeEnvironment node;
    private long numbers;
    private @Nullable Work work;

    ImageProducer(NodeEnvironment node) {
        this.node = node;
    }

    /** What an image becomes. */
    enum Purpose {
        RDB,
        AOF
    }

    /** An image that is being made. */
    private static final class Work {
        final long number;
        final Purpose purpose;
        final DatasetParts parts;
        final KeyspaceSnapshot snapshot;
        final Consumer<@Nullable String> onDone;
        final long beganMillis;
        final long keys;
        long bytes;
        boolean complete;

        Work(
                long number,
                Purpose purpose,
                DatasetParts parts,
                NodeEnvironment node,
                Consumer<@Nullable String> answered) {
            this.number = number;
            this.purpose = purpose;
            this.parts = parts;
            this.snapshot = node.keyspace().snapshot(parts);
            this.onDone = answered;
            this.beganMillis = node.nowMillis();
            this.keys = node.keyspace().size();
        }
    }

    boolean isBusy() {
        return work != null;
    }

    boolean isBusyWith(Purpose purpose) {
        return work != null && work.purpose == purpose;
    }

    /** How many seconds the image with that purpose has been in progress; -1 if there is none. */
    long seconds(Purpose purpose) {
        return work != null && work.purpose == purpose ? (node.nowMillis() - work.beganMillis) / 1000 : -1;
    }

    /** The progress of the current image: {@code [keys written, total keys]}. */
    long[] progress() {
        return work == null ? new long[] {0, 0} : new long[] {work.snapshot.visited(), work.keys};
    }

    /** Bytes of the image in progress, or of the last one. */
    long bytes() {
        return work == null ? lastBytes : work.bytes;
    }

    private long lastBytes;

    /** Cancels the image in progress, without calling its callback. */
    void abandon() {
        Work abandoned = work;
        if (abandoned != null) {
            work = null;
            abandoned.snapshot.end();
            node.emit(new Effect.AbandonImage(abandoned.number));
        }
    }

    /**
     * Begins an image; nothing may be in progress.
     *
     * @param begin the effect that begins an image of that number
     * @param synchronous whether all is written before anything else happens in the node
     * @param onDone gets null, or why it failed; not called when abandoned
     */
    void start(
            Purpose purpose,
            LongFunction<Effect> begin,
            DatasetParts parts,
            boolean synchronous,
            Consumer<@Nullable String> onDone) {
        Work begun = new Work(++numbers, purpose, parts, node, onDone);
        work = begun;
        node.emit(begin.apply(begun.number));
        if (synchronous) {
            begun.snapshot.finish();
            complete(begun, true);
        } else {
            next(begun);
        }
    }

    /** Called when the driver has written the previous part; produces the next one. */
    void written(long image) {
        if (work != null && work.number == image && !work.complete) {
            next(work);
        }
    }

    private void next(Work current) {
        boolean more = true;
        while (more && current.parts.pending() < PART_BYTES) {
            more = current.snapshot.advance();
        }
        if (more) {
            send(current);
        } else {
            complete(current, false);
        }
    }

    private void complete(Work current, boolean wait) {
        current.complete = true;
        current.parts.end();
        send(current);
        node.emit(new Effect.CompleteImage(current.number, wait));
    }

    private void send(Work current) {
        byte[] part = current.parts.take();
        current.bytes += part.length;
        node.emit(new Effect.ImagePart(current.number, part));
    }

    void answered(long image, @Nullable String failure) {
        Work answered = work;
        if (answered != null && answered.number == image) {
            work = null;
            lastBytes = answered.bytes;
            answered.snapshot.end();
            answered.onDone.accept(failure);
        }
    }
}
