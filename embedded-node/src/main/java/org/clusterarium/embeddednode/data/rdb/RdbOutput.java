package org.clusterarium.embeddednode.data.rdb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.clusterarium.embeddednode.resp.Decimal;
import org.jspecify.annotations.Nullable;

/** A growing buffer that writes the primitives of the RDB format ({@code rdbSaveLen}, {@code rdbSaveRawString}). */
final class RdbOutput {
    /** Strings up to this length are not worth compressing ({@code rdbSaveRawString}). */
    private static final int LONGEST_UNCOMPRESSED = 20;
    /** The bytes that compression must save to make up for its header ({@code rdbSaveLzfStringObject}). */
    private static final int MIN_GAIN = 4;

    private final @Nullable LzfCompressor compressor;
    private byte[] buffer = new byte[1024];
    private int length;

    /** Creates an output that does not compress strings. */
    RdbOutput() {
        this(false);
    }

    /**
     * Creates an empty buffer.
     *
     * @param compress whether strings of more than 20 bytes are compressed where it helps ({@code rdbcompression})
     */
    RdbOutput(boolean compress) {
        compressor = compress ? new LzfCompressor() : null;
    }

    /** A new empty buffer with the same compression setting. */
    RdbOutput emptyCopy() {
        return new RdbOutput(compressor != null);
    }

    int length() {
        return length;
    }

    byte[] toArray() {
        return Arrays.copyOf(buffer, length);
    }

    long checksum() {
        return checksum(0);
    }

    /** Continues a checksum over the bytes in this buffer. */
    long checksum(long before) {
        return Crc64.of(before, buffer, 0, length);
    }

    /** Returns the content and empties the buffer. */
    byte[] drain() {
        byte[] all = toArray();
        length = 0;
        return all;
    }

    void writeByte(int value) {
        ensure(1);
        buffer[length++] = (byte) value;
    }

    void writeLittleEndian(long value, int bytes) {
        for (int i = 0; i < bytes; i++) {
            writeByte((int) (value >>> (8 * i)));
        }
    }

    /** Writes a length, or any unsigned 64-bit number, in the length encoding. */
    void writeLength(long value) {
        if (value >= 0 && value < 1 << 6) {
            writeByte((int) value);
        } else if (value >= 0 && value < 1 << 14) {
            writeByte(RdbFormat.LENGTH_14_BITS | (int) (value >>> 8));
            writeByte((int) value);
        } else if (value >= 0 && value <= 0xffff_ffffL) {
            writeByte(RdbFormat.LENGTH_32_BITS);
            writeBigEndian(value, 4);
        } else {
            writeByte(RdbFormat.LENGTH_64_BITS);
            writeBigEndian(value, 8);
        }
    }

    void writeString(String text) {
        writeString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a string, as an integer where its text is that of a 32-bit one. */
    void writeString(byte[] value) {
        if (value.length > 11 || !writeAsInteger(value)) {
            writeBlob(value);
        }
    }

    /** A string that is never written as an integer. */
    void writeBlob(byte[] value) {
        if (compressor != null && value.length > LONGEST_UNCOMPRESSED) {
            byte[] compressed = compressor.compress(value, value.length - MIN_GAIN);
            if (compressed != null) {
                writeByte(RdbFormat.LZF);
                writeLength(compressed.length);
                writeLength(value.length);
                writeRaw(compressed, 0, compressed.length);
                return;
            }
        }
        writeLength(value.length);
        writeRaw(value, 0, value.length);
    }

    /** Replaces bytes already written. */
    void overwrite(int at, byte[] bytes) {
        System.arraycopy(bytes, 0, buffer, at, bytes.length);
    }

    void writeRaw(byte[] bytes, int offset, int count) {
        ensure(count);
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    void append(RdbOutput other) {
        writeRaw(other.buffer, 0, other.length);
    }

    private boolean writeAsInteger(byte[] value) {
        if (!Decimal.isLong(value)) {
            return false;
        }
        long number = Decimal.toLong(value);
        if (number != (int) number) {
            return false;
        }
        if (number == (byte) number) {
            writeByte(RdbFormat.INT8);
            writeLittleEndian(number, 1);
        } else if (number == (short) number) {
            writeByte(RdbFormat.INT16);
            writeLittleEndian(number, 2);
        } else {
            writeByte(RdbFormat.INT32);
            writeLittleEndian(number, 4);
        }
        return true;
    }

    void writeBigEndian(long value, int bytes) {
        for (int i = bytes - 1; i >= 0; i--) {
            writeByte((int) (value >>> (8 * i)));
        }
    }

    private void ensure(int more) {
        if (buffer.length - length < more) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, length + more));
        }
    }
}
