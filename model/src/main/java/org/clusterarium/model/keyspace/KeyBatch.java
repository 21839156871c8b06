package org.clusterarium.model.keyspace;

import java.util.Arrays;

/** A batch of keys from a file, stored in primitive arrays because there are millions. One thread fills it, and another sums it up. Not thread-safe. */
public final class KeyBatch {
    private static final int MAX_KEYS = 4096;
    private static final int INITIAL_NAME_BYTES = 128 << 10;
    /** No more keys are added after so many bytes of names. */
    private static final int MAX_NAME_BYTES = 4 << 20;

    private static final int TYPE_BITS = 4;
    /** Where the first name begins: names are read in words of eight bytes, which may begin before them and end after them. */
    static final int FIRST = Long.BYTES;

    static final long FOREVER = Long.MAX_VALUE;

    byte[] names = new byte[INITIAL_NAME_BYTES];
    /** The offset in {@link #names} at which the name of each key ends. */
    final int[] ends = new int[MAX_KEYS];
    /** The type of each key in the lowest {@link #TYPE_BITS} bits, and its database above them. */
    final int[] kinds = new int[MAX_KEYS];

    final long[] bytes = new long[MAX_KEYS];
    final long[] elements = new long[MAX_KEYS];
    /** Milliseconds until each key expires, or {@link #FOREVER}. */
    final long[] lifetimes = new long[MAX_KEYS];

    int keys;

    /** Forgets all keys. */
    public void clear() {
        keys = 0;
    }

    public boolean isEmpty() {
        return keys == 0;
    }

    public boolean isFull() {
        return keys == MAX_KEYS || keys > 0 && ends[keys - 1] > MAX_NAME_BYTES;
    }

    /** Reserves room for the next name in {@link #names}, and returns the offset at which to write it. */
    public int name(int length) {
        int from = keys == 0 ? FIRST : ends[keys - 1];
        int needed = from + length + Long.BYTES;
        if (needed > names.length) {
            names = Arrays.copyOf(names, Math.max(2 * names.length, needed));
        }
        ends[keys] = from + length;
        return from;
    }

    /** Names of all keys, one after the other. */
    public byte[] names() {
        return names;
    }

    /**
     * Adds the key whose name was written before.
     *
     * @param size of the key in the server's memory
     */
    public void add(KeyType type, int database, long size, long count) {
        kinds[keys] = type.ordinal() | database << TYPE_BITS;
        bytes[keys] = size;
        elements[keys] = count;
        lifetimes[keys] = FOREVER;
        keys++;
    }

    /** The last key expires after so many milliseconds; 0 or less if it has expired. */
    public void expires(long millis) {
        lifetimes[keys - 1] = millis;
    }

    int type(int key) {
        return kinds[key] & (1 << TYPE_BITS) - 1;
    }

    int database(int key) {
        return kinds[key] >>> TYPE_BITS;
    }
}
