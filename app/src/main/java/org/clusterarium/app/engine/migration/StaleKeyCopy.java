package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.Replay;

/** Reads the stale keys of a {@link Replay} from the source, and queues their values for the target. Only for the thread of its {@link Follower}. */
final class StaleKeyCopy {
    private static final int STALE_KEYS = 1_000;

    private final Direction run;
    private final Streams streams;
    private final Links source;
    private final Replay replay;
    private final Predicate<Spool> isFollowed;
    private final Runnable sendQueuedWrites;

    /** @param isFollowed whether the follower reads a stream */
    StaleKeyCopy(Direction run, Replay replay, Predicate<Spool> isFollowed, Runnable sendQueuedWrites) {
        this.run = run;
        this.streams = run.streams;
        this.source = run.source;
        this.replay = replay;
        this.isFollowed = isFollowed;
        this.sendQueuedWrites = sendQueuedWrites;
    }

    /** Copies all stale keys from a source that has stopped for good. */
    void copyAll(OldServerFence stopped) {
        while (replay.staleKeys() > 0) {
            for (Key key : replay.nextStale(STALE_KEYS)) {
                KeyValue value = stopped.read(key, run.values.from());
                Optional<Spool> spool = stopped.spoolOf(value);
                replay.copied(
                        key,
                        run.values.replacing(key, value),
                        spool.map(Spool::number).orElse(Replay.NO_STREAM),
                        spool.map(stream -> stream.positionOf(value.offset().orElseThrow()))
                                .orElse(0L));
            }
            sendQueuedWrites.run();
        }
    }

    /** Copies a batch of stale keys from the source. Returns whether more can be copied right away. */
    boolean copyBatch() {
        if (replay.staleKeys() == 0 || !streams.isFollowing()) {
            return false;
        }
        int before = replay.staleKeys();
        List<Key> stale = replay.nextStale(run.distance().scale(STALE_KEYS, 10 * STALE_KEYS));
        List<List<Key>> portions = Follower.fromSource(
                        () -> KeyValue.portions(source, run.from.lastLayout(), stale, run.distance()))
                .orElse(List.of());
        int copied = 0;
        for (List<Key> portion : portions) {
            copied += queueCopies(Follower.fromSource(() -> KeyValue.read(
                            source, run.from.lastLayout(), run.values.from(), portion, !streams.isScanning()))
                    .orElse(Map.of()));
            sendQueuedWrites.run();
        }
        return copied > 0 && before > copied;
    }

    private int queueCopies(Map<Key, KeyValue> read) {
        int before = replay.staleKeys();
        read.forEach((key, value) -> {
            List<NodeCommand> writes = run.values.replacing(key, value);
            Optional<Spool> spool = streams.at(value.master())
                    .filter(isFollowed)
                    .filter(any -> value.offset().isPresent());
            if (streams.isScanning()) {
                replay.copied(key, writes, Replay.NO_STREAM, 0);
                run.progress.countCopy(key.slot());
            } else if (spool.isPresent()) {
                replay.copied(
                        key,
                        writes,
                        spool.get().number(),
                        spool.get().positionOf(value.offset().orElseThrow()));
            }
        });
        run.comparison.copied(read.keySet());
        return before - replay.staleKeys();
    }
}
