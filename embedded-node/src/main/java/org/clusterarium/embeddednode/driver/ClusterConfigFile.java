package org.clusterarium.embeddednode.driver;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@code nodes.conf}: used by one node at a time, replaced as a whole ({@code clusterLockConfig}, {@code clusterSaveConfig}). The lock is on
 * {@code nodes.conf.lock}, because Windows neither replaces an open file nor lets others read a locked one.
 */
final class ClusterConfigFile implements Closeable {
    /** The page size in bytes. A write within one page is atomic: neither a kill nor a concurrent read can leave or see a part of it. */
    private static final int PAGE = 4096;

    private final Path file;
    private final FileChannel lock;

    private ClusterConfigFile(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /**
     * Locks the file for this node.
     *
     * @throws NodeStartException if another node uses the file, or it cannot be opened
     */
    static ClusterConfigFile open(Path file) throws NodeStartException {
        try {
            FileChannel channel = openLocked(file.resolveSibling(file.getFileName() + ".lock"));
            if (channel == null) {
                throw new NodeStartException("Sorry, the cluster configuration file " + file
                        + " is already used by a different Redis Cluster node. Please make sure that different nodes use"
                        + " different cluster configuration files.");
            }
            return new ClusterConfigFile(file, channel);
        } catch (IOException e) {
            throw new NodeStartException("Can't open " + file + " in order to acquire a lock: " + e, e);
        }
    }

    private static @Nullable FileChannel openLocked(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException anotherNodeOfThisProcess) {
            channel.close();
            return null;
        }
        channel.close();
        return null;
    }

    /** The content, null if the file is missing or empty. */
    @Nullable
    String read() throws NodeStartException {
        try {
            long size = Files.exists(file) ? Files.size(file) : 0;
            if (size > Integer.MAX_VALUE / 2) {
                throw new NodeStartException(
                        "Unrecoverable error: corrupted cluster config file " + file + " (too large).");
            }
            return size == 0 ? null : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new NodeStartException("Loading the cluster node config from " + file + ": " + e, e);
        }
    }

    /**
     * Saves the text. Without fsync it overwrites the file in place, as redis-server 7.0 does, if old and new text each fit into a page. Replacing a file that was
     * just written waits for the disk and takes ten times as long.
     */
    void replace(String text, boolean fsync) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        if (fsync || !overwrite(content)) {
            replaceFile(content, fsync);
        }
    }

    /** Overwrites the file with a single write: a shorter text is padded with newlines and then truncated. False if that is not possible. */
    private boolean overwrite(byte[] content) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long size = channel.size();
            if (content.length > PAGE || size == 0 || size > PAGE) {
                return false;
            }
            byte[] filled = Arrays.copyOf(content, Math.max(content.length, (int) size));
            Arrays.fill(filled, content.length, filled.length, (byte) '\n');
            if (channel.write(ByteBuffer.wrap(filled), 0) < filled.length) {
                return false;
            }
            channel.truncate(content.length);
            return true;
        } catch (IOException missingOrBusy) {
            return false;
        }
    }

    private void replaceFile(byte[] content, boolean fsync) throws IOException {
        Path temporary = Durable.temporary(file);
        try {
            Durable.write(temporary, content, fsync);
            Durable.rename(temporary, file, false);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
