package org.clusterarium.model.keyspace;

/**
 * Estimates the memory of one array of Redis 8.8 with the default settings. An RDB file has only the elements. The server keeps them in slices of 4,096
 * indexes; the sizes here are fitted to MEMORY USAGE.
 */
public final class ArraySize {
    private static final int SLICE_BITS = 12;
    /** A slice with more elements has room for every index between its first and its last one. */
    private static final int MAX_SPARSE = 10;
    /** Longer texts need a separate allocation. */
    private static final int MAX_INLINE_BYTES = 7;

    private static final int MAX_DIRECTORY_SLICES = 2_048;
    private static final int HEADER_BYTES = 16;
    private static final int SPARSE_BYTES = 112;

    private final ValueSize size;
    private long firstIndexInSlice;
    private long lastIndex;
    private long elementsInSlice;

    /** @param size gets the parts of the array */
    public ArraySize(ValueSize size) {
        this.size = size;
    }

    /**
     * Notes the next element.
     *
     * @param index unsigned, and greater than the one before
     * @param textBytes 0 for a number
     */
    public void element(long index, long textBytes) {
        if (elementsInSlice > 0 && index >>> SLICE_BITS != firstIndexInSlice >>> SLICE_BITS) {
            endSlice();
        }
        if (elementsInSlice == 0) {
            firstIndexInSlice = index;
        }
        elementsInSlice++;
        lastIndex = index;
        if (textBytes > MAX_INLINE_BYTES) {
            size.pack(Allocation.text(textBytes), 0);
        }
    }

    /** Call it after the last element. */
    public void end() {
        endSlice();
        size.pack(pointerTableBytes(Math.min(MAX_DIRECTORY_SLICES, (lastIndex >>> SLICE_BITS) + 1)), 0);
    }

    private void endSlice() {
        size.pack(
                elementsInSlice > MAX_SPARSE ? pointerTableBytes(lastIndex - firstIndexInSlice + 1) : SPARSE_BYTES,
                elementsInSlice);
        elementsInSlice = 0;
    }

    /** Returns the bytes of a pointer table for this many entries. The server doubles the table when it is full. */
    private static long pointerTableBytes(long count) {
        return HEADER_BYTES + Long.BYTES * Long.highestOneBit(2 * count - 1);
    }
}
