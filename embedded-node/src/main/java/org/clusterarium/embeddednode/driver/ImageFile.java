package org.clusterarium.embeddednode.driver;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A large file that is written in parts under a temporary name. Used by one thread at a time. */
final class ImageFile {
    /** The file is synced after this many bytes, so that the final sync is short ({@code REDIS_AUTOSYNC_BYTES}). */
    private static final long SYNC_BYTES = 4 << 20;

    private final Path temporary;
    private final FileChannel channel;
    private final NodeDisk disk;
    private long unsynced;

    ImageFile(Path temporary, NodeDisk disk) throws IOException {
        this.temporary = temporary;
        this.channel = Durable.create(temporary);
        this.disk = disk;
    }

    Path temporary() {
        return temporary;
    }

    void write(byte[] part) throws IOException {
        disk.requireFreeSpace();
        Durable.writeFully(channel, ByteBuffer.wrap(part));
        unsynced += part.length;
        if (unsynced > SYNC_BYTES) {
            unsynced = 0;
            channel.force(false);
        }
    }

    /** Syncs and closes the file. */
    void finish() throws IOException {
        channel.force(true);
        disk.awaitSync();
        channel.close();
    }

    /** Closes and deletes the temporary file. */
    void discard() throws IOException {
        channel.close();
        BusyFiles.delete(temporary);
    }
}
