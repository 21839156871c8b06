package org.clusterarium.model.keyspace;

/** What a reader notes of a value in an RDB file, part by part, from which {@link MemoryModel} tells its memory. Not for several threads. */
public final class ValueSize {
    /** Longer fields do not lie beside their values. */
    private static final int MAX_JOINT = 128;

    private static final int NODE = 32;
    private static final long NONE = -1;

    /** The length of a string in bytes. */
    long length;

    /** Whether the server keeps a string as a number. */
    boolean isNumber;

    long elements;
    /** Strings of a value that is not packed: the short ones as they are, all as the allocator rounds them, and fields together with their values. */
    long textBytes;

    long textMemory;
    long pairMemory;
    /** The memory of the nodes that hold the elements of a sorted set, without higher levels. */
    long nodeMemory;

    private long field = NONE;

    /** Packed parts: listpacks, and what older versions had. */
    long packs;

    long packBytes;
    long packMemory;
    long lastPack;

    /** Fields of a hash that expire by themselves. */
    long expiring;

    /** Entries of a stream that consumers have not acknowledged. */
    long pending;

    /** Begins another value that is no string. */
    public void clear() {
        elements = 0;
        textBytes = 0;
        textMemory = 0;
        pairMemory = 0;
        nodeMemory = 0;
        field = NONE;
        packs = 0;
        packBytes = 0;
        packMemory = 0;
        lastPack = 0;
        expiring = 0;
        pending = 0;
    }

    /** The value is a string, of which nothing else is noted. */
    public void string(long bytes, boolean number) {
        elements = 0;
        length = bytes;
        isNumber = number;
    }

    /** An element of a set, list or sorted set. */
    public void element(long bytes) {
        elements++;
        text(bytes);
        nodeMemory += Allocation.of(NODE + Allocation.text(bytes));
    }

    /** A field of a hash, or its value, in turns. */
    public void half(long bytes) {
        text(bytes);
        if (field == NONE) {
            field = bytes;
            elements++;
            return;
        }
        long both = Allocation.text(field) + Allocation.value(bytes);
        pairMemory += both <= MAX_JOINT
                ? Allocation.of(both)
                : Allocation.of(Allocation.text(field) + Long.BYTES) + Allocation.of(Allocation.text(bytes));
        field = NONE;
    }

    private void text(long bytes) {
        long whole = Allocation.text(bytes);
        long memory = Allocation.of(whole);
        textBytes += bytes < Allocation.SHORT ? whole : memory;
        textMemory += memory;
    }

    /** A packed part with several elements. */
    public void pack(long bytes, long count) {
        elements += count;
        packs++;
        packBytes += bytes;
        lastPack = Allocation.of(bytes);
        packMemory += lastPack;
    }

    /** The last field expires by itself. */
    public void expires() {
        expiring++;
    }

    /** How many entries a stream has, which its packed parts do not say. */
    public void entries(long count) {
        elements = count;
    }

    /** Entries of a stream that wait for an acknowledgement. */
    public void pending(long count) {
        pending += count;
    }

    /** Elements, fields or entries; 0 of a string. */
    public long elements() {
        return elements;
    }
}
