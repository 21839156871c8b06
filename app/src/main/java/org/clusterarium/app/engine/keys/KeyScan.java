package org.clusterarium.app.engine.keys;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import org.clusterarium.embeddednode.data.rdb.RdbFile;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.RdbSource;
import org.clusterarium.model.keyspace.KeyBatch;
import org.clusterarium.model.keyspace.KeyTally;
import org.clusterarium.model.keyspace.MemoryModel;

/** Reads an RDB file, and adds its keys up. The threads take turns: while one reads some keys, the others add up those that they have read before. */
final class KeyScan {
    private final RdbFile file;
    private final LongConsumer progress;
    private MemoryModel memory = MemoryModel.REDIS_7;
    /** Creation time of the RDB file, as Unix time in milliseconds. */
    private long createdMillis;

    private long keys;
    private boolean isOver;
    private volatile boolean isStopping;
    private String damage = "";

    /**
     * @param progress gets the bytes that were read so far, from any thread
     * @throws RdbFormatException if it is no RDB file
     */
    KeyScan(RdbSource source, LongConsumer progress) throws IOException {
        file = RdbFile.open(source, true);
        this.progress = progress;
    }

    /** Blocks until all was read that can be read. */
    void run(KeyTally all) throws IOException {
        List<Future<KeyTally>> others = new ArrayList<>();
        try (WorkerPool pool = new WorkerPool()) {
            for (int i = 1; i < WorkerPool.SIZE; i++) {
                others.add(pool.submit(() -> work(new KeyTally())));
            }
            work(all);
            for (Future<KeyTally> other : others) {
                all.add(WorkerPool.result(other));
            }
        }
    }

    private KeyTally work(KeyTally tally) throws IOException {
        KeyBatch batch = new KeyBatch();
        while (fill(batch)) {
            tally.add(batch);
        }
        return tally;
    }

    private synchronized boolean fill(KeyBatch batch) throws IOException {
        batch.clear();
        if (isStopping && !isOver) {
            isOver = true;
            damage = "Stopped at offset " + file.offset();
        }
        try {
            while (!isOver && !batch.isFull()) {
                if (file.next()) {
                    add(batch);
                } else {
                    file.requireAllKeys();
                    isOver = true;
                }
            }
        } catch (RdbFormatException e) {
            isOver = true;
            damage = ShardFile.problem(e);
        }
        progress.accept(file.offset());
        return !batch.isEmpty();
    }

    private void add(KeyBatch batch) {
        if (keys++ == 0) {
            memory = MemoryModel.of(file.aux());
            String time = file.aux().getOrDefault("ctime", "");
            createdMillis = time.matches("\\d{1,12}") ? Long.parseLong(time) * 1_000 : System.currentTimeMillis();
        }
        int length = file.keyLength();
        // this may replace the array of names
        int at = batch.name(length);
        file.key(batch.names(), at);
        long bytes = memory.of(file.type(), length, file.expires(), file.size());
        batch.add(file.type(), file.database(), bytes, file.size().elements());
        if (file.expires()) {
            batch.expires(file.expireAtMillis() - createdMillis);
        }
    }

    /** Ends the work soon, as if the file ended there. Any thread may call it. */
    void stop() {
        isStopping = true;
    }

    synchronized long keys() {
        return keys;
    }

    /** How far the file was read, in bytes. */
    synchronized long offset() {
        return file.offset();
    }

    /** Why the file was not read to its end, and where; empty if it was. */
    synchronized String damage() {
        return damage;
    }
}
