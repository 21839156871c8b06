package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.engine.connect.DataSource.KeyWriter;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.embeddednode.data.rdb.RdbFile;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;

/**
 * Reads one file of a backup, and hands its keys to the pipelines of the masters that own their slots. Strings go by MSETNX, everything else as it is in the file by
 * RESTORE, which spares this program the decoding. Neither replaces a key. BLESS follows for a key that has this mark.
 */
final class ShardUpload implements SlotGroups.CommandSink {
    /** Maximum length of a string that is sent by MSETNX. Longer ones gain nothing from it. */
    private static final int MAX_TEXT = 4 << 10;

    private static final byte[] RESTORE = bytes(KeyWriter.RESTORE.name());
    private static final byte[] DUMP = bytes("DUMP");
    private static final byte[] ABSOLUTE = bytes("ABSTTL");
    private static final byte[] NO_TTL = bytes("0");

    private final BackupFiles.Shard shard;
    private final BitSet wanted;
    private final boolean withoutModules;
    private final boolean hasAbsoluteRestore;
    private final boolean expectsKeys;
    private final List<MasterPipeline> pipelines;
    private final BooleanSupplier isStopping;
    private final SlotGroups texts = new SlotGroups();
    private final Map<MasterPipeline, Part> parts = new HashMap<>();
    /** Keys that were sent, by slot. */
    private final int[] counts = new int[HashSlot.COUNT];

    private boolean expires;
    private int database;
    private int databases = 1;

    /** What is collected for one master. */
    private static final class Part {
        private final List<MasterPipeline.Copy> copies = new ArrayList<>();
        private CommandBuffer commands;
        private int replies;
        private long keys;

        Part(CommandBuffer commands) {
            this.commands = commands;
        }
    }

    /**
     * @param wanted slots whose keys are sent
     * @param hasAbsoluteRestore false if a master takes only the time that a key has left
     * @param expectsKeys whether keys may exist already. Each key then goes alone, and is read back
     * @param pipelines by slot
     */
    ShardUpload(
            BackupFiles.Shard shard,
            BitSet wanted,
            boolean withoutModules,
            boolean hasAbsoluteRestore,
            boolean expectsKeys,
            List<MasterPipeline> pipelines,
            BooleanSupplier isStopping) {
        this.shard = shard;
        this.wanted = shard.slots().and(SlotSet.ofBits(wanted)).toBits();
        this.withoutModules = withoutModules;
        this.hasAbsoluteRestore = hasAbsoluteRestore;
        this.expectsKeys = expectsKeys;
        this.pipelines = pipelines;
        this.isStopping = isStopping;
    }

    /**
     * What was sent of a file.
     *
     * @param counts keys by slot
     * @param expires whether some of them expire
     * @param databases one more than the highest number of a database that has some
     */
    record Sent(BackupFiles.Shard shard, int[] counts, boolean expires, int databases) {
        /** Returns the counts after the keys of some slots were sent again. */
        Sent with(Sent again, BitSet slots) {
            int[] all = counts.clone();
            slots.stream().forEach(slot -> all[slot] = again.counts[slot]);
            return new Sent(shard, all, expires || again.expires, Math.max(databases, again.databases));
        }
    }

    /** Blocks until the file has been read. */
    Sent run() throws IOException {
        long now = System.currentTimeMillis();
        try (ShardFile source = new ShardFile(shard.file())) {
            RdbFile file = RdbFile.open(source, false);
            while (!isStopping.getAsBoolean() && file.next()) {
                int slot = HashSlot.of(file.key());
                boolean isGone = file.expires() && file.expireAtMillis() <= now;
                if (wanted.get(slot) && !isGone && !(withoutModules && file.module() != null)) {
                    send(file, slot);
                }
            }
        } catch (RdbFormatException unread) {
            throw new RefusedException(
                    ShardFile.reason(shard.file().getFileName().toString(), unread));
        }
        sendAll();
        return new Sent(shard, counts, expires, databases);
    }

    private void send(RdbFile file, int slot) throws IOException {
        if (file.database() != database) {
            sendAll();
            database = file.database();
            databases = Math.max(databases, database + 1);
        }
        counts[slot]++;
        expires |= file.expires();
        byte[] text = file.expires() || file.isBlessed() || expectsKeys ? null : file.text(MAX_TEXT);
        if (text == null) {
            restore(file, slot);
        } else {
            texts.add(slot, file.key(), text);
            if (texts.isFull()) {
                texts.flushTo(this);
            }
        }
    }

    private void restore(RdbFile file, int slot) throws IOException {
        MasterPipeline pipeline = pipelines.get(slot);
        boolean isLong = file.valueBytes() > MasterPipeline.BATCH_BYTES;
        if (isLong) {
            flush(pipeline);
            // the command spans several batches, so keep out the batches of other threads
            pipeline.writeLock().lock();
        }
        try {
            CommandBuffer to = to(slot);
            boolean isAbsolute = file.expires() && hasAbsoluteRestore;
            long expiry = isAbsolute
                    ? file.expireAtMillis()
                    : Math.max(1, file.expireAtMillis() - System.currentTimeMillis());
            to.begin(isAbsolute ? 5 : 4);
            to.word(RESTORE);
            to.word(file.key());
            to.word(file.expires() ? bytes(Long.toString(expiry)) : NO_TTL);
            // a long value is never in memory as a whole, so it cannot be compared
            byte[] payload = expectsKeys && !isLong ? file.payload() : null;
            Part part = part(pipeline);
            if (payload == null) {
                part.commands = file.payload(to, full -> {
                    pipeline.put(new MasterPipeline.Batch(full, 0, List.of(), 0, database));
                    return pipeline.buffer();
                });
            } else {
                to.word(payload);
            }
            if (isAbsolute) {
                part.commands.word(ABSOLUTE);
            }
            if (file.isBlessed()) {
                part.commands.add(NodeCommand.of("BLESS", "SET", file.key(), "NO-EVICT"));
                part.replies += expectsKeys ? 0 : 1;
            }
            if (payload != null) {
                to.begin(2);
                to.word(DUMP);
                to.word(file.key());
            }
            if (expectsKeys) {
                part.copies.add(new MasterPipeline.Copy(file.key(), payload, file.isBlessed()));
            }
            added(slot, 1);
            if (isLong) {
                flush(pipeline);
            }
        } finally {
            if (isLong) {
                pipeline.writeLock().unlock();
            }
        }
    }

    private Part part(MasterPipeline pipeline) {
        return parts.computeIfAbsent(pipeline, first -> new Part(first.buffer()));
    }

    @Override
    public CommandBuffer to(int slot) {
        return part(pipelines.get(slot)).commands;
    }

    @Override
    public void added(int slot, int keys) throws IOException {
        MasterPipeline pipeline = pipelines.get(slot);
        Part part = part(pipeline);
        part.replies += expectsKeys ? 0 : 1;
        part.keys += keys;
        if (part.commands.length() > MasterPipeline.BATCH_BYTES) {
            flush(pipeline);
        }
    }

    private void flush(MasterPipeline pipeline) throws IOException {
        Part part = parts.remove(pipeline);
        if (part != null && part.commands.length() > 0) {
            pipeline.put(new MasterPipeline.Batch(part.commands, part.replies, part.copies, part.keys, database));
        }
    }

    private void sendAll() throws IOException {
        texts.flushTo(this);
        for (MasterPipeline pipeline : List.copyOf(parts.keySet())) {
            flush(pipeline);
        }
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
