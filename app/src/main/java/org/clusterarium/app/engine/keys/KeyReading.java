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

/** Adds up the keys of several RDB files, one after the other. Files from servers or over SSH are streamed: nothing is written to disk. */
public final class KeyReading {
    private static final int PIPE_BYTES = 4 << 20;

    private final Progress progress;
    private final KeyTally tally = new KeyTally();
    private final List<KeySource> sources = new ArrayList<>();
    private @Nullable KeyScan scan;
    private boolean isStopped;

    /** Receives the progress of the reading, on any thread. */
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
            PipedOutputStream sink = new FlushingPipe(in);
            Thread.ofPlatform().name("rdb-sender").daemon().start(() -> {
                try (sink) {
                    failure.set(failure(sender, sink));
                } catch (IOException readerIsGone) {
                    // the reader has already read all it needs
                }
            });
            add(name, new StreamedSource(in, failure));
        }
        IOException why = failure.get();
        if (why != null && sources.getLast().bytes() == 0) {
            sources.removeLast();
            sources.add(new KeySource(name, 0, 0, String.valueOf(why.getMessage())));
        }
    }

    /** Runs the sender. Returns its failure, or null if everything was sent. */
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

    /** A pipe that wakes the reader after each write. Without that, the reader polls only once a second. */
    private static final class FlushingPipe extends PipedOutputStream {
        FlushingPipe(PipedInputStream in) throws IOException {
            super(in);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            super.write(bytes, from, length);
            flush();
        }
    }

    /** Ignores close by the sender, so that the pipe stays open until a failure of the sender has been recorded. */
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

    /** An RDB source that is streamed: it can be read only once, from start to end. */
    private record StreamedSource(InputStream in, AtomicReference<@Nullable IOException> failure) implements RdbSource {
        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public int read(long offset, byte[] into, int from, int maxLength) throws IOException {
            int read = in.read(into, from, maxLength);
            IOException why = failure.get();
            if (read < 0 && why != null) {
                throw new RdbFormatException(String.valueOf(why.getMessage()), offset);
            }
            return read;
        }
    }
}
