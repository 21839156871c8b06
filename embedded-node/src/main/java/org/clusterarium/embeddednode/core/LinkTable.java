package org.clusterarium.embeddednode.core;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compact map from link or client numbers to values. Each pair of nodes has four entries in such tables, so their memory traffic limits the speed of clusters
 * with thousands of nodes in one process.
 * Links are numbered consecutively, so neighbouring numbers share a block, and only blocks are hashed.
 *
 * @param <V> the type of the values
 */
public final class LinkTable<V> {
    private static final int BLOCK_BITS = 4;
    private static final int BLOCK = 1 << BLOCK_BITS;
    private static final int INITIAL_CAPACITY = 4;
    /** The golden ratio as a fraction of 2^64: numbers that follow each other are spread evenly (Fibonacci hashing). */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    /** The key of each block: its link numbers without their low bits. */
    private long[] numbers = new long[INITIAL_CAPACITY];
    /** The hash table of blocks, with linear probing; null marks an empty bucket. */
    private Object[] @Nullable [] blocks = new Object[INITIAL_CAPACITY][];

    private int blocksUsed;
    private int size;

    public int size() {
        return size;
    }

    /** The value for this number; null if there is none. */
    @SuppressWarnings("unchecked")
    public @Nullable V get(long number) {
        Object[] block = blocks[bucket(number >> BLOCK_BITS)];
        return block == null ? null : (V) block[within(number)];
    }

    /** Sets the value for this number, replacing any earlier one. */
    public void put(long number, V value) {
        Object[] block = blockFor(number >> BLOCK_BITS);
        size += block[within(number)] == null ? 1 : 0;
        block[within(number)] = value;
    }

    /** Removes the value for this number and returns it; null if there was none. */
    @SuppressWarnings("unchecked")
    public @Nullable V remove(long number) {
        int bucket = bucket(number >> BLOCK_BITS);
        Object[] block = blocks[bucket];
        V removed = block == null ? null : (V) block[within(number)];
        if (removed != null) {
            size--;
            block[within(number)] = null;
            if (isEmpty(block)) {
                blocksUsed--;
                blocks[bucket] = null;
                closeGap(bucket);
            }
        }
        return removed;
    }

    public void clear() {
        numbers = new long[INITIAL_CAPACITY];
        blocks = new Object[INITIAL_CAPACITY][];
        blocksUsed = 0;
        size = 0;
    }

    /** All values, in an order that follows from the numbers and from how the table grew. */
    @SuppressWarnings("unchecked")
    public List<V> values() {
        List<V> all = new ArrayList<>(size);
        for (Object[] block : blocks) {
            for (int i = 0; block != null && i < BLOCK; i++) {
                if (block[i] != null) {
                    all.add((V) block[i]);
                }
            }
        }
        return all;
    }

    private static int within(long number) {
        return (int) number & BLOCK - 1;
    }

    private static boolean isEmpty(Object[] block) {
        for (Object value : block) {
            if (value != null) {
                return false;
            }
        }
        return true;
    }

    private Object[] blockFor(long number) {
        int bucket = bucket(number);
        if (blocks[bucket] == null) {
            if (2 * (blocksUsed + 1) > blocks.length) {
                grow();
                bucket = bucket(number);
            }
            blocksUsed++;
            numbers[bucket] = number;
            blocks[bucket] = new Object[BLOCK];
        }
        return blocks[bucket];
    }

    /** The bucket that holds this block, or the empty one where it would go. */
    private int bucket(long number) {
        int bucket = home(number);
        while (blocks[bucket] != null && numbers[bucket] != number) {
            bucket = next(bucket);
        }
        return bucket;
    }

    private int home(long number) {
        return (int) (number * SPREAD >>> Long.numberOfLeadingZeros(blocks.length) + 1);
    }

    private int next(int bucket) {
        return bucket + 1 & blocks.length - 1;
    }

    /** After a removal, shifts back the blocks that probing would no longer find behind the empty bucket. */
    private void closeGap(int emptied) {
        int gap = emptied;
        for (int bucket = next(gap); blocks[bucket] != null; bucket = next(bucket)) {
            int distance = bucket - home(numbers[bucket]) & blocks.length - 1;
            if (distance >= (bucket - gap & blocks.length - 1)) {
                numbers[gap] = numbers[bucket];
                blocks[gap] = blocks[bucket];
                blocks[bucket] = null;
                gap = bucket;
            }
        }
    }

    private void grow() {
        long[] oldNumbers = numbers;
        Object[][] oldBlocks = blocks;
        numbers = new long[2 * oldNumbers.length];
        blocks = new Object[2 * oldBlocks.length][];
        for (int i = 0; i < oldBlocks.length; i++) {
            if (oldBlocks[i] != null) {
                int bucket = bucket(oldNumbers[i]);
                numbers[bucket] = oldNumbers[i];
                blocks[bucket] = oldBlocks[i];
            }
        }
    }
}
