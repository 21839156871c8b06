package org.clusterarium.embeddednode.data.rdb;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.clusterarium.model.keyspace.ValueSize;

/**
 * Reads a bitmap of Redis 8.12: its length in bytes, and then a string in the portable 64-bit format of Roaring bitmaps. That format has buckets of 2^32 bits, and in
 * them containers of 2^16 bits. A container is a list of offsets, a list of runs, or plain bits, depending on its history.
 */
final class RoaringReader {
    private static final int COOKIE_WITHOUT_RUNS = 12_346;
    private static final int COOKIE_WITH_RUNS = 12_347;
    /** With runs, a bucket that has fewer containers does not list where they begin. */
    private static final int FEWEST_WITH_POSITIONS = 4;

    private static final int MAX_OFFSETS = 4_096;
    private static final int CONTAINER_BITS = 1 << 16;
    /** Where the first bucket has its cookie: after the number of buckets and its own key. */
    private static final int FIRST_COOKIE = 12;

    private RoaringReader() {}

    /** Skips a bitmap. Its size counts only the containers of the first bucket, which has the first 512 MB. */
    static void skip(RdbInput in, ValueSize size) {
        in.readLength();
        long bytes = in.skipPacked(FIRST_COOKIE + 8);
        boolean hasRuns = in.inHead(FIRST_COOKIE, 2) == COOKIE_WITH_RUNS;
        size.bitmap(bytes, hasRuns ? in.inHead(FIRST_COOKIE + 2, 2) + 1 : in.inHead(FIRST_COOKIE + 4, 4));
    }

    /** The decoded content for comparisons: bitmaps with the same length and bits give equal lists, whatever their containers are. */
    static List<ByteBuffer> content(RdbInput value) {
        List<ByteBuffer> parts = new ArrayList<>();
        parts.add(ByteBuffer.allocate(Long.BYTES).putLong(0, value.readLength()));
        RdbInput in = new RdbInput(value.readString(), 0);
        for (long buckets = in.readLittleEndian(8); buckets > 0; buckets--) {
            bucket(in, parts);
        }
        if (in.remaining() > 0) {
            throw value.damaged("Bitmap with bytes after its end");
        }
        return parts;
    }

    private static void bucket(RdbInput in, List<ByteBuffer> parts) {
        long high = in.readLittleEndian(4);
        long cookie = in.readLittleEndian(4);
        boolean hasRuns = (cookie & 0xffff) == COOKIE_WITH_RUNS;
        if (!hasRuns && cookie != COOKIE_WITHOUT_RUNS) {
            throw in.damaged("Bitmap of an unknown form");
        }
        long containers = hasRuns ? (cookie >>> 16) + 1 : in.readLittleEndian(4);
        BitSet runs = BitSet.valueOf(in.readRaw(hasRuns ? (containers + 7) / 8 : 0));
        RdbInput headers = new RdbInput(in.readRaw(4 * containers), 0);
        in.skip(hasRuns && containers < FEWEST_WITH_POSITIONS ? 0 : 4 * containers);
        for (int i = 0; i < containers; i++) {
            long key = high << 16 | headers.readLittleEndian(2);
            int count = (int) headers.readLittleEndian(2) + 1;
            parts.add(part(key, runs.get(i) ? runs(in) : offsetsOrBits(in, count)));
        }
    }

    private static BitSet runs(RdbInput in) {
        BitSet bits = new BitSet();
        for (long left = in.readLittleEndian(2); left > 0; left--) {
            int first = (int) in.readLittleEndian(2);
            bits.set(first, first + (int) in.readLittleEndian(2) + 1);
        }
        return bits;
    }

    private static BitSet offsetsOrBits(RdbInput in, int count) {
        if (count > MAX_OFFSETS) {
            return BitSet.valueOf(in.readRaw(CONTAINER_BITS / Byte.SIZE));
        }
        BitSet bits = new BitSet();
        for (int left = count; left > 0; left--) {
            bits.set((int) in.readLittleEndian(2));
        }
        return bits;
    }

    /** A container in the one form that its number of set bits decides. Plain bits would take 8 KB for each offset of a sparse bitmap. */
    private static ByteBuffer part(long key, BitSet bits) {
        int count = bits.cardinality();
        byte[] plain = count > MAX_OFFSETS ? bits.toByteArray() : new byte[0];
        ByteBuffer part = ByteBuffer.allocate(
                Long.BYTES + Integer.BYTES + (count > MAX_OFFSETS ? plain.length : Short.BYTES * count));
        part.putLong(key).putInt(count).put(plain);
        for (int bit = bits.nextSetBit(0); part.hasRemaining(); bit = bits.nextSetBit(bit + 1)) {
            part.putShort((short) bit);
        }
        return part.flip();
    }
}
