package org.clusterarium.model.keyspace;

/** Computes how many bytes the servers' allocator (jemalloc) reserves for a requested size. */
final class Allocation {
    /** Shorter strings have the shortest header. */
    static final int SHORT = 32;

    private static final int SMALLEST = 8;
    private static final int STEP = 16;
    private static final int EVEN_STEPS = 128;

    private Allocation() {}

    /** Rounds a size up as jemalloc does: in steps of 16 up to 128 bytes, then in four steps for each doubling. */
    static long of(long bytes) {
        if (bytes <= EVEN_STEPS) {
            return bytes <= SMALLEST ? SMALLEST : (bytes + STEP - 1) & -STEP;
        }
        long step = Long.highestOneBit(bytes - 1) >>> 2;
        return (bytes + step - 1) & -step;
    }

    /** Bytes of a string with its header and final zero ({@code sds.h}). */
    static long text(long length) {
        return length + (length < SHORT ? 2 : 1 + header(length));
    }

    /** The bytes of a value with its header and final zero. A value never has the shortest header. */
    static long value(long length) {
        return length + 1 + header(length);
    }

    private static int header(long length) {
        return length < 1 << 8 ? 3 : length < 1 << 16 ? 5 : 9;
    }
}
