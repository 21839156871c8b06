package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Reads RDB primitives from a file of any size through a sliding buffer, and can compute the checksum of the bytes read. */
final class FileInput extends RdbInput {
    private static final int DEFAULT_BYTES = 1 << 20;
    /** The most bytes that {@link #keep} retains. Longer values are read from the file again when needed. */
    private static final int MAX_KEPT = 8 << 20;

    private static final int NOTHING = -1;

    private final RdbSource file;
    private final boolean computesChecksum;
    /** The file offset of the buffer's first byte. */
    private long base;
    /** The buffer index of the first byte to retain, or {@link #NOTHING}. */
    private int kept = NOTHING;
    /** The buffer index up to which bytes are included in the checksum. */
    private int summed;

    private long checksum;

    /**
     * Creates the input.
     *
     * @param head the first bytes of the file, if they have been read already
     * @param computesChecksum whether to compute the {@link #checksum}
     */
    FileInput(RdbSource file, byte[] head, boolean computesChecksum) {
        super(Arrays.copyOf(head, DEFAULT_BYTES), 0, head.length);
        this.file = file;
        this.computesChecksum = computesChecksum;
    }

    @Override
    long offset() {
        return base + position;
    }

    /** Retains the bytes read from now on in the buffer, up to {@link #MAX_KEPT}. */
    void keep() {
        kept = position;
    }

    /** Whether all bytes read since {@link #keep} are still in the buffer. */
    boolean isKept() {
        return kept != NOTHING;
    }

    /** The checksum of all bytes before the position. */
    long checksum() {
        checksum = Crc64.of(checksum, bytes, summed, position - summed);
        summed = position;
        return checksum;
    }

    /** The next byte, which stays unread; negative at the end of the file. */
    int peek() {
        try {
            int next = readByte();
            position--;
            return next;
        } catch (RdbFormatException end) {
            return -1;
        }
    }

    /**
     * Scans ahead without parsing, and returns whether it finds a checksum of all preceding bytes. The CRC of data plus their checksum is 0.
     *
     * @param mayLackChecksum whether to also accept a file that ends in eight zero bytes, as with {@code rdbchecksum no}
     */
    boolean reachesChecksum(boolean mayLackChecksum) {
        long sum = checksum();
        long lastEight = -1;
        for (; sum != 0 && peek() >= 0; position++) {
            sum = Crc64.of(sum, bytes, position, 1);
            lastEight = lastEight << Byte.SIZE | bytes[position] & 0xff;
        }
        return sum == 0 || mayLackChecksum && lastEight == 0;
    }

    @Override
    void skip(long count) {
        long left = count;
        while (left > end - position) {
            left -= end - position;
            position = end;
            fetch(1);
        }
        position += (int) left;
    }

    @Override
    void fetch(long count) {
        if (computesChecksum) {
            checksum();
        }
        if (kept != NOTHING && position - kept > MAX_KEPT) {
            kept = NOTHING;
        }
        int from = kept == NOTHING ? position : kept;
        try {
            if (count > file.size() - offset()) {
                throw new RdbFormatException("Unexpected end of RDB file", offset());
            }
            long wanted = position - from + count;
            if (wanted > Integer.MAX_VALUE - 8) {
                throw new RdbFormatException("A string is longer than 2 GB", offset());
            }
            byte[] before = bytes;
            if (wanted > bytes.length) {
                bytes = new byte[(int) Math.min(Integer.MAX_VALUE - 8, Math.max(wanted, 2L * bytes.length))];
            } else if (kept == NOTHING && wanted <= DEFAULT_BYTES && bytes.length > 2 * MAX_KEPT) {
                bytes = new byte[DEFAULT_BYTES];
            }
            int held = end - from;
            System.arraycopy(before, from, bytes, 0, held);
            base += from;
            position -= from;
            summed = position;
            kept = kept == NOTHING ? NOTHING : 0;
            end = held;
            fill((int) wanted);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fill(int wanted) throws IOException {
        while (end < wanted) {
            int read = file.read(base + end, bytes, end, bytes.length - end);
            if (read < 0) {
                throw new RdbFormatException("Unexpected end of RDB file", base + end);
            }
            end += read;
        }
    }

    /** The buffer index of a file offset that is in the buffer. */
    int indexOf(long offset) {
        return (int) (offset - base);
    }
}
