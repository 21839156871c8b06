package org.clusterarium.model.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.jspecify.annotations.Nullable;

/**
 * Reads replies of RESP2 from bytes that arrive in pieces of any size. The gateway, migrations, labs, simulations and the Sentinel of the Java node all use it.
 * Memory grows with the bytes that arrive, never with a length that a server announces. Not thread-safe.
 */
public final class RespReader {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_LINE_BYTES = 64 << 10;
    /** Redis nests three deep (COMMAND INFO, CLUSTER SHARDS). */
    private static final int MAX_DEPTH = InputLimit.REPLY_NESTING.count();
    /** Maximum initial capacity of an array. Longer arrays grow as their items arrive. */
    private static final int MAX_INITIAL_CAPACITY = 1_024;

    private static final int QUOTED_BYTES = 20;
    private static final int TEN = 10;
    private static final byte[] NONE = {};

    /** Arrays that still lack items, the innermost first. */
    private final Deque<OpenArray> open = new ArrayDeque<>();

    /** The received bytes; those from {@link #next} to {@link #end} are not parsed yet. */
    private byte[] buffer = NONE;

    private int next;
    private int end;
    /** What has arrived of a bulk string. */
    private byte[] bulk = NONE;

    private int bulkFilled;
    /** Length of the bulk string being read; negative outside a bulk string. */
    private int bulkLength = -1;
    /** Bytes announced so far by the reply that is being read. */
    private long bytes;

    private long elements;
    private long position;
    private boolean keepsValues = true;

    private record OpenArray(int length, List<NodeReply> items) {}

    /** Makes a reader that only checks the syntax and the bounds, for a caller that leaves the decoding to a library. Its bulk strings are empty. */
    public static RespReader withoutValues() {
        RespReader reader = new RespReader();
        reader.keepsValues = false;
        return reader;
    }

    /** Appends bytes received from the connection. */
    public void feed(byte[] more) {
        int rest = end - next;
        buffer = Arrays.copyOfRange(buffer, next, end + more.length);
        System.arraycopy(more, 0, buffer, rest, more.length);
        next = 0;
        end = buffer.length;
    }

    /** Reads from the stream once and appends the bytes. Returns their number, or -1 at the end of the stream. */
    public int fill(InputStream in) throws IOException {
        int rest = end - next;
        byte[] room = buffer.length - rest < BUFFER_BYTES / 2 ? new byte[rest + BUFFER_BYTES] : buffer;
        System.arraycopy(buffer, next, room, 0, rest);
        buffer = room;
        next = 0;
        end = rest;
        int count = in.read(buffer, end, buffer.length - end);
        end += Math.max(0, count);
        return count;
    }

    /**
     * Returns the next reply, or null until all of it has arrived.
     *
     * @throws TroubleException if the bytes are not RESP2, or the reply exceeds the bound. The reader is unusable afterwards
     */
    public @Nullable NodeReply next(ReplyBound bound) throws TroubleException {
        while (next < end) {
            int before = next;
            NodeReply item = bulkLength >= 0 ? bulk() : head(bound);
            while (item != null && !open.isEmpty()) {
                OpenArray array = open.element();
                array.items().add(item);
                item = array.items().size() < array.length()
                        ? null
                        : new NodeReply.Array(open.pop().items());
            }
            if (item != null) {
                position += bytes;
                bytes = 0;
                elements = 0;
                return item;
            } else if (next == before) {
                break;
            }
        }
        return null;
    }

    /** Total size in bytes of all replies returned so far. */
    public long position() {
        return position;
    }

    /** Reads the first line of an item. Returns the item if that is all of it. */
    private @Nullable NodeReply head(ReplyBound bound) throws TroubleException {
        byte type = buffer[next];
        if ("+-:$*".indexOf(type) < 0 || open.size() > MAX_DEPTH) {
            throw notResp(next);
        }
        int from = next + 1;
        int to = skipLine();
        if (to < 0) {
            return null;
        }
        bytes = bound.require(bytes + next - from + 1, elements);
        return switch (type) {
            case '+' -> isOk(from, to) ? NodeReply.Text.OK : new NodeReply.Text(Arrays.copyOfRange(buffer, from, to));
            case '-' -> new NodeReply.Error(AnnouncedHost.maskSecrets(text(from, to)));
            case ':' -> new NodeReply.Int(number(from, to));
            default -> begin(type, Math.min(number(from, to), Integer.MAX_VALUE), bound);
        };
    }

    /** Begins a bulk string or an array. */
    private @Nullable NodeReply begin(byte type, long length, ReplyBound bound) throws TroubleException {
        if (length < 0) {
            return new NodeReply.Nil();
        } else if (type == '$') {
            bytes = bound.require(bytes + length + 2, elements);
            bulkLength = (int) length;
            return bulk();
        } else if (length == 0) {
            return new NodeReply.Array(List.of());
        }
        elements += length;
        bound.require(bytes, elements);
        open.push(new OpenArray((int) length, new ArrayList<>((int) Math.min(length, MAX_INITIAL_CAPACITY))));
        return null;
    }

    private @Nullable NodeReply bulk() throws TroubleException {
        int count = Math.min(bulkLength - bulkFilled, end - next);
        if (keepsValues && bulkFilled == 0) {
            bulk = Arrays.copyOfRange(buffer, next, next + count);
        } else if (keepsValues) {
            if (bulkFilled + count > bulk.length) {
                bulk = Arrays.copyOf(bulk, (int) Math.min(bulkLength, 2L * (bulkFilled + count)));
            }
            System.arraycopy(buffer, next, bulk, bulkFilled, count);
        }
        next += count;
        bulkFilled += count;
        if (bulkFilled < bulkLength || end - next < 2) {
            return null;
        } else if (buffer[next] != '\r' || buffer[next + 1] != '\n') {
            throw notResp(next);
        }
        NodeReply whole = new NodeReply.Text(bulk);
        next += 2;
        bulk = NONE;
        bulkFilled = 0;
        bulkLength = -1;
        return whole;
    }

    /** Detects +OK, which is so frequent that one instance is shared. */
    private boolean isOk(int from, int to) {
        return to - from == 2 && buffer[from] == 'O' && buffer[from + 1] == 'K';
    }

    private long number(int from, int to) throws TroubleException {
        int first = from < to && buffer[from] == '-' ? from + 1 : from;
        boolean isNumber = first < to;
        long number = 0;
        for (int i = first; i < to; i++) {
            isNumber &= buffer[i] >= '0' && buffer[i] <= '9';
            number = number * TEN + buffer[i] - '0';
        }
        if (!isNumber) {
            throw notResp(from - 1);
        }
        return first == from ? number : -number;
    }

    /** Reads a raw line, such as the one before an RDB file. Returns it without its line ending, or null until all of it has arrived. */
    public @Nullable String line() throws TroubleException {
        int from = next;
        int to = skipLine();
        return to < 0 ? null : text(from, to);
    }

    /** Moves behind the line. Returns where its text ends, or -1 if it is incomplete. */
    private int skipLine() throws TroubleException {
        for (int i = next; i < end; i++) {
            if (buffer[i] == '\n') {
                int to = i > next && buffer[i - 1] == '\r' ? i - 1 : i;
                next = i + 1;
                return to;
            }
        }
        if (end - next > MAX_LINE_BYTES) {
            throw notResp(next);
        }
        return -1;
    }

    /** Reads raw bytes, such as an RDB file: first from the buffer, then from the stream. Returns the same as {@link InputStream#read}. */
    public int read(InputStream in, byte[] into, int from, int length) throws IOException {
        if (next == end) {
            return in.read(into, from, length);
        }
        int count = Math.min(length, end - next);
        System.arraycopy(buffer, next, into, from, count);
        next += count;
        return count;
    }

    private String text(int from, int to) {
        return new String(buffer, from, to - from, StandardCharsets.UTF_8);
    }

    private TroubleException notResp(int at) {
        return new TroubleException(
                TroubleKind.NOT_REDIS,
                "not a reply of RESP2: "
                        + text(at, Math.min(end, at + QUOTED_BYTES)).strip());
    }

    /** Size limits for a reply. A well-behaved server never exceeds them. */
    public enum ReplyBound {
        /** The bound for queries about the server. CLUSTER SLOTS is 6 MB if every slot has a different master than its neighbours. */
        QUESTION(InputLimit.REPLY_SIZE.count(), InputLimit.REPLY_ELEMENTS.count(), 256 << 10),
        /** The bound for replies that may hold keys and values: servers accept values of 512 MiB (proto-max-bulk-len). */
        DATA(InputLimit.DATA_REPLY_SIZE.count(), InputLimit.DATA_REPLY_ELEMENTS.count(), 16 << 10),
        /** The limits for commands of a replication stream, which the master has carried out already. */
        STREAM(Integer.MAX_VALUE, Integer.MAX_VALUE - 1, 1);

        private final int mebibytes;
        private final int elements;
        private final int bytesPerSecond;

        /** @param elements maximum elements of all arrays in the reply. An element costs more memory than its bytes on the wire */
        ReplyBound(int mebibytes, int elements, int bytesPerSecond) {
            this.mebibytes = mebibytes;
            this.elements = elements;
            this.bytesPerSecond = bytesPerSecond;
        }

        /** Maximum size of the whole reply in bytes. */
        public long bytes() {
            return (long) mebibytes << 20;
        }

        /** The minimum transfer rate. A server that sends more slowly counts as not responding. */
        public int bytesPerSecond() {
            return bytesPerSecond;
        }

        /** Returns the bytes if they and the elements are within the bound. */
        private long require(long byteCount, long elementCount) throws TroubleException {
            if (byteCount > bytes() || elementCount > elements) {
                throw new TroubleException(
                        TroubleKind.REPLY_TOO_LONG, "more than " + mebibytes + " MiB or " + elements + " elements");
            }
            return byteCount;
        }
    }
}
