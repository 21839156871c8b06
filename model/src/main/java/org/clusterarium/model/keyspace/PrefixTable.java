package org.clusterarium.model.keyspace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sums up keys by name prefix in bounded memory. If there are too many prefixes, small ones are permanently merged into their parent. Each key therefore counts in
 * one row, and every row is exact.
 */
final class PrefixTable {
    private static final int MAX = 1 << 15;
    private static final int INDEX_SIZE = 4 * MAX;
    /** Number of newest rows that are merged last. They may still grow, because the keys of one slot are adjacent in a file. */
    private static final int SPARED = MAX / 4;
    /** A prefix is small if it has less than 1/2,000 of the memory so far: half the threshold of a report. */
    private static final int SMALL = 2_000;

    /** Size of the Bloom filter that remembers merged prefixes, with two bits for each. */
    private static final int FILTER_BITS = 1 << 26;

    private final NamePrefix prefix = new NamePrefix();
    /** The open-addressing hash index: each entry is a row number plus one, or 0 if free. */
    private final int[] index = new int[INDEX_SIZE];

    private Rows rows = new Rows();
    private long total;
    private long[] mergedFilter = {};

    /** The prefixes and their sums, in insertion order. */
    private static final class Rows {
        private final long[] hashes = new long[MAX];
        private final int[] ends = new int[MAX];
        private final long[] keys = new long[MAX];
        private final long[] bytes = new long[MAX];
        private byte[] texts = new byte[2 * MAX];
        private int size;

        int start(int row) {
            return row == 0 ? 0 : ends[row - 1];
        }

        void load(int row, NamePrefix to) {
            to.set(texts, start(row), ends[row] - start(row));
        }

        int add(long hash, NamePrefix prefix) {
            int from = start(size);
            if (from + prefix.length > texts.length) {
                texts = Arrays.copyOf(texts, 2 * texts.length);
            }
            System.arraycopy(prefix.text, prefix.start, texts, from, prefix.length);
            ends[size] = from + prefix.length;
            hashes[size] = hash;
            return size++;
        }
    }

    /** Adds a key, whose name is a part of the array. */
    void add(byte[] names, int from, int to, long memory) {
        total += memory;
        // try the fast path first: most names begin with a known prefix that has no ids
        prefix.beforeLast(names, from, to);
        int row = row(prefix.hash());
        if (row < 0) {
            prefix.of(names, from, to);
            long hash = prefix.hash();
            row = row(hash);
            row = row < 0 ? newRow(hash) : row;
        }
        rows.keys[row]++;
        rows.bytes[row] += memory;
    }

    private int row(long hash) {
        int place = (int) hash & INDEX_SIZE - 1;
        while (index[place] != 0) {
            int row = index[place] - 1;
            if (rows.hashes[row] == hash) {
                return row;
            }
            place = place + 1 & INDEX_SIZE - 1;
        }
        return -1;
    }

    /** Returns a row for the current prefix, or for its nearest ancestor that was not merged away. */
    private int newRow(long wanted) {
        if (rows.size == MAX) {
            byte[] text = Arrays.copyOfRange(prefix.text, prefix.start, prefix.start + prefix.length);
            shrink();
            prefix.set(text, 0, text.length);
        }
        long hash = wanted;
        while (prefix.length > 0 && isMerged(hash)) {
            prefix.shorten();
            hash = prefix.hash();
            int row = row(hash);
            if (row >= 0) {
                return row;
            }
        }
        int place = (int) hash & INDEX_SIZE - 1;
        while (index[place] != 0) {
            place = place + 1 & INDEX_SIZE - 1;
        }
        index[place] = rows.size + 1;
        return rows.add(hash, prefix);
    }

    private boolean isMerged(long hash) {
        return mergedFilter.length > 0 && isBitSet((int) (hash >>> 38)) && isBitSet((int) (hash >>> 12));
    }

    private boolean isBitSet(int bit) {
        return (mergedFilter[word(bit)] & 1L << bit) != 0;
    }

    private static int word(int bit) {
        return (bit & FILTER_BITS - 1) / Long.SIZE;
    }

    private void markMerged(long hash) {
        int first = (int) (hash >>> 38);
        int second = (int) (hash >>> 12);
        mergedFilter[word(first)] |= 1L << first;
        mergedFilter[word(second)] |= 1L << second;
    }

    /** Merges small prefixes into their parents: first the older ones, and all if that is not enough. */
    private void shrink() {
        long minBytes = total / SMALL + 1;
        mergeSmall(minBytes, MAX - SPARED, SPARED);
        mergeSmall(minBytes, MAX - SPARED, 0);
    }

    /**
     * Merges small prefixes into their parents, the deepest first, until few enough rows are left.
     *
     * @param minBytes prefixes with fewer bytes are small
     * @param spared how many of the newest rows stay
     */
    private void mergeSmall(long minBytes, int maxRows, int spared) {
        if (mergedFilter.length == 0) {
            mergedFilter = new long[FILTER_BITS / Long.SIZE];
        }
        int deepest = 0;
        for (int row = 0; row < rows.size; row++) {
            deepest = Math.max(deepest, depth(row));
        }
        for (int depth = deepest; depth > 0 && rows.size > maxRows; depth--) {
            for (int row = 0; row < rows.size - spared; row++) {
                if (rows.bytes[row] < minBytes && depth(row) == depth) {
                    markMerged(rows.hashes[row]);
                }
            }
            rebuild();
        }
    }

    private int depth(int row) {
        rows.load(row, prefix);
        return prefix.depth();
    }

    /** Rebuilds the table, adding the rows of merged prefixes to their nearest remaining ancestor. */
    private void rebuild() {
        Rows before = rows;
        rows = new Rows();
        Arrays.fill(index, 0);
        addAll(before);
    }

    private void addAll(Rows others) {
        for (int other = 0; other < others.size; other++) {
            others.load(other, prefix);
            long hash = prefix.hash();
            int found = row(hash);
            int row = found < 0 ? newRow(hash) : found;
            rows.keys[row] += others.keys[other];
            rows.bytes[row] += others.bytes[other];
        }
    }

    /** Adds the counts of another table. A prefix that either table has merged into its parent is merged in the result. */
    void add(PrefixTable other) {
        total += other.total;
        if (other.mergedFilter.length > 0) {
            long[] both = other.mergedFilter.clone();
            for (int i = 0; i < mergedFilter.length; i++) {
                both[i] |= mergedFilter[i];
            }
            mergedFilter = both;
            rebuild();
        }
        addAll(other.rows);
    }

    /**
     * Returns the prefixes by memory, the largest first. Small prefixes are merged into their parent. The remaining keys form a group with an empty name.
     *
     * @param minBytes minimum size of a group in bytes
     */
    List<KeyGroup> groups(long minBytes) {
        mergeSmall(minBytes, 0, 0);
        List<KeyGroup> groups = new ArrayList<>();
        for (int row = 0; row < rows.size; row++) {
            rows.load(row, prefix);
            groups.add(new KeyGroup(prefix.toString(), rows.keys[row], rows.bytes[row]));
        }
        groups.sort(KeyGroup.BY_MEMORY);
        return groups;
    }
}
