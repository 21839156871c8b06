package org.clusterarium.model.keyspace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Adds up keys by the prefix of their names, in limited memory. If there are too many prefixes, small ones are added to the prefix that they begin with, and
 * stay there for good. Each key therefore counts in one row, and every row is exact.
 */
final class PrefixTable {
    private static final int MAX = 1 << 15;
    private static final int PLACES = 4 * MAX;
    /** The newest ones may still grow: keys of one slot follow each other in a file. */
    private static final int SPARED = MAX / 4;
    /** What is below this part of the memory so far is small: half of what a report shows. */
    private static final int SMALL = 2_000;

    /** Bits that remember what was given up, two for each prefix. */
    private static final int FORGOTTEN_BITS = 1 << 26;

    private final NamePrefix prefix = new NamePrefix();
    /** Where to find a hash: one more than its row, or 0. */
    private final int[] places = new int[PLACES];

    private Rows rows = new Rows();
    private long total;
    private long[] forgotten = {};

    /** In the order in which they came. */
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

        void take(int row, NamePrefix to) {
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
        // most names begin with a prefix that has no ids, and then they need not be taken apart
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
        int place = (int) hash & PLACES - 1;
        while (places[place] != 0) {
            int row = places[place] - 1;
            if (rows.hashes[row] == hash) {
                return row;
            }
            place = place + 1 & PLACES - 1;
        }
        return -1;
    }

    /** The row for the prefix that was taken, or for what is left of it. */
    private int newRow(long wanted) {
        if (rows.size == MAX) {
            byte[] text = Arrays.copyOfRange(prefix.text, prefix.start, prefix.start + prefix.length);
            shrink();
            prefix.set(text, 0, text.length);
        }
        long hash = wanted;
        while (prefix.length > 0 && isForgotten(hash)) {
            prefix.shorten();
            hash = prefix.hash();
            int row = row(hash);
            if (row >= 0) {
                return row;
            }
        }
        int place = (int) hash & PLACES - 1;
        while (places[place] != 0) {
            place = place + 1 & PLACES - 1;
        }
        places[place] = rows.size + 1;
        return rows.add(hash, prefix);
    }

    private boolean isForgotten(long hash) {
        return forgotten.length > 0 && isForgotten((int) (hash >>> 38)) && isForgotten((int) (hash >>> 12));
    }

    private boolean isForgotten(int bit) {
        return (forgotten[word(bit)] & 1L << bit) != 0;
    }

    private static int word(int bit) {
        return (bit & FORGOTTEN_BITS - 1) / Long.SIZE;
    }

    private void forget(long hash) {
        int first = (int) (hash >>> 38);
        int second = (int) (hash >>> 12);
        forgotten[word(first)] |= 1L << first;
        forgotten[word(second)] |= 1L << second;
    }

    /** Gives up small prefixes: the older ones, and if that is not enough, all. */
    private void shrink() {
        long least = total / SMALL + 1;
        giveUp(least, MAX - SPARED, SPARED);
        giveUp(least, MAX - SPARED, 0);
    }

    /**
     * Adds small prefixes to those that they begin with, the longest first, until few enough are left.
     *
     * @param least smaller ones are small, in bytes
     * @param spared how many of the newest ones stay
     */
    private void giveUp(long least, int enough, int spared) {
        if (forgotten.length == 0) {
            forgotten = new long[FORGOTTEN_BITS / Long.SIZE];
        }
        int deepest = 0;
        for (int row = 0; row < rows.size; row++) {
            deepest = Math.max(deepest, depth(row));
        }
        for (int depth = deepest; depth > 0 && rows.size > enough; depth--) {
            for (int row = 0; row < rows.size - spared; row++) {
                if (rows.bytes[row] < least && depth(row) == depth) {
                    forget(rows.hashes[row]);
                }
            }
            renew();
        }
    }

    private int depth(int row) {
        rows.take(row, prefix);
        return prefix.depth();
    }

    /** Adds every row to the prefix that is left of it. */
    private void renew() {
        Rows before = rows;
        rows = new Rows();
        Arrays.fill(places, 0);
        addAll(before);
    }

    private void addAll(Rows others) {
        for (int other = 0; other < others.size; other++) {
            others.take(other, prefix);
            long hash = prefix.hash();
            int found = row(hash);
            int row = found < 0 ? newRow(hash) : found;
            rows.keys[row] += others.keys[other];
            rows.bytes[row] += others.bytes[other];
        }
    }

    /** Adds what another table has counted. What one of them has given up, both give up. */
    void add(PrefixTable other) {
        total += other.total;
        if (other.forgotten.length > 0) {
            long[] both = other.forgotten.clone();
            for (int i = 0; i < forgotten.length; i++) {
                both[i] |= forgotten[i];
            }
            forgotten = both;
            renew();
        }
        addAll(other.rows);
    }

    /**
     * The prefixes by memory, the largest first. Smaller ones than asked for count for the prefix that they begin with. Keys that are in no other group
     * have one without a name.
     *
     * @param least in bytes
     */
    List<KeyGroup> groups(long least) {
        giveUp(least, 0, 0);
        List<KeyGroup> groups = new ArrayList<>();
        for (int row = 0; row < rows.size; row++) {
            rows.take(row, prefix);
            groups.add(new KeyGroup(prefix.toString(), rows.keys[row], rows.bytes[row]));
        }
        groups.sort(KeyGroup.BY_MEMORY);
        return groups;
    }
}
