package org.clusterarium.embeddednode.data.rdb;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * LZF compression, the inverse of {@link Lzf}: literal runs of up to 32 bytes, and copies of 3 to 264 bytes from up to 8192 bytes back. One instance serves many
 * strings, so its hash table is reused.
 */
final class LzfCompressor {
    private static final int LONGEST_RUN = 32;
    private static final int FARTHEST_COPY = 1 << 13;
    private static final int SHORTEST_COPY = 3;
    private static final int MAX_BUCKETS = 1 << 14;
    private static final int MIN_BUCKETS = 1 << 8;
    private static final int LONG_COPY = 7;

    /** Hash table of the last position of each 3-byte sequence. Positions count on across strings; those before the current string are invalid. */
    private int[] positions = {};

    private int base = 1;
    private byte[] out = {};
    private int written;
    private int run;

    /**
     * Compresses a string.
     *
     * @param limit the maximum size of the result
     * @return the compressed bytes; null if they would exceed the limit
     */
    byte @Nullable [] compress(byte[] in, int limit) {
        prepare(in.length, limit);
        int at = 0;
        while (at < in.length && written <= limit) {
            int length = at + SHORTEST_COPY <= in.length ? copyLength(in, at) : 0;
            at += length > 0 ? length : writeLiteral(in[at]);
        }
        base += in.length;
        endRun();
        return at == in.length && written <= limit ? Arrays.copyOf(out, written) : null;
    }

    private void prepare(int length, int limit) {
        int wanted = Math.max(MIN_BUCKETS, Math.min(MAX_BUCKETS, Integer.highestOneBit(Math.max(1, length))));
        if (positions.length < wanted || base > Integer.MAX_VALUE - length - 1) {
            positions = new int[wanted];
            base = 1;
        }
        if (out.length < limit + LONGEST_RUN) {
            out = new byte[limit + LONGEST_RUN];
        }
        run = 0;
        written = 1;
    }

    /** Writes a back-reference if the bytes at this position occurred before. Returns its length, or 0 if there is no match. */
    private int copyLength(byte[] in, int at) {
        int bucket = bucket(in, at);
        int from = positions[bucket] - base;
        positions[bucket] = base + at;
        if (from < 0 || at - from > FARTHEST_COPY || !sameThree(in, from, at)) {
            return 0;
        }
        int maxLength = Math.min(in.length - at, Lzf.LONGEST_COPY);
        int length = SHORTEST_COPY;
        while (length < maxLength && in[from + length] == in[at + length]) {
            length++;
        }
        writeCopy(at - from - 1, length);
        for (int i = at + Math.max(1, length - 2); i < at + length && i + SHORTEST_COPY <= in.length; i++) {
            positions[bucket(in, i)] = base + i;
        }
        return length;
    }

    private int bucket(byte[] in, int at) {
        int three = (in[at] & 0xff) << 16 | (in[at + 1] & 0xff) << 8 | in[at + 2] & 0xff;
        return three * 0x9E3779B1 >>> 15 & (positions.length - 1);
    }

    private static boolean sameThree(byte[] in, int one, int other) {
        return in[one] == in[other] && in[one + 1] == in[other + 1] && in[one + 2] == in[other + 2];
    }

    private void writeCopy(int back, int length) {
        endRun();
        int count = length - 2;
        out[written++] = (byte) (Math.min(count, LONG_COPY) << 5 | back >>> 8);
        if (count >= LONG_COPY) {
            out[written++] = (byte) (count - LONG_COPY);
        }
        out[written++] = (byte) back;
        run = 0;
        written++;
    }

    private int writeLiteral(byte value) {
        out[written++] = value;
        if (++run == LONGEST_RUN) {
            out[written - run - 1] = LONGEST_RUN - 1;
            run = 0;
            written++;
        }
        return 1;
    }

    /** Ends a literal run: writes its length into the reserved control byte, or drops that byte if the run is empty. */
    private void endRun() {
        if (run == 0) {
            written--;
        } else {
            out[written - run - 1] = (byte) (run - 1);
        }
    }
}
