package org.clusterarium.app.engine.operation.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.app.engine.keys.KeyReading;
import org.clusterarium.app.engine.keys.ShardFile;
import org.clusterarium.embeddednode.data.rdb.RdbSource;

/** A file that one thread reads while another writes it. A read waits until its first byte is in the file, or the file is whole. */
final class GrowingFile implements RdbSource, AutoCloseable {
    private final Path path;
    private final ShardFile reader;
    private long written;
    private boolean isWhole;

    /** @param path of an empty file */
    GrowingFile(Path path) throws IOException {
        this.path = path;
        this.reader = new ShardFile(path);
    }

    /** Writes the whole file. If that fails, a read waits until its thread is interrupted. */
    void fill(KeyReading.Sender sender) throws IOException {
        try (OutputStream file = Files.newOutputStream(path)) {
            sender.to(new OutputStream() {
                @Override
                public void write(int oneByte) throws IOException {
                    write(new byte[] {(byte) oneByte});
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    file.write(bytes, from, length);
                    grow(length, false);
                }
            });
        }
        grow(0, true);
    }

    private synchronized void grow(int bytes, boolean isEnd) {
        written += bytes;
        isWhole = isEnd;
        notifyAll();
    }

    @Override
    public synchronized long size() {
        return isWhole ? written : Long.MAX_VALUE;
    }

    @Override
    public int read(long offset, byte[] into, int from, int maxLength) throws IOException {
        awaitByte(offset);
        return reader.read(offset, into, from, maxLength);
    }

    private synchronized void awaitByte(long offset) throws InterruptedIOException {
        try {
            while (offset >= written && !isWhole) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
