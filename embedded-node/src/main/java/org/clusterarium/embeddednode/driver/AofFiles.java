package org.clusterarium.embeddednode.driver;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Effect.AofIncrement;
import org.clusterarium.embeddednode.core.StoredDataset.AofPart;
import org.jspecify.annotations.Nullable;

/**
 * The multi-part AOF on disk: {@code appendonlydir/appendonly.aof.1.base.rdb}, {@code .1.incr.aof}, {@code .manifest} (aof.c of 7.0). A base is complete before the
 * manifest lists it, and old files are deleted only after the manifest has replaced them. So the manifest always lists a complete AOF.
 * The base is a snapshot of the dataset; an increment is a file with the commands that came after it.
 */
final class AofFiles implements Closeable {
    private final NodeConfig config;
    private final NodeDisk disk;
    private final ByteArrayOutputStream unwritten = new ByteArrayOutputStream();
    private AofManifest manifest = AofManifest.EMPTY;
    private @Nullable FileChannel increment;
    /** The increment mode that {@link #begin} received for the running rewrite. */
    private AofIncrement rewriteMode = AofIncrement.NONE;

    private boolean unsynced;
    private long lastSyncMicros;
    private volatile @Nullable IOException backgroundFailure;

    AofFiles(NodeConfig config, NodeDisk disk) {
        this.config = config;
        this.disk = disk;
    }

    /** The parts found on disk. @throws NodeStartException if the manifest is wrong or a file of it cannot be read */
    List<AofPart> load() throws NodeStartException {
        Path list = manifestFile();
        List<AofPart> parts = new ArrayList<>();
        try {
            if (!Files.exists(list) && !adoptSingleFile()) {
                return List.of();
            }
            BusyFiles.delete(temporaryIncrement());
            BusyFiles.delete(temporaryBase());
            manifest = AofManifest.parse(Files.readString(list));
            for (AofManifest.Entry entry : manifest.live()) {
                Path file = folder().resolve(entry.file());
                if (!Files.exists(file)) {
                    throw new NodeStartException("The AOF file " + entry.file() + " doesn't exist");
                }
                parts.add(new AofPart(entry.file(), Files.readAllBytes(file)));
            }
            return parts;
        } catch (IOException | OutOfMemoryError e) {
            throw new NodeStartException("Can't open the append-only file: " + e, e);
        }
    }

    /** Upgrades a single-file AOF from before 7.0 by making it the base ({@code aofUpgradePrepare}); false if there is none. */
    private boolean adoptSingleFile() throws IOException {
        Path single = Path.of(config.get(Directives.DIR)).resolve(name());
        Path base = folder().resolve(name());
        boolean moved = Files.isRegularFile(base);
        if (!moved && !Files.isRegularFile(single)) {
            return false;
        }
        Files.createDirectories(folder());
        if (!moved) {
            Durable.rename(single, base, true);
        }
        save(AofManifest.EMPTY.with(new AofManifest.Entry(name(), 1, 'b')));
        return true;
    }

    private Path folder() {
        return Path.of(config.get(Directives.DIR)).resolve(config.get(Directives.APPENDDIRNAME));
    }

    private String name() {
        return config.get(Directives.APPENDFILENAME);
    }

    private Path manifestFile() {
        return folder().resolve(name() + ".manifest");
    }

    private Path temporaryIncrement() {
        return folder().resolve("temp-" + name() + ".incr");
    }

    void append(byte[] bytes) {
        unwritten.writeBytes(bytes);
    }

    /**
     * Begins a rewrite. Unless the mode is NONE, commands now go to a new increment that will follow the new base.
     *
     * @return where to write the base
     */
    Path begin(AofIncrement wanted) throws IOException {
        write();
        sync();
        Files.createDirectories(folder());
        if (wanted == AofIncrement.CONTINUED) {
            openNextIncrement();
        } else if (wanted == AofIncrement.AFTERWARDS) {
            closeIncrement();
            increment = Durable.create(temporaryIncrement());
        }
        rewriteMode = wanted;
        return temporaryBase();
    }

    private Path temporaryBase() {
        return folder().resolve("temp-" + name() + ".base");
    }

    private void openNextIncrement() throws IOException {
        long number = manifest.highest('i') + 1;
        String file = name() + "." + number + ".incr.aof";
        FileChannel next = Durable.create(folder().resolve(file));
        try {
            save(manifest.with(new AofManifest.Entry(file, number, 'i')));
        } catch (IOException e) {
            next.close();
            throw e;
        }
        if (increment != null) {
            increment.force(false);
        }
        closeIncrement();
        increment = next;
    }

    private void save(AofManifest successor) throws IOException {
        Durable.replace(manifestFile(), successor.text().getBytes(StandardCharsets.UTF_8), true);
        manifest = successor;
    }

    /** Completes a rewrite: the new base and its increment become the AOF, and older files are deleted ({@code backgroundRewriteDoneHandler}). */
    void publish(Path base, boolean asRdb) throws IOException {
        long number = manifest.highest('b') + 1;
        String file = name() + "." + number + ".base." + (asRdb ? "rdb" : "aof");
        Durable.rename(base, folder().resolve(file), true);
        AofManifest.Entry kept = rewriteMode == AofIncrement.CONTINUED ? manifest.lastIncrement() : null;
        if (rewriteMode == AofIncrement.AFTERWARDS) {
            kept = publishTemporaryIncrement();
        } else if (rewriteMode == AofIncrement.NONE) {
            closeIncrement();
        }
        save(manifest.rewritten(new AofManifest.Entry(file, number, 'b'), kept));
        rewriteMode = AofIncrement.NONE;
        deleteHistory();
    }

    private AofManifest.Entry publishTemporaryIncrement() throws IOException {
        write();
        long number = manifest.highest('i') + 1;
        String file = name() + "." + number + ".incr.aof";
        Durable.rename(temporaryIncrement(), folder().resolve(file), true);
        return new AofManifest.Entry(file, number, 'i');
    }

    /** Deletes the history files. If that fails, it is retried after the next rewrite. */
    private void deleteHistory() {
        try {
            for (AofManifest.Entry entry : manifest.history()) {
                Files.deleteIfExists(folder().resolve(entry.file()));
            }
            save(manifest.withoutHistory());
        } catch (IOException e) {
            // The new AOF is in place; the manifest still lists the files to delete.
            return;
        }
    }

    /** Cancels the rewrite; the AOF stays as the manifest lists it. */
    void abandon() {
        if (rewriteMode == AofIncrement.AFTERWARDS) {
            unwritten.reset();
            try {
                closeIncrement();
                BusyFiles.delete(temporaryIncrement());
            } catch (IOException e) {
                backgroundFailure = e;
            }
        }
        rewriteMode = AofIncrement.NONE;
    }

    private void closeIncrement() throws IOException {
        FileChannel open = increment;
        increment = null;
        unsynced = false;
        if (open != null) {
            open.close();
        }
    }

    /**
     * Writes the buffered commands to the file, and syncs with {@code appendfsync always} ({@code flushAppendOnlyFile}). After a failure they stay buffered for the
     * next call.
     */
    void write() throws IOException {
        if (unwritten.size() == 0) {
            return;
        }
        IOException failure = backgroundFailure;
        if (failure != null && !(failure instanceof ClosedChannelException)) {
            // reported once: the next sync shows whether the disk still fails
            backgroundFailure = null;
            unsynced = true;
            throw failure;
        }
        disk.requireFreeSpace();
        FileChannel channel = increment();
        long end = channel.size();
        try {
            Durable.writeFully(channel, ByteBuffer.wrap(unwritten.toByteArray()));
        } catch (IOException e) {
            // half a command would make the file unreadable
            channel.truncate(end);
            throw e;
        }
        unwritten.reset();
        unsynced = true;
        if (config.get(Directives.APPENDFSYNC).equals("always")) {
            sync();
        }
    }

    /** Opens the last increment, creating one if there is none. Commands are never appended to a base. */
    private FileChannel increment() throws IOException {
        FileChannel open = increment;
        if (open == null) {
            AofManifest.Entry last = manifest.lastIncrement();
            if (last == null) {
                openNextIncrement();
                return increment();
            }
            open = FileChannel.open(
                    folder().resolve(last.file()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            increment = open;
        }
        return open;
    }

    /** With {@code appendfsync everysec}, starts a background sync if the last one was at least a second ago. */
    void tick(long nowMicros) throws IOException {
        if (unsynced
                && nowMicros - lastSyncMicros >= 1_000_000
                && config.get(Directives.APPENDFSYNC).equals("everysec")) {
            lastSyncMicros = nowMicros;
            syncInBackground();
        }
    }

    /** Syncs on another thread, as redis-server does, so the node keeps serving. The next write reports a failure. */
    private void syncInBackground() {
        FileChannel channel = increment;
        unsynced = false;
        if (channel != null) {
            CompletableFuture.runAsync(() -> {
                try {
                    channel.force(false);
                    disk.awaitSync();
                } catch (IOException e) {
                    backgroundFailure = e;
                }
            });
        }
    }

    void sync() throws IOException {
        if (increment != null && unsynced) {
            unsynced = false;
            increment.force(false);
            disk.awaitSync();
        }
    }

    /** Closes without writing or syncing anything. */
    @Override
    public void close() throws IOException {
        closeIncrement();
    }
}
