package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.embeddednode.data.rdb.RdbFile;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Position;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.Replay;
import org.clusterarium.model.migration.Transaction;
import org.clusterarium.model.migration.Transaction.Write;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/** Writes the snapshot of one stream to the target, a portion at a time. */
final class SnapshotCopy implements AutoCloseable {
    private static final int PORTION_KEYS = 5_000;
    private static final int PORTION_BYTES = 1 << 20;
    /** Shorter strings are written by SET, which costs the target less than RESTORE. */
    private static final int MAX_SET_BYTES = 4 << 10;

    private static final byte[] SET = "SET".getBytes(StandardCharsets.US_ASCII);

    private final Spool spool;
    private final Replay replay;
    private final Target target;
    private final Values values;
    private final Links sourceLinks;
    private final Progress progress;
    private final ShardFile source;
    private final RdbFile file;
    private final SlotSet slotsToCopy;

    /** Slots that neither this snapshot nor a later one has completely. Their keys are marked stale instead of copied. */
    private final SlotSet movingSlots;

    private final boolean hasAbsoluteSet;
    private long position;

    /** @param from the target has the keys before this position */
    SnapshotCopy(Spool spool, long from, Replay replay, Direction run) throws IOException {
        Streams streams = run.streams;
        this.spool = spool;
        this.replay = replay;
        this.target = run.target;
        this.values = run.values;
        this.sourceLinks = run.source;
        this.progress = run.progress;
        this.position = from;
        this.hasAbsoluteSet = values.to().has(Ability.ABSOLUTE_SET);
        this.slotsToCopy = replay.before(spool.number(), spool.head().snapshotBytes(), streams.claimedBy(spool));
        this.movingSlots = SlotSet.ALL.minus(spool.head().claimed()).minus(streams.claimedAfter(spool));
        this.source = new ShardFile(spool.snapshot());
        try {
            this.file = RdbFile.open(source, true);
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** Deletes the target's keys in the slots that have not yet received anything from this stream. */
    void clear() throws IOException {
        SlotSet untouched = replay.before(spool.number(), 0, slotsToCopy);
        if (!untouched.isEmpty()) {
            requireNoLoss(values.isWayBack() ? untouched : untouched.and(replay.copiedEarlier()));
            target.scan(untouched, values, target::delete);
            progress.forgetCopies(untouched);
            replay.begin(spool.number(), untouched);
        }
    }

    /** Refuses a snapshot that has lost most keys of these slots; see {@link Values#requireNoLoss}. Counting stops at half of the target's keys. */
    private void requireNoLoss(SlotSet slots) throws IOException {
        long targetKeys = target.count(slots, values);
        long snapshotKeys = 0;
        RdbFile counted = RdbFile.open(source, false);
        try {
            while (2 * snapshotKeys < targetKeys && counted.next()) {
                snapshotKeys += slots.contains(HashSlot.of(counted.key())) ? 1 : 0;
            }
        } catch (RdbFormatException unread) {
            // the keys behind an unknown value cannot be counted, so the master is asked
            snapshotKeys = sourceLinks
                    .info(
                            spool.master()
                                    .orElseThrow(() -> new MigrationException(
                                            Notice.Kind.NO_MASTER, values.from().name())),
                            "keyspace")
                    .keys();
        }
        values.requireNoLoss(
                spool.master()
                        .map(NodeAddress::hostAndPort)
                        .orElse(values.from().name()),
                snapshotKeys,
                targetKeys);
    }

    /** Returns the position after the last key that the target has confirmed. */
    Position position() {
        return new Position(position, 0);
    }

    boolean isDone() {
        return position >= spool.head().snapshotBytes();
    }

    /** A file cannot be read beyond a value of an unknown type. The comparison then copies the other keys by DUMP, while the stream is replayed as usual. */
    private boolean next() throws IOException {
        try {
            return file.next();
        } catch (RdbFormatException unread) {
            if (unread.kind() != RdbFormatException.Kind.NEWER) {
                throw unread;
            }
            spool.unread(true);
            return false;
        }
    }

    /** Copies some keys, and returns their number. */
    int step(int maxKeys) throws IOException {
        Map<Integer, List<Transaction>> byDatabase = new HashMap<>();
        int keys = 0;
        long start = Math.max(position, file.offset());
        int portionKeys = Math.min(maxKeys, target.perRound(PORTION_KEYS));
        int portionBytes = target.perRound(PORTION_BYTES);
        boolean hasMore = true;
        while (keys < portionKeys && file.offset() - start < portionBytes && (hasMore = next())) {
            byte[] name = file.key();
            if (file.offset() <= position || PositionKeys.contains(name) || !values.has(file.database())) {
                continue;
            }
            int slot = HashSlot.of(name);
            // a mark that the target cannot store is read again, so that the user can clear it and resume
            if (movingSlots.contains(slot)
                    || file.isBlessed()
                            && slotsToCopy.contains(slot)
                            && !values.to().formats().has(DataFeature.BLESS)) {
                replay.markStale(Key.of(file.database(), name));
            } else if (slotsToCopy.contains(slot)) {
                byDatabase
                        .computeIfAbsent(file.database(), any -> new ArrayList<>())
                        .add(new Transaction(slot, withMark(name, writes(name))));
                keys++;
                progress.countCopy(slot);
            }
        }
        byDatabase.values().forEach(target::write);
        position = hasMore ? Math.max(position, file.offset()) : spool.head().snapshotBytes();
        if (isDone()) {
            replay.reached(spool.number(), position, slotsToCopy);
        }
        return keys;
    }

    private List<Write> withMark(byte[] name, List<Write> writes) {
        return file.isBlessed()
                ? Stream.concat(writes.stream(), Stream.of(new Write(file.database(), Bless.set(name), List.of())))
                        .toList()
                : writes;
    }

    private List<Write> writes(byte[] name) throws IOException {
        int database = file.database();
        byte[] text = file.text(MAX_SET_BYTES);
        if (text != null && text.length <= MAX_SET_BYTES && (!file.expires() || hasAbsoluteSet)) {
            NodeCommand set = file.expires()
                    ? NodeCommand.of(SET, name, text, "PXAT", Math.max(1, file.expireAtMillis()))
                    : NodeCommand.sharing(List.of(SET, name, text));
            return List.of(new Write(database, set, List.of()));
        }
        target.requireRoom(name, file.valueBytes());
        return values
                .writing(
                        Key.of(database, name),
                        file.payload(),
                        file.expires() ? Math.max(1, file.expireAtMillis()) : -1)
                .stream()
                .map(command -> new Write(database, command, List.of()))
                .toList();
    }

    @Override
    public void close() {
        try {
            source.close();
        } catch (IOException e) {
            // it was only read
        }
    }
}
