package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads the primitives from a file of any size, of which it holds a part, and counts the checksum of what was read. */
final class FileInput extends RdbInput {
    private static final int DEFAULT_BYTES = 1 << 20;
    /** Longer values are read again when they are wanted. */
    private static final int MAX_KEPT = 8 << 20;

    private static final int NOTHING = -1;

    private final RdbSource file;
    private final boolean sums;
    /** Where the file stands that begins at the first byte held. */
    private long base;
    /** First byte that must stay, or {@link #NOTHING}. */
    private int kept = NOTHING;
    /** Bytes before it are in the checksum. */
    private int summed;

    private long checksum;

    /** @param sums whether there will be a {@link #checksum} */
    FileInput(RdbSource file, boolean sums) {
        super(new byte[DEFAULT_BYTES], 0, 0);
        this.file = file;
        this.sums = sums;
    }

    @Override
    long offset() {
        return base + position;
    }

    /** What is read from now on stays, unless it becomes too long. */
    void keep() {
        kept = position;
    }

    /** Whether all is there that was read since {@link #keep}. */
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
     * Reads on without understanding the bytes, until it has passed a checksum of all that came before. The CRC of data and their checksum is 0.
     *
     * @param mayLackChecksum whether the end of a file from a server with {@code rdbchecksum no} also counts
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

    /** Reads bytes that may be gone already. */
    void read(long offset, byte[] into, int length) throws IOException {
        int done = 0;
        while (done < length) {
            int read = file.read(offset + done, into, done, length - done);
            if (read < 0) {
                throw new IOException("the file has become shorter");
            }
            done += read;
        }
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
        if (sums) {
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

    /** Where a byte that is held lies in the array. */
    int indexOf(long offset) {
        return (int) (offset - base);
    }
}
