package org.clusterarium.model.keyspace;

/** Collects the sizes of a value's parts while an RDB file is read. {@link MemoryModel} estimates the value's memory from them. Not thread-safe. */
public final class ValueSize {
    /** Maximum bytes of a hash field and its value that share one allocation. */
    private static final int MAX_JOINT = 128;

    private static final int SORTED_SET_NODE_BYTES = 32;
    private static final long NONE = -1;

    private static final int TEMPLATE_ARRAY_BYTES = 24;
    private static final int BITMAP_BYTES = 180;
    private static final int CONTAINER_BYTES = 100;
    /** The nodes of the radix tree that lead to one path, and the object of its fields. */
    private static final int PATH_BYTES = 64;

    private static final int PATH_HASH_BYTES = 48;
    private static final int LISTPACK_BYTES = 7;
    /** Valkey's defaults of {@code hash-max-listpack-entries} and {@code hash-max-listpack-value}. */
    private static final int MAX_PACKED_FIELDS = 512;

    private static final int MAX_PACKED_BYTES = 64;
    private static final int TABLE_BYTES = 136;
    private static final int TABLE_FIELD_BYTES = 24;

    /** The length of a string in bytes. */
    long length;

    /** Whether the server keeps a string as a number. */
    boolean isNumber;

    long elements;
    /** Bytes of the strings of an unpacked value, with only long ones rounded to allocation sizes. */
    long textBytes;

    /** Bytes of these strings, each rounded to its allocation size. */
    long textMemory;
    /** Allocated bytes of the fields and values of a hash, if short pairs share one allocation. */
    long pairMemory;
    /** The memory of the nodes that hold the elements of a sorted set, without higher levels. */
    long nodeMemory;

    /** The length of the hash field whose value comes next; {@link #NONE} if a field comes next. */
    private long pendingFieldBytes = NONE;

    /** Packed parts: listpacks, and what older versions had. */
    long packs;

    long packBytes;
    long packMemory;
    long lastPack;

    /** Number of hash fields that have their own expiry. */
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
        pendingFieldBytes = NONE;
        packs = 0;
        packBytes = 0;
        packMemory = 0;
        lastPack = 0;
        expiring = 0;
        pending = 0;
    }

    /** Records a string value; only its length and whether it is a number matter. */
    public void string(long bytes, boolean number) {
        elements = 0;
        length = bytes;
        isNumber = number;
    }

    /** An element of a set, list or sorted set. */
    public void element(long bytes) {
        elements++;
        text(bytes);
        nodeMemory += Allocation.of(SORTED_SET_NODE_BYTES + Allocation.text(bytes));
    }

    /** Records a hash field or its value; calls alternate between the two. */
    public void fieldOrValue(long bytes) {
        text(bytes);
        if (pendingFieldBytes == NONE) {
            pendingFieldBytes = bytes;
            elements++;
            return;
        }
        long both = Allocation.text(pendingFieldBytes) + Allocation.value(bytes);
        pairMemory += both <= MAX_JOINT
                ? Allocation.of(both)
                : Allocation.of(Allocation.text(pendingFieldBytes) + Long.BYTES)
                        + Allocation.of(Allocation.text(bytes));
        pendingFieldBytes = NONE;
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

    /** A value of a hash whose template has the field names. Such values are held in one array. */
    public void templateValue(long bytes) {
        packBytes += (elements == 0 ? TEMPLATE_ARRAY_BYTES : 0) + Long.BYTES + Allocation.of(Allocation.text(bytes));
        packMemory = packBytes;
        packs = 1;
        elements++;
    }

    /** A Roaring bitmap, with the bytes that it has in a file. */
    public void bitmap(long bytes, long containers) {
        packMemory = BITMAP_BYTES + bytes + CONTAINER_BYTES * containers;
    }

    /**
     * One path of a path hash. It keeps its fields as a hash does.
     *
     * @param bytes of all its fields and values
     * @param longest of them, in bytes
     */
    public void path(long pathBytes, long fields, long bytes, long longest) {
        boolean isPacked = fields <= MAX_PACKED_FIELDS && longest <= MAX_PACKED_BYTES;
        packMemory += (elements == 0 ? PATH_HASH_BYTES + pathBytes : 0)
                + PATH_BYTES
                + (isPacked
                        ? Allocation.of(LISTPACK_BYTES + bytes + 4 * fields)
                        : TABLE_BYTES + bytes + TABLE_FIELD_BYTES * fields);
        elements++;
    }

    /** Records that the last hash field or set member has its own expiry. */
    public void expires() {
        expiring++;
    }

    /** Sets the number of entries of a stream, which cannot be derived from its packed parts. */
    public void entries(long count) {
        elements = count;
    }

    /** Entries of a stream that wait for an acknowledgement. */
    public void pending(long count) {
        pending += count;
    }

    /** Number of elements, fields, paths or entries; 0 for a string or bitmap. */
    public long elements() {
        return elements;
    }
}
