package org.clusterarium.app.engine.migration;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.migration.Position;
import org.clusterarium.model.migration.StreamHead;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * One replication stream on disk: the snapshot of a source master, and the commands that it has sent since. With it, the source never waits for the target, and
 * commands can be replayed if the target loses them in a failover. One thread appends, and another one reads.
 *
 * <p>A <i>position</i> counts bytes from the start of the snapshot. The commands follow the snapshot, in files called <i>segments</i>.
 */
final class Spool {
    private static final RecordFile<StreamHead> FORMAT = Folders.format("Stream", StreamHead.class);
    private static final String LOG = "log-";
    private static final long SEGMENT_BYTES = 16 << 20;
    /** This many confirmed bytes stay on disk, because a failover of the target can lose writes that its replicas do not have yet. */
    private static final long KEPT_BYTES = 64 << 20;

    private final int number;
    private static final String UNREAD = "unread";

    private final Path folder;
    /** The positions at which the files of commands begin. */
    private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();

    private volatile StreamHead head;
    private volatile long end;
    private volatile long confirmed;
    private volatile Optional<NodeAddress> master = Optional.empty();
    private volatile boolean isUnread;
    private final AtomicInteger connections = new AtomicInteger();
    private @Nullable FileChannel openSegment;

    private Spool(Path folder, StreamHead head) {
        this.number = Integer.parseInt(folder.getFileName().toString());
        this.folder = folder;
        this.isUnread = Files.exists(folder.resolve(UNREAD));
        this.head = head;
        this.end = Math.max(0, head.snapshotBytes());
    }

    /** @param folder whose name is the number of the stream */
    static Spool create(Path folder, StreamHead head) throws IOException {
        Spool spool = new Spool(folder, head);
        spool.save(head);
        return spool;
    }

    /** Opens an existing spool. Returns empty if its snapshot is incomplete, or a file is damaged. */
    static Optional<Spool> open(Path folder) {
        try {
            Spool spool = new Spool(folder, Folders.read(FORMAT, folder.resolve("head")));
            for (Path file : Folders.list(folder)) {
                String name = file.getFileName().toString();
                if (name.startsWith(LOG)) {
                    long start = Long.parseLong(name.substring(LOG.length()));
                    if (!spool.segments.isEmpty() && start != spool.end) {
                        return Optional.empty();
                    }
                    spool.segments.add(start);
                    spool.end = start + Files.size(file);
                }
            }
            return Optional.of(spool).filter(Spool::hasSnapshot);
        } catch (IOException | MalformedTextException | NumberFormatException damaged) {
            return Optional.empty();
        }
    }

    private void save(StreamHead changed) throws IOException {
        Folders.write(FORMAT, changed, folder.resolve("head"));
        head = changed;
    }

    int number() {
        return number;
    }

    StreamHead head() {
        return head;
    }

    Path folder() {
        return folder;
    }

    Path snapshot() {
        return folder.resolve("snapshot.rdb");
    }

    /** Whether the target lacks the keys behind a value of the snapshot that cannot be read. It holds until a comparison has copied them, also across a resume. */
    boolean isUnread() {
        return isUnread;
    }

    void unread(boolean lacksKeys) {
        try {
            if (lacksKeys) {
                OwnerOnly.appendBytes(folder.resolve(UNREAD)).close();
            } else {
                Files.deleteIfExists(folder.resolve(UNREAD));
            }
            isUnread = lacksKeys;
        } catch (IOException e) {
            throw Folders.failed(folder, e);
        }
    }

    boolean hasSnapshot() {
        return head.snapshotBytes() >= 0;
    }

    void snapshotArrived(long bytes) throws IOException {
        end = bytes;
        save(new StreamHead(head.replicationId(), head.offset(), head.claimed(), bytes));
    }

    /** Records the replication id of a new master, which continues the same offsets after a failover. */
    void continuedAs(String replicationId) throws IOException {
        if (!replicationId.equals(head.replicationId())) {
            save(new StreamHead(replicationId, head.offset(), head.claimed(), head.snapshotBytes()));
        }
    }

    /** Converts a replication offset of the master to a position. */
    long positionOf(long offset) {
        return head.snapshotBytes() + offset - head.offset();
    }

    /** The replication offset of the last byte on the disk. */
    long endOffset() {
        return head.offset() + end - head.snapshotBytes();
    }

    long end() {
        return end;
    }

    /** Returns the position up to which the target has confirmed all writes. */
    long confirmed() {
        return confirmed;
    }

    void confirmed(long position) {
        confirmed = position;
    }

    /** Returns the master that sends this stream, or empty while there is none. */
    Optional<NodeAddress> master() {
        return master;
    }

    /** Returns a counter that changes at each connect and disconnect, before any byte of a new connection is appended. */
    int connections() {
        return connections.get();
    }

    void connected(NodeAddress server) {
        connections.incrementAndGet();
        master = Optional.of(server);
    }

    void disconnected() {
        try {
            if (openSegment != null) {
                openSegment.close();
            }
        } catch (IOException e) {
            // all bytes were written before, and the next connection opens the file again
        }
        openSegment = null;
        master = Optional.empty();
        connections.incrementAndGet();
    }

    /** Appends bytes of the stream. If the disk is full, {@link #end} shows how many of them were written. */
    void append(byte[] bytes, int length) throws IOException {
        boolean needsNewSegment = segments.isEmpty() || end - segments.last() >= SEGMENT_BYTES;
        if (openSegment == null || needsNewSegment) {
            if (openSegment != null) {
                openSegment.close();
            }
            long start = needsNewSegment ? end : segments.last();
            openSegment = OwnerOnly.appendBytes(segment(start));
            segments.add(start);
        }
        ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length);
        long written = end;
        while (rest.hasRemaining()) {
            written += openSegment.write(rest);
            end = written;
        }
    }

    private Path segment(long start) {
        return folder.resolve(String.format(Locale.ROOT, "%s%019d", LOG, start));
    }

    /** Whether everything from the position on is still there. */
    boolean has(long position) {
        long first = segments.isEmpty() ? head.snapshotBytes() : segments.first();
        boolean hasAll = first == head.snapshotBytes() && (first == 0 || Files.exists(snapshot()));
        return position <= end && (hasAll || position >= first);
    }

    /** Reads commands from a position before {@link #end}. Returns the number of bytes. */
    int read(long position, ByteBuffer into) throws IOException {
        Long start = segments.floor(position);
        if (start == null) {
            throw new IOException("Position " + position + " is missing");
        }
        try (FileChannel file = FileChannel.open(segment(start))) {
            int read = file.read(into, position - start);
            if (read <= 0) {
                throw new IOException(segment(start) + " is too short");
            }
            return read;
        }
    }

    /** Deletes files that the target no longer needs. */
    void trim() {
        long needed = confirmed - KEPT_BYTES;
        if (needed > head.snapshotBytes() && !segments.isEmpty()) {
            Folders.delete(snapshot());
            for (long start : segments.headSet(Objects.requireNonNullElse(segments.floor(needed), 0L))) {
                segments.remove(start);
                Folders.delete(segment(start));
            }
        }
    }

    /** Reads the commands of a spool, as far as they have arrived completely. */
    static final class SpoolReader {
        private static final int PORTION_BYTES = 256 << 10;

        private final Spool spool;
        private final RespReader reader = new RespReader();
        private final long start;
        /** The reader has the bytes up to this position. */
        private long fedPosition;

        private int database;

        SpoolReader(Spool spool, Position from) {
            this.spool = spool;
            this.start = from.bytes();
            this.fedPosition = start;
            this.database = from.database();
        }

        /** Returns the position after the last command that was read. */
        Position position() {
            return new Position(start + reader.position(), database);
        }

        /**
         * The next command; null if there is none yet.
         *
         * @throws IOException also if the file is damaged
         */
        @Nullable
        NodeCommand next() throws IOException {
            NodeReply array = nextArray();
            if (array == null) {
                return null;
            }
            List<byte[]> words = array.texts();
            if (words.isEmpty() || words.size() != array.items().size()) {
                throw damaged();
            }
            NodeCommand command = NodeCommand.sharing(words);
            if (command.size() == 2 && command.name().equals("SELECT")) {
                database = Integer.parseInt(command.text(1));
            }
            return command;
        }

        private @Nullable NodeReply nextArray() throws IOException {
            try {
                NodeReply array;
                while ((array = reader.next(ReplyBound.STREAM)) == null && fedPosition < spool.end()) {
                    ByteBuffer portion = ByteBuffer.allocate((int) Math.min(PORTION_BYTES, spool.end() - fedPosition));
                    while (portion.hasRemaining()) {
                        fedPosition += spool.read(fedPosition, portion);
                    }
                    reader.feed(portion.array());
                }
                return array;
            } catch (TroubleException notResp) {
                // its message may quote the user's data
                throw damaged();
            }
        }

        private IOException damaged() {
            return new IOException("No command at position " + position().bytes());
        }
    }
}
