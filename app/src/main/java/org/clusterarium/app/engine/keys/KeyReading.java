package org.clusterarium.app.engine.keys;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.RdbSource;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.keyspace.KeyTally;
import org.jspecify.annotations.Nullable;

/** Adds up the keys of several RDB files, one after the other. They may come from elsewhere: nothing is written to the disk. */
public final class KeyReading {
    private static final int PIPE_BYTES = 4 << 20;

    private final Progress progress;
    private final KeyTally tally = new KeyTally();
    private final List<KeySource> sources = new ArrayList<>();
    private @Nullable KeyScan scan;
    private boolean isStopped;

    /** Hears how far the work is, from any thread. */
    @FunctionalInterface
    public interface Progress {
        /** @param size of the file in bytes; {@link Long#MAX_VALUE} if it is not known */
        void reached(String name, long bytes, long size);
    }

    /** Writes an RDB file to a stream. Blocks. */
    @FunctionalInterface
    public interface Sender {
        void to(OutputStream sink) throws IOException;
    }

    public KeyReading(Progress progress) {
        this.progress = progress;
    }

    /** Reads a file of this machine. Blocks. */
    public void read(Path file) throws IOException {
        try (ShardFile source = new ShardFile(file)) {
            add(file.toString(), source);
        }
    }

    /** Reads a file while it arrives. Blocks. */
    public void read(String name, Sender sender) throws IOException {
        if (isStopped()) {
            sources.add(new KeySource(name, 0, 0, "Stopped before it was read"));
            return;
        }
        AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
        try (PipedInputStream in = new PipedInputStream(PIPE_BYTES)) {
            PipedOutputStream sink = new PromptPipe(in);
            Thread.ofPlatform().name("rdb-sender").daemon().start(() -> {
                try (sink) {
                    failure.set(failure(sender, sink));
                } catch (IOException readerIsGone) {
                    // it has all that it wanted
                }
            });
            add(name, new Arriving(in, failure));
        }
        IOException why = failure.get();
        if (why != null && sources.getLast().bytes() == 0) {
            sources.removeLast();
            sources.add(new KeySource(name, 0, 0, String.valueOf(why.getMessage())));
        }
    }

    /** Returns null if all was sent. */
    private static @Nullable IOException failure(Sender sender, OutputStream sink) {
        try {
            sender.to(new OpenPipe(sink));
            return null;
        } catch (IOException e) {
            return e;
        } catch (IllegalStateException e) {
            return new IOException(e);
        }
    }

    private void add(String name, RdbSource source) throws IOException {
        KeyScan next;
        try {
            long size = source.size();
            next = new KeyScan(source, bytes -> progress.reached(name, bytes, size));
        } catch (RdbFormatException none) {
            sources.add(new KeySource(name, 0, 0, ShardFile.problem(none)));
            return;
        }
        synchronized (this) {
            scan = next;
            if (isStopped) {
                next.stop();
            }
        }
        next.run(tally);
        sources.add(new KeySource(name, next.offset(), next.keys(), next.damage()));
    }

    /** Ends the work soon; what was read until then counts. Any thread may call it. */
    public synchronized void stop() {
        isStopped = true;
        if (scan != null) {
            scan.stop();
        }
    }

    public synchronized boolean isStopped() {
        return isStopped;
    }

    /** All keys that were read. Nothing can be read afterwards. */
    public KeyInventory result() {
        return new KeyInventory(tally.report(), sources);
    }

    /** Wakes the reader at once; without that, it looks once in a second. */
    private static final class PromptPipe extends PipedOutputStream {
        PromptPipe(PipedInputStream in) throws IOException {
            super(in);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            super.write(bytes, from, length);
            flush();
        }
    }

    /** Stays open when the sender is done, until it is known whether all was sent. */
    private static final class OpenPipe extends FilterOutputStream {
        OpenPipe(OutputStream sink) {
            super(sink);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
        }

        @Override
        public void close() {
            // the thread of the sender closes it
        }
    }

    /** A file that is read once, from its beginning to its end. */
    private record Arriving(InputStream in, AtomicReference<@Nullable IOException> failure) implements RdbSource {
        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public int read(long offset, byte[] into, int from, int most) throws IOException {
            int read = in.read(into, from, most);
            IOException why = failure.get();
            if (read < 0 && why != null) {
                throw new RdbFormatException(String.valueOf(why.getMessage()), offset);
            }
            return read;
        }
    }
}
