package org.clusterarium.app.engine.keys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.RdbSource;
import org.clusterarium.model.plan.CopyObstacle;
import org.clusterarium.model.plan.Reason;

/** An RDB file on this machine that is being read. */
public final class ShardFile implements RdbSource, AutoCloseable {
    private final FileChannel channel;

    /** Opens a file. */
    public ShardFile(Path file) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.READ);
    }

    /** Returns the reason why a file cannot be read, with advice for the user. */
    public static Reason reason(String file, RdbFormatException unread) {
        String detail = String.valueOf(unread.getMessage());
        return switch (unread.kind()) {
            case DAMAGED -> Reason.of(CopyObstacle.BACKUP_DAMAGED, file, detail);
            case NEWER -> Reason.of(CopyObstacle.RDB_TOO_NEW, file, detail);
            case APPEND_ONLY -> Reason.of(CopyObstacle.RDB_APPEND_ONLY, file);
            case COMPRESSED -> Reason.of(CopyObstacle.RDB_COMPRESSED, file);
            case ZSTD -> Reason.of(CopyObstacle.RDB_ZSTD, file);
        };
    }

    /** Says why a file cannot be read, for a report that names the file itself. The file need not be a backup. */
    static String problem(RdbFormatException unread) {
        return unread.kind() == RdbFormatException.Kind.DAMAGED
                ? String.valueOf(unread.getMessage())
                : reason("The file", unread).text();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public int read(long offset, byte[] into, int from, int maxLength) throws IOException {
        return channel.read(ByteBuffer.wrap(into, from, maxLength), offset);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
