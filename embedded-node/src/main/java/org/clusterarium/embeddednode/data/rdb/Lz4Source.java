package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The RDB image inside a file that Valkey 9.2 has written with {@code rdbcompression lz4}: an envelope, and then one LZ4 frame. It can be read only forwards. Valkey
 * lets a block refer to the block before it, which lz4-java cannot read.
 */
final class Lz4Source implements RdbSource {
    static final int ENVELOPE_BYTES = 7;

    /** Magic, version, codec, a reserved byte, and the kind of content. */
    private static final byte[] ENVELOPE = {'V', 'C', 'S', 1, 1, 0, 1};

    private static final int MAGIC_BYTES = 3;
    private static final int CODEC = 4;
    private static final int ZSTD = 2;

    private static final int FRAME_MAGIC = 0x184d2204;
    private static final int VERSION_1 = 0x40;
    /** The bits of the version, a reserved bit, and the flag of a dictionary. */
    private static final int FIXED_FLAGS = 0xc3;

    private static final int BLOCK_CHECKSUMS = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;
    /** How far back a match can begin. */
    private static final int WINDOW = 64 << 10;

    private static final int SHORTEST_MATCH = 4;
    private static final int LENGTH_GOES_ON = 15;

    private final RdbSource file;
    private final XxHash32 content = new XxHash32();
    private long fileOffset = ENVELOPE_BYTES;
    private int flags;
    private byte[] block = new byte[0];
    /** The index in {@link #block} of the next byte to decode. */
    private int next;
    /** The current block, after the window of bytes before it. */
    private byte[] plain = new byte[0];

    private int end;
    /** The offset in the image of the first byte of {@link #plain}. */
    private long base;

    private boolean isOver;
    /** What was found wrong. Nothing can be read after it. */
    private @Nullable RdbFormatException damage;

    Lz4Source(RdbSource file) {
        this.file = file;
    }

    /**
     * Whether a file that begins with these bytes is compressed with LZ4.
     *
     * @throws RdbFormatException if it has an envelope with something else in it
     */
    static boolean isEnvelope(byte[] head) {
        if (head.length < ENVELOPE_BYTES || !Arrays.equals(head, 0, MAGIC_BYTES, ENVELOPE, 0, MAGIC_BYTES)) {
            return false;
        } else if (head[CODEC] == ZSTD) {
            throw new RdbFormatException(Kind.ZSTD, "The file is compressed with zstd");
        } else if (!Arrays.equals(head, ENVELOPE)) {
            throw new RdbFormatException(
                    Kind.NEWER,
                    "Envelope version " + head[MAGIC_BYTES] + " with codec " + head[CODEC] + " is not supported");
        }
        return true;
    }

    /** How far the compressed file has been read, in bytes. */
    long fileOffset() {
        return fileOffset;
    }

    /** Reads the rest of the frame, which verifies its checksums. */
    void finish() throws IOException {
        while (!isOver) {
            readBlock();
        }
    }

    /** Whether the whole frame has a checksum, and that is right. Reads its rest. */
    boolean isIntact() throws IOException {
        try {
            finish();
            return (flags & CONTENT_CHECKSUM) != 0;
        } catch (RdbFormatException unread) {
            return false;
        }
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public int read(long offset, byte[] into, int from, int maxLength) throws IOException {
        if (offset < base) {
            throw new IllegalStateException("A compressed file cannot be read backwards");
        }
        while (offset >= base + end && !isOver) {
            readBlock();
        }
        if (offset >= base + end) {
            return -1;
        }
        int length = (int) Math.min(maxLength, base + end - offset);
        System.arraycopy(plain, (int) (offset - base), into, from, length);
        return length;
    }

    private void readHeader() throws IOException {
        byte[] descriptor = new byte[2 + Long.BYTES + 1];
        boolean isFrame = readInt() == FRAME_MAGIC;
        readFully(descriptor, 0, 2);
        flags = descriptor[0] & 0xff;
        int length = 2 + ((flags & CONTENT_SIZE) == 0 ? 0 : Long.BYTES);
        readFully(descriptor, 2, length - 1);
        if (!isFrame
                || (flags & FIXED_FLAGS) != VERSION_1
                || descriptor[length] != (byte) (XxHash32.of(descriptor, 0, length) >>> 8)) {
            throw damaged("Invalid header of the LZ4 frame");
        }
        block = new byte[1 << 8 + 2 * (descriptor[1] >>> 4 & 7)];
        plain = new byte[WINDOW + block.length];
    }

    private void readBlock() throws IOException {
        if (damage != null) {
            throw damage;
        } else if (block.length == 0) {
            readHeader();
        }
        int header = readInt();
        if (header == 0) {
            if ((flags & CONTENT_CHECKSUM) != 0 && readInt() != content.value()) {
                throw damaged("Wrong checksum of the LZ4 frame");
            }
            isOver = true;
            return;
        }
        // the highest bit marks a block that is not compressed
        int length = header & Integer.MAX_VALUE;
        if (length > block.length) {
            throw damaged("Invalid LZ4 block");
        }
        readFully(block, 0, length);
        if ((flags & BLOCK_CHECKSUMS) != 0 && readInt() != XxHash32.of(block, 0, length)) {
            throw damaged("Wrong checksum of an LZ4 block");
        }
        int start = Math.min(end, WINDOW);
        System.arraycopy(plain, end - start, plain, 0, start);
        base += end - start;
        end = start;
        if (header < 0) {
            System.arraycopy(block, 0, plain, start, length);
        }
        end = header < 0 ? start + length : decode(length);
        content.add(plain, start, end - start);
    }

    /** Appends the block's sequences, each of literal bytes and a match, to {@link #plain}. Returns where they end. */
    private int decode(int length) {
        int to = end;
        next = 0;
        try {
            while (true) {
                int token = block[next++] & 0xff;
                int literals = length(token >>> 4);
                System.arraycopy(block, next, plain, to, literals);
                next += literals;
                to += literals;
                if (next == length) {
                    return to;
                }
                int distance = block[next++] & 0xff | (block[next++] & 0xff) << 8;
                if (next > length || distance == 0) {
                    throw damaged("Invalid LZ4 block");
                }
                int source = to - distance;
                // a match that overlaps its own output repeats it
                for (int left = SHORTEST_MATCH + length(token & LENGTH_GOES_ON); left > 0; ) {
                    int count = Math.min(left, to - source);
                    System.arraycopy(plain, source, plain, to, count);
                    to += count;
                    left -= count;
                }
            }
        } catch (IndexOutOfBoundsException beyondBlock) {
            throw damaged("Invalid LZ4 block");
        }
    }

    private int length(int inToken) {
        int length = inToken;
        for (int more = inToken == LENGTH_GOES_ON ? 0xff : 0; more == 0xff; length += more) {
            more = block[next++] & 0xff;
        }
        return length;
    }

    private int readInt() throws IOException {
        byte[] number = new byte[Integer.BYTES];
        readFully(number, 0, number.length);
        return ByteBuffer.wrap(number).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    private void readFully(byte[] into, int from, int length) throws IOException {
        int read = file.readFully(fileOffset, into, from, length);
        fileOffset += read;
        if (read < length) {
            throw damaged("Unexpected end of RDB file");
        }
    }

    private RdbFormatException damaged(String what) {
        damage = new RdbFormatException(what, fileOffset);
        return damage;
    }
}
