package org.clusterarium.model.deployment;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Commands as they are on the wire (RESP, arrays of bulk strings), one behind the other. Not for several threads. */
public final class CommandBuffer {
    private static final int FIRST_BYTES = 1 << 10;
    /** A longer text than any head. */
    private static final int HEAD_BYTES = 16;

    /** Heads of short arguments by their length: a move of slots writes hundred thousands. */
    private static final byte[][] SHORT_HEADS =
            IntStream.range(0, 256).mapToObj(length -> head('$', length)).toArray(byte[][]::new);

    private static final byte[][] SHORT_COMMANDS =
            IntStream.range(0, 16).mapToObj(words -> head('*', words)).toArray(byte[][]::new);

    private byte[] bytes;
    private int length;

    public CommandBuffer() {
        this(FIRST_BYTES);
    }

    /** @param expected bytes; it grows where there are more */
    public CommandBuffer(int expected) {
        bytes = new byte[expected];
    }

    /** Adds a command. */
    public void add(NodeCommand command) {
        command.writeTo(this);
    }

    /** Adds a command of these words, the name first. */
    void add(List<byte[]> words) {
        begin(words.size());
        for (byte[] word : words) {
            word(word);
        }
    }

    /** Begins a command; as many words must follow. */
    public void begin(int words) {
        put(words < SHORT_COMMANDS.length ? SHORT_COMMANDS[words] : head('*', words));
    }

    public void word(byte[] word) {
        beginWord(word.length);
        part(word, 0, word.length);
        endWord();
    }

    /** Begins a word whose bytes follow in parts. */
    public void beginWord(long length) {
        put(length < SHORT_HEADS.length ? SHORT_HEADS[(int) length] : head('$', length));
    }

    /** Adds bytes as they are. */
    public void part(byte[] from, int offset, int count) {
        room(count);
        System.arraycopy(from, offset, bytes, length, count);
        length += count;
    }

    /** Ends a word that came in parts. */
    public void endWord() {
        room(2);
        bytes[length++] = '\r';
        bytes[length++] = '\n';
    }

    /** Adds a part of what another buffer has. */
    public void add(CommandBuffer from, int start, int end) {
        part(from.bytes, start, end - start);
    }

    /** Forgets what was added. */
    public void clear() {
        length = 0;
    }

    /** Bytes that {@link #sendTo} would write. */
    public int length() {
        return length;
    }

    private void put(byte[] head) {
        room(HEAD_BYTES);
        System.arraycopy(head, 0, bytes, length, head.length);
        length += head.length;
    }

    private void room(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
        }
    }

    private static byte[] head(char type, long number) {
        return (type + Long.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** All that was added. */
    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    /** Writes in one piece what was added, and is empty again. */
    public void sendTo(OutputStream sink) throws IOException {
        sink.write(bytes, 0, length);
        length = 0;
    }
}
