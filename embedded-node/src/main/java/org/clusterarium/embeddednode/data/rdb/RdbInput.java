package org.clusterarium.embeddednode.data.rdb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.clusterarium.embeddednode.resp.Decimal;

/** Reads the primitives of the RDB format from an array; every read checks that the bytes are there. */
class RdbInput {
    /** Numbers with fewer digits are stored as integers of up to 32 bits, not as text. */
    private static final int SHORTEST_LONG_NUMBER = 10;

    /** The maximum length of a string in bytes: the default of {@code proto-max-bulk-len}. */
    private static final int LONGEST_STRING = 512 << 20;

    private static final int LONGEST_NUMBER = 20;
    private static final int HEAD_BYTES = 20;

    byte[] bytes;
    int end;
    int position;
    /** The first bytes of the value that {@link #skipPacked} has skipped last. */
    final byte[] head = new byte[HEAD_BYTES];

    RdbInput(byte[] bytes, int offset) {
        this(bytes, offset, bytes.length);
    }

    /** Reads {@code bytes[offset..end)}. */
    RdbInput(byte[] bytes, int offset, int end) {
        this.bytes = bytes;
        this.position = offset;
        this.end = end;
    }

    int remaining() {
        return end - position;
    }

    int position() {
        return position;
    }

    /** The position in the whole image. */
    long offset() {
        return position;
    }

    int readByte() {
        need(1);
        return bytes[position++] & 0xff;
    }

    long readLittleEndian(int count) {
        need(count);
        long value = littleEndian(bytes, position, count);
        position += count;
        return value;
    }

    /** A length that is not a special string encoding. */
    long readLength() {
        int first = readByte();
        return switch (first >>> 6) {
            case 0 -> first;
            case 1 -> (first & 0x3fL) << 8 | readByte();
            case 2 -> readLongLength(first);
            default -> throw new RdbFormatException("Unexpected string encoding where a length is due", offset() - 1);
        };
    }

    /** Reads an item count. Each item takes at least one byte, so a count above the remaining bytes means damage. */
    long readItemCount() {
        long items = readLength();
        if (items > remaining()) {
            throw damaged("More items announced than bytes are left");
        }
        return items;
    }

    void skipLengths(long count) {
        for (long left = count; left > 0; left--) {
            readLength();
        }
    }

    long readBigEndian(int count) {
        need(count);
        long value = 0;
        for (int i = 0; i < count; i++) {
            value = value << 8 | bytes[position + i] & 0xff;
        }
        position += count;
        return value;
    }

    /** Reads a length-encoded unsigned 64-bit number; large values come back negative. */
    long readUnsigned() {
        need(1);
        if ((bytes[position] & 0xff) == RdbFormat.LENGTH_64_BITS) {
            position++;
            return readBigEndian(8);
        }
        return readLength();
    }

    RdbFormatException damaged(String what) {
        return new RdbFormatException(what, offset());
    }

    byte[] readString() {
        need(1);
        int first = bytes[position] & 0xff;
        if (!isEncodedString(first)) {
            return readRaw(readLength());
        }
        position++;
        return switch (first) {
            case RdbFormat.INT8 -> Decimal.text((byte) readLittleEndian(1));
            case RdbFormat.INT16 -> Decimal.text((short) readLittleEndian(2));
            case RdbFormat.INT32 -> Decimal.text((int) readLittleEndian(4));
            case RdbFormat.LZF -> readCompressed();
            default -> throw unknownEncoding(first);
        };
    }

    String readText() {
        return new String(readString(), StandardCharsets.UTF_8);
    }

    /** Bytes as they are. */
    byte[] readRaw(long length) {
        need(length);
        byte[] value = new byte[(int) length];
        System.arraycopy(bytes, position, value, 0, value.length);
        position += value.length;
        return value;
    }

    private byte[] readCompressed() {
        long compressed = readLength();
        long plain = readLength();
        need(compressed);
        if (plain > Integer.MAX_VALUE - 8) {
            throw new RdbFormatException("Compressed string too long", offset());
        }
        byte[] value = Lzf.decompress(bytes, position, (int) compressed, (int) plain);
        position += (int) compressed;
        return value;
    }

    private long readLongLength(int first) {
        int count;
        if (first == RdbFormat.LENGTH_32_BITS) {
            count = 4;
        } else if (first == RdbFormat.LENGTH_64_BITS) {
            count = 8;
        } else {
            throw new RdbFormatException("Unknown length encoding", offset() - 1);
        }
        long value = readBigEndian(count);
        if (value < 0) {
            throw new RdbFormatException("Length too large", offset() - 1 - count);
        }
        return value;
    }

    /** Passes over bytes without reading them. */
    void skip(long count) {
        need(count);
        position += (int) count;
    }

    /** Skips a string and returns its decoded length. */
    long skipString() {
        need(1);
        int first = bytes[position] & 0xff;
        if (!isEncodedString(first)) {
            long length = readLength();
            skip(length);
            return length;
        }
        position++;
        return switch (first) {
            case RdbFormat.INT8 -> Decimal.digits((byte) readLittleEndian(1));
            case RdbFormat.INT16 -> Decimal.digits((short) readLittleEndian(2));
            case RdbFormat.INT32 -> Decimal.digits((int) readLittleEndian(4));
            case RdbFormat.LZF -> {
                long compressed = readLength();
                long plain = readDecompressedLength(compressed);
                skip(compressed);
                yield plain;
            }
            default -> throw unknownEncoding(first);
        };
    }

    /** Skips a short string that cannot be a number and returns its length; negative if something else comes next. */
    int skipShort() {
        need(2);
        int length = bytes[position];
        if (length < 0
                || length >= RdbFormat.LENGTH_14_BITS
                || length > end - position - 1
                || bytes[position + 1] <= '9') {
            return -1;
        }
        position += 1 + length;
        return length;
    }

    /** Reads the decompressed length of an LZF string, and rejects a length that LZF could not produce. */
    private long readDecompressedLength(long compressed) {
        long plain = readLength();
        if (plain / Lzf.LONGEST_COPY > compressed) {
            throw new RdbFormatException("Invalid LZF compressed string", offset());
        }
        return plain;
    }

    /** Whether a server would store the next string as an integer. In a file, only numbers beyond 32 bits are text. */
    boolean isNumberNext() {
        need(1);
        int length = bytes[position] & 0xff;
        if (length < SHORTEST_LONG_NUMBER || length > LONGEST_NUMBER) {
            return length == RdbFormat.INT8 || length == RdbFormat.INT16 || length == RdbFormat.INT32;
        }
        need(1 + length);
        int from = position + (bytes[position + 1] == '-' ? 2 : 1);
        boolean isNumber = bytes[from] != '0';
        for (int i = from; isNumber && i <= position + length; i++) {
            isNumber = bytes[i] >= '0' && bytes[i] <= '9';
        }
        return isNumber;
    }

    /**
     * Skips a packed value such as a listpack, and stores its first bytes in {@link #head}.
     *
     * @param wanted how many of them are needed; zeros stand for those that the value lacks
     * @return the decompressed length
     */
    long skipPacked(int wanted) {
        need(1);
        boolean isCompressed = (bytes[position] & 0xff) == RdbFormat.LZF;
        position += isCompressed ? 1 : 0;
        long length = readLength();
        long plain = isCompressed ? readDecompressedLength(length) : length;
        int count = (int) Math.min(plain, wanted);
        int stored = (int) Math.min(length, 2 * wanted + 1);
        need(stored);
        if (isCompressed) {
            Lzf.head(bytes, position, stored, head, count);
        } else {
            System.arraycopy(bytes, position, head, 0, count);
        }
        Arrays.fill(head, count, wanted, (byte) 0);
        skip(length);
        return plain;
    }

    /** A little-endian number in {@link #head}. */
    long inHead(int at, int width) {
        return littleEndian(head, at, width);
    }

    private static long littleEndian(byte[] from, int at, int width) {
        long value = 0;
        for (int i = width - 1; i >= 0; i--) {
            value = value << 8 | from[at + i] & 0xff;
        }
        return value;
    }

    /**
     * Reads the length of an unencoded string and makes all its bytes available in the buffer, from the position on.
     *
     * @return the length; negative if the string is encoded, in which case nothing was read
     */
    int plainLength() {
        need(1);
        if (isEncodedString(bytes[position] & 0xff)) {
            return -1;
        }
        long length = readLength();
        if (length > LONGEST_STRING) {
            throw new RdbFormatException("String too long", offset());
        }
        need(length);
        return (int) length;
    }

    /** Whether the first byte of a string announces an integer or LZF instead of a length: its two highest bits are set. */
    private static boolean isEncodedString(int first) {
        return first >>> 6 == 3;
    }

    private RdbFormatException unknownEncoding(int first) {
        return new RdbFormatException("Unknown RDB string encoding type " + (first & 0x3f), offset() - 1);
    }

    private void need(long count) {
        if (count > end - position) {
            fetch(count);
        }
    }

    /** Makes at least so many bytes available from the position on. */
    void fetch(long count) {
        throw new RdbFormatException("Unexpected end of RDB file", offset());
    }
}
