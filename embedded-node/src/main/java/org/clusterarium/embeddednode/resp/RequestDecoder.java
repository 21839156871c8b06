package org.clusterarium.embeddednode.resp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a client's byte stream into inline and multibulk commands, with redis-server's limits and error texts
 * (readQueryFromClient, processInlineBuffer and processMultibulkBuffer of networking.c, 7.0).
 * Bytes may arrive in chunks of any size. Memory is allocated only for bytes that have arrived, never for an announced length.
 *
 * <p>Call {@link #feed}, then {@link #drain} until it returns no command, then check {@link #error}.
 * Pass each batch to the core <em>before</em> the next call: a command such as AUTH changes what the client may send next.
 */
public final class RequestDecoder {
    /** {@code client-query-buffer-limit} by default, in bytes. */
    public static final long DEFAULT_QUERY_BUFFER_LIMIT = 1L << 30;

    /** {@code proto-max-bulk-len} by default, in bytes. */
    public static final long DEFAULT_BULK_LIMIT = 512L << 20;

    private static final int LINE_LIMIT = 64 * 1024;
    private static final int UNAUTHENTICATED_ARGUMENTS = 10;
    private static final int UNAUTHENTICATED_BULK = 16 * 1024;
    /** The maximum number of argument slots allocated before the arguments arrive. */
    private static final int FIRST_ARGUMENTS = 64;

    private static final int BIG_ARGUMENT = 32 * 1024;
    private static final int KEPT_BUFFER = 64 * 1024;
    private static final int NONE = -1;
    private static final long UNREADABLE = Long.MIN_VALUE;
    /** A number with at most this many digits always fits into an int. */
    private static final int SHORT_NUMBER = 9;

    private static final byte[] NOTHING = {};
    private static final byte[][] NO_ARGUMENTS = {};

    private final long queryBufferLimit;
    private final long bulkLimit;
    private boolean authenticated;

    private byte[] buffer = NOTHING;
    /** The unread bytes of the buffer are those from {@code start} up to {@code end}. */
    private int start;

    private int end;

    private byte[][] arguments = NO_ARGUMENTS;
    private int argumentCount;
    /** Arguments of the command being read that have not come yet; 0 between commands. */
    private int argumentsLeft;

    /** Reused for the next command if it has the same name, which saves a copy. */
    private byte[] lastCommandName = NOTHING;

    /** The announced length of the argument being read; {@link #NONE} until its header has been read. */
    private int bulkLength = NONE;
    /** The received part of a big argument, or null. */
    private byte @Nullable [] big;

    private int bigLength;
    private long argumentBytes;
    private @Nullable String error;

    public RequestDecoder() {
        this(DEFAULT_QUERY_BUFFER_LIMIT, DEFAULT_BULK_LIMIT);
    }

    /** Limits in bytes: {@code client-query-buffer-limit} and {@code proto-max-bulk-len}. */
    public RequestDecoder(long queryBufferLimit, long bulkLimit) {
        this.queryBufferLimit = queryBufferLimit;
        this.bulkLimit = Math.min(bulkLimit, Integer.MAX_VALUE - 64);
    }

    /** Sets whether the client is authenticated or needs no authentication. Until then it may send only small commands, which are returned one at a time. */
    public void authenticated(boolean value) {
        authenticated = value;
    }

    /**
     * The fatal stream error, or null; check it after {@link #drain} has returned all earlier commands.
     * It is {@code ERR Protocol error: …} for {@link org.clusterarium.embeddednode.core.Input.ClientProtocolError}.
     * It is empty if the query buffer limit was exceeded, where redis-server closes without a reply.
     */
    public @Nullable String error() {
        return error;
    }

    /** Takes bytes; they are copied. */
    public void feed(byte[] data, int offset, int length) {
        if (error != null) {
            return;
        }
        if ((long) (end - start) + length + argumentBytes + bigLength > queryBufferLimit) {
            error = "";
            return;
        }
        makeRoom(length);
        System.arraycopy(data, offset, buffer, end, length);
        end += length;
    }

    private void makeRoom(int length) {
        if (buffer.length - end >= length) {
            return;
        }
        int kept = end - start;
        byte[] room = buffer;
        if ((long) kept + length > buffer.length) {
            room = new byte[Math.max(kept + length, Math.min(buffer.length * 2, KEPT_BUFFER))];
        }
        System.arraycopy(buffer, start, room, 0, kept);
        buffer = room;
        start = 0;
        end = kept;
    }

    /** Returns the complete commands, each non-empty with its name first; at most one while not authenticated. Call it until the list is empty. */
    public List<byte[][]> drain() {
        byte[][] command = next();
        if (command == null) {
            resetBufferIfEmpty();
            return List.of();
        }
        List<byte[][]> commands = new ArrayList<>();
        while (command != null) {
            commands.add(command);
            command = authenticated ? next() : null;
        }
        return commands;
    }

    private void resetBufferIfEmpty() {
        if (start == end) {
            start = 0;
            end = 0;
            if (buffer.length > KEPT_BUFFER) {
                buffer = NOTHING;
            }
        }
    }

    private byte @Nullable [][] next() {
        while (error == null) {
            if (argumentsLeft > 0) {
                return readArguments() ? takeCommand() : null;
            }
            if (start == end) {
                return null;
            }
            if (buffer[start] != '*') {
                int newline = indexOf((byte) '\n', start);
                if (newline < 0) {
                    failIfLong("too big inline request");
                    return null;
                }
                byte[][] command = inline(newline);
                if (command != null && command.length > 0) {
                    return command;
                }
            } else if (!readCount()) {
                return null;
            }
        }
        return null;
    }

    private byte @Nullable [][] inline(int newline) {
        int lineEnd = newline > start && buffer[newline - 1] == '\r' ? newline - 1 : newline;
        List<byte[]> words = InlineSplitter.split(buffer, start, lineEnd);
        start = newline + 1;
        if (words == null) {
            fail("unbalanced quotes in request");
            return null;
        }
        return words.toArray(new byte[0][]);
    }

    /** Reads {@code *n}; false when more bytes are needed or it is wrong. */
    private boolean readCount() {
        long count = header("multibulk length", "too big mbulk count string");
        if (count == UNREADABLE) {
            return false;
        }
        if (count > Integer.MAX_VALUE) {
            return fail("invalid multibulk length");
        }
        if (count > UNAUTHENTICATED_ARGUMENTS && !authenticated) {
            return fail("unauthenticated multibulk length");
        }
        argumentsLeft = (int) Math.max(0, count);
        arguments = new byte[Math.min(argumentsLeft, FIRST_ARGUMENTS)][];
        return true;
    }

    /** Consumes a header line and returns its number; {@link #UNREADABLE} if the line is incomplete or invalid. */
    private long header(String what, String tooLong) {
        int number = shortHeader();
        if (number > 0) {
            return number;
        }
        int lineEnd = indexOf((byte) '\r', start);
        if (lineEnd < 0) {
            failIfLong(tooLong);
            return UNREADABLE;
        }
        if (lineEnd + 1 >= end) {
            return UNREADABLE;
        }
        if (!Decimal.isLong(buffer, start + 1, lineEnd)) {
            fail("invalid " + what);
            return UNREADABLE;
        }
        long parsed = Decimal.toLong(buffer, start + 1, lineEnd);
        start = lineEnd + 2;
        return parsed;
    }

    /** Fast path for the usual header line: complete, at most {@link #SHORT_NUMBER} digits, no leading zero. Returns 0 for any other line. */
    private int shortHeader() {
        int at = start + 1;
        int last = Math.min(end - 2, start + SHORT_NUMBER + 1);
        int number = 0;
        while (at <= last && buffer[at] >= '0' && buffer[at] <= '9' && (number > 0 || buffer[at] != '0')) {
            number = number * 10 + buffer[at++] - '0';
        }
        if (at > last || buffer[at] != '\r') {
            return 0;
        }
        if (number > 0) {
            start = at + 2;
        }
        return number;
    }

    /** Reads arguments until the command is complete (true), or more bytes are needed or they are wrong (false). */
    private boolean readArguments() {
        while (argumentsLeft > 0) {
            if (bulkLength == NONE && !readBulkLength()) {
                return false;
            }
            byte[] argument = readBulk();
            if (argument == null) {
                return false;
            }
            bulkLength = NONE;
            argumentBytes += argument.length;
            if (argumentCount == arguments.length) {
                arguments = Arrays.copyOf(arguments, argumentCount + Math.min(argumentCount, argumentsLeft));
            }
            arguments[argumentCount++] = argument;
            argumentsLeft--;
        }
        return true;
    }

    private boolean readBulkLength() {
        if (start == end) {
            return false;
        }
        if (buffer[start] != '$' && hasCompleteLine()) {
            return fail("expected '$', got '" + (char) (buffer[start] & 0xff) + "'");
        }
        long length = header("bulk length", "too big bulk count string");
        if (length == UNREADABLE) {
            return false;
        }
        if (length < 0 || length > bulkLimit) {
            return fail("invalid bulk length");
        }
        if (length > UNAUTHENTICATED_BULK && !authenticated) {
            return fail("unauthenticated bulk length");
        }
        bulkLength = (int) length;
        return true;
    }

    /** The argument of {@link #bulkLength} bytes with its line end (which is not looked at), or null when more bytes are needed. */
    private byte @Nullable [] readBulk() {
        if (bulkLength >= BIG_ARGUMENT) {
            return readBig();
        }
        if (end - start < bulkLength + 2) {
            return null;
        }
        int from = start;
        start += bulkLength + 2;
        if (argumentCount > 0) {
            return Arrays.copyOfRange(buffer, from, from + bulkLength);
        }
        if (!Arrays.equals(lastCommandName, 0, lastCommandName.length, buffer, from, from + bulkLength)) {
            lastCommandName = Arrays.copyOfRange(buffer, from, from + bulkLength);
        }
        return lastCommandName;
    }

    private byte @Nullable [] readBig() {
        byte[] read = big == null ? NOTHING : big;
        int more = Math.min(bulkLength - bigLength, end - start);
        if (read.length < bigLength + more) {
            long doubled = Math.max(2L * read.length, bigLength + more);
            read = Arrays.copyOf(read, (int) Math.min(bulkLength, doubled));
        }
        System.arraycopy(buffer, start, read, bigLength, more);
        start += more;
        bigLength += more;
        big = read;
        if (bigLength < bulkLength || end - start < 2) {
            return null;
        }
        start += 2;
        big = null;
        bigLength = 0;
        return read;
    }

    private byte[][] takeCommand() {
        byte[][] command = arguments;
        arguments = NO_ARGUMENTS;
        argumentCount = 0;
        argumentBytes = 0;
        return command;
    }

    private boolean hasCompleteLine() {
        int lineEnd = indexOf((byte) '\r', start);
        return lineEnd >= 0 && lineEnd + 1 < end;
    }

    private int indexOf(byte wanted, int from) {
        for (int at = from; at < end; at++) {
            if (buffer[at] == wanted) {
                return at;
            }
        }
        return -1;
    }

    private void failIfLong(String text) {
        if (end - start > LINE_LIMIT) {
            fail(text);
        }
    }

    private boolean fail(String text) {
        error = "ERR Protocol error: " + text;
        start = end;
        big = null;
        arguments = NO_ARGUMENTS;
        argumentCount = 0;
        return false;
    }
}
