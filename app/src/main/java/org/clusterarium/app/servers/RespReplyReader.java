package org.clusterarium.app.servers;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;

/** Replies of RESP2 out of a connection, and the bytes between them, for one thread: a move of slots reads the names of many thousand keys a second. */
final class RespReplyReader extends InputStream {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LONGEST_LINE = 64 << 10;
    /** Redis nests three deep (COMMAND INFO, CLUSTER SHARDS). */
    private static final int DEEPEST = 32;

    private static final int TEN = 10;
    private static final String TYPES = "+-:$*";
    private static final NodeReply OK = NodeReply.Text.of("OK");
    private static final byte[] REST_OF_OK = {'O', 'K', '\r', '\n'};
    /** Longer lists grow as they come: a length that lies shall not cost memory. */
    private static final int MOST_AT_ONCE = 1_024;

    private final InputStream source;
    private final String node;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int end;
    private long patienceNanos;
    /** Of the reply that is being read. */
    private ReplyBound bound = ReplyBound.STREAM;

    private long received;
    private int elements;
    private long beganNanos;

    /**
     * @param node for complaints
     * @param patienceMillis as {@link #patience}
     */
    RespReplyReader(InputStream source, NodeAddress node, long patienceMillis) {
        patience(patienceMillis);
        this.source = source;
        this.node = node.hostAndPort();
    }

    @Override
    public int read() throws IOException {
        return next < end || fill() ? buffer[next++] & 0xff : -1;
    }

    @Override
    public int read(byte[] to, int from, int length) throws IOException {
        if (next == end && length >= BUFFER_BYTES) {
            return receive(to, from, length);
        }
        if (length == 0 || next == end && !fill()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, end - next);
        System.arraycopy(buffer, next, to, from, count);
        next += count;
        return count;
    }

    private boolean fill() throws IOException {
        // if the source stays silent for too long, what was read before must not come again
        next = 0;
        end = 0;
        end = Math.max(0, receive(buffer, 0, buffer.length));
        return end > 0;
    }

    /** For the first byte of a reply, and again for all others on top of what they take on a slow network. */
    void patience(long millis) {
        patienceNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private int receive(byte[] to, int from, int length) throws IOException {
        if (bound == ReplyBound.STREAM) {
            return source.read(to, from, length);
        }
        if (received == 0) {
            beganNanos = System.nanoTime();
        }
        int count = source.read(to, from, length);
        received += Math.max(0, count);
        if (received - BUFFER_BYTES > bound.bytes()) {
            throw bound.exceeded();
        }
        long usualNanos = received * TimeUnit.SECONDS.toNanos(1) / bound.bytesPerSecond();
        if (System.nanoTime() - beganNanos - usualNanos > 2 * patienceNanos) {
            throw new SocketTimeoutException(node + " sends its answer too slowly");
        }
        return count;
    }

    private int need() throws IOException {
        int read = read();
        if (read < 0) {
            throw new IOException(node + " ended the connection");
        }
        return read;
    }

    /** Without its end. */
    String line() throws IOException {
        byte[] line = new byte[64];
        int length = 0;
        for (int c = need(); c != '\n'; c = need()) {
            if (length > LONGEST_LINE) {
                throw new IOException(node + " answers what nobody understands");
            }
            if (c != '\r') {
                line = length == line.length ? Arrays.copyOf(line, 2 * length) : line;
                line[length++] = (byte) c;
            }
        }
        return new String(line, 0, length, StandardCharsets.UTF_8);
    }

    /**
     * The next reply.
     *
     * @param most that it may be
     * @throws IOException also if it is none, is longer, or does not come in time
     */
    NodeReply reply(ReplyBound most) throws IOException {
        bound = most;
        received = 0;
        elements = 0;
        try {
            return reply(0);
        } finally {
            bound = ReplyBound.STREAM;
        }
    }

    private NodeReply reply(int depth) throws IOException {
        int type = need();
        if (TYPES.indexOf(type) < 0 || depth > DEEPEST) {
            throw new IOException("unsupported reply type");
        }
        return switch (type) {
            case '+' -> isOk() ? OK : NodeReply.Text.of(line());
            case '-' -> new NodeReply.Failure(AnnouncedHost.hiddenIn(line()));
            case ':' -> new NodeReply.Whole(number());
            case '$' -> bulk(length());
            default -> sequence(length(), depth);
        };
    }

    /** Takes what is left of +OK, the answer that comes by the thousand. */
    private boolean isOk() {
        boolean isOk = end - next >= REST_OF_OK.length
                && Arrays.equals(buffer, next, next + REST_OF_OK.length, REST_OF_OK, 0, REST_OF_OK.length);
        next += isOk ? REST_OF_OK.length : 0;
        return isOk;
    }

    /** A whole number up to the end of the line. */
    private long number() throws IOException {
        int c = need();
        boolean isNegative = c == '-';
        long number = 0;
        for (c = isNegative ? need() : c; c != '\r'; c = need()) {
            if (c < '0' || c > '9') {
                throw new IOException(node + " answers what nobody understands");
            }
            number = number * TEN + c - '0';
        }
        endOfLine();
        return isNegative ? -number : number;
    }

    /** Of a text or a list, -1 for the null reply. Who announces too much is not listened to any longer. */
    private int length() throws IOException {
        long length = number();
        if (length > bound.bytes()) {
            throw bound.exceeded();
        }
        return (int) Math.max(-1, length);
    }

    private void endOfLine() throws IOException {
        if (need() != '\n') {
            throw new IOException(node + " answers what nobody understands");
        }
    }

    private NodeReply bulk(int length) throws IOException {
        if (length < 0) {
            return new NodeReply.Nothing();
        }
        byte[] bytes;
        if (end - next >= length) {
            bytes = Arrays.copyOfRange(buffer, next, next + length);
            next += length;
        } else {
            bytes = readNBytes(length);
        }
        if (bytes.length < length || need() != '\r') {
            throw new IOException(node + " ended the connection");
        }
        endOfLine();
        return new NodeReply.Text(bytes);
    }

    private NodeReply sequence(int count, int depth) throws IOException {
        if (count < 0) {
            return new NodeReply.Nothing();
        }
        List<NodeReply> items = new ArrayList<>(Math.min(count, MOST_AT_ONCE));
        for (int i = 0; i < count; i++) {
            if (++elements > bound.elements()) {
                throw bound.exceeded();
            }
            items.add(reply(depth + 1));
        }
        return new NodeReply.Sequence(items);
    }
}
