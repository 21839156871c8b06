package org.clusterarium.model.keyspace;

import java.util.Map;

/**
 * Estimates what MEMORY USAGE returns for a key. The constants are sizes of the server's structures: {@code objectComputeSize} in {@code object.c}, and answers of
 * real servers.
 */
public enum MemoryModel {
    /** Redis 6.0, and older ones. */
    REDIS_6,
    /** From 6.2 on, a stream reserves room for further entries. */
    REDIS_7,
    /** From 7.2 on, short lists are a single listpack without a quicklist around it. */
    REDIS_8,
    /** The key name is embedded in the value's object. Sizes are not rounded. */
    REDIS_8_6,
    /** Hash tables have a different layout. Key names are not counted if they do not fit into 64 bytes with their value. */
    VALKEY_8,
    VALKEY_9;

    private static final int OBJECT = 16;
    private static final int ENTRY = 24;
    private static final int TABLE = 56;
    private static final int LIST = 40;
    private static final int LIST_NODE = 32;
    private static final int MAX_EMBEDDED = 44;
    private static final int MAX_EMBEDDED_8 = 64;
    private static final int MAX_EMBEDDED_9 = 128;
    /** An empty sorted set that is not packed. */
    private static final int SORTED = 736;

    private static final int SORTED_9 = 580;
    /** The bytes of a skip list node without its name; one of four has a second level, and so on. */
    private static final double SORTED_NODE = 53.3;

    private static final double HIGHER_LEVELS = 5.3;
    /** The extra bytes of a hash field that has its own expiry. */
    private static final int EXPIRY = 22;

    private static final int EXPIRY_VALKEY = 36;
    /** The bytes of an entry that waits for an acknowledgement, in the lists of its group and its consumer. */
    private static final int PENDING = 1035;

    private static final int PENDING_8_6 = 243;
    private static final int PENDING_VALKEY = 142;
    /** The bytes for each packed part of a stream, as the server guesses the tree above them. */
    private static final int STREAM_NODE = 528;

    private static final int STREAM_NODE_VALKEY = 40;
    private static final int STREAM = 160;
    /** Bytes that the server preallocates for future stream entries. A file does not tell if it has: findings/memory-usage-hides-most-of-a-small-stream.sh. */
    private static final int STREAM_ROOM = 4096;

    private static final int BUCKET = 64;
    private static final int BUCKET_ENTRIES = 7;
    private static final double OVERFLOW = 1.05;

    /** Selects the model for the server that wrote an RDB file, from the file's AUX fields. */
    public static MemoryModel of(Map<String, String> aux) {
        if (aux.containsKey("valkey-ver")) {
            return version(aux.get("valkey-ver")) < 900 ? VALKEY_8 : VALKEY_9;
        }
        int version = version(aux.getOrDefault("redis-ver", ""));
        if (version > 0 && version < 602) {
            return REDIS_6;
        }
        return version < 702 ? REDIS_7 : version < 802 ? REDIS_8 : REDIS_8_6;
    }

    /** Converts a version such as 7.2.4 to 702; 0 if the text is not a version. */
    private static int version(String text) {
        String[] parts = text.split("\\.", -1);
        return parts.length > 1 && parts[0].matches("\\d{1,4}") && parts[1].matches("\\d{1,2}")
                ? Integer.parseInt(parts[0]) * 100 + Integer.parseInt(parts[1])
                : 0;
    }

    /**
     * Memory in bytes.
     *
     * @param name length of the key's name
     */
    public long of(KeyType type, int name, boolean expires, ValueSize value) {
        if (type == KeyType.STRING) {
            return string(name, expires, value);
        }
        return key(name, expires)
                + switch (type) {
                    case LIST -> list(value);
                    case STREAM -> stream(value);
                    case ARRAY, BITMAP, PATH_HASH -> value.packMemory;
                    case MODULE -> value.packBytes;
                    default -> value.packs > 0 ? packed(value) : table(type, value);
                };
    }

    private boolean isOld() {
        return compareTo(REDIS_8) <= 0;
    }

    private boolean isValkey() {
        return this == VALKEY_8 || this == VALKEY_9;
    }

    /** The key without its value. */
    private long key(int name, boolean expires) {
        return switch (this) {
            case REDIS_6, REDIS_7, REDIS_8 -> ENTRY + OBJECT + Allocation.of(Allocation.text(name));
            case VALKEY_8 -> OBJECT;
            default -> Allocation.of(objectWithName(name, expires));
        };
    }

    /** An object with the name of its key in it. */
    private static long objectWithName(int name, boolean expires) {
        return OBJECT + 1 + (expires ? Long.BYTES : 0) + Allocation.text(name);
    }

    private long string(int name, boolean expires, ValueSize value) {
        long key = key(name, expires);
        if (value.isNumber) {
            return key;
        }
        long text = Allocation.value(value.length);
        long joint = objectWithName(name, expires) + text;
        return switch (this) {
            case REDIS_6, REDIS_7, REDIS_8 ->
                value.length <= MAX_EMBEDDED ? key - OBJECT + Allocation.of(OBJECT + text) : key + Allocation.of(text);
            case REDIS_8_6 -> value.length <= MAX_EMBEDDED ? Allocation.of(joint) : key + Allocation.of(text);
            case VALKEY_8 -> joint <= MAX_EMBEDDED_8 ? Allocation.of(joint) : key + Allocation.of(text);
            case VALKEY_9 ->
                joint - Long.BYTES <= MAX_EMBEDDED_9 ? Allocation.of(joint - Long.BYTES) : key + Allocation.of(text);
        };
    }

    private long packed(ValueSize value) {
        return (this == REDIS_8_6 ? value.packBytes : value.packMemory) + EXPIRY * value.expiring;
    }

    private long list(ValueSize value) {
        boolean isPlain = value.packs == 1 && compareTo(REDIS_7) > 0;
        return packed(value) + (isPlain ? 0 : LIST + LIST_NODE * value.packs) + text(value);
    }

    private long text(ValueSize value) {
        return this == REDIS_8_6 ? value.textBytes : value.textMemory;
    }

    private long table(KeyType type, ValueSize value) {
        long entries = value.elements;
        long table = isValkey() ? buckets(entries) : TABLE + Long.BYTES * nextPowerOfTwo(Math.max(4, entries));
        if (type == KeyType.SORTED_SET) {
            return table
                    + (this == VALKEY_9 ? SORTED_9 : SORTED)
                    + (isValkey() ? 0 : ENTRY * entries)
                    + skipListNodes(value);
        }
        return isValkey()
                ? table + (type == KeyType.HASH ? value.pairMemory : value.textMemory) + EXPIRY_VALKEY * value.expiring
                : table + ENTRY * entries + text(value) + EXPIRY * value.expiring;
    }

    private long skipListNodes(ValueSize value) {
        boolean embedsMembers = this == REDIS_8_6 || this == VALKEY_9;
        return embedsMembers
                ? value.nodeMemory + Math.round(value.elements * HIGHER_LEVELS)
                : value.textMemory + Math.round(value.elements * SORTED_NODE);
    }

    /** Valkey's table has seven entries in each bucket, and some more buckets where they do not suffice. */
    private static long buckets(long entries) {
        long buckets = nextPowerOfTwo((entries + BUCKET_ENTRIES - 1) / BUCKET_ENTRIES);
        return TABLE + OBJECT + Math.round(BUCKET * buckets * (buckets > 1 ? OVERFLOW : 1));
    }

    /** The next power of two. */
    private static long nextPowerOfTwo(long min) {
        return min <= 1 ? 1 : Long.highestOneBit(min - 1) << 1;
    }

    private long stream(ValueSize value) {
        if (this == REDIS_8_6) {
            return STREAM + value.packBytes + STREAM_NODE_VALKEY * (1 + value.packs) + PENDING_8_6 * value.pending;
        }
        long node = isOld() ? STREAM_NODE : STREAM_NODE_VALKEY;
        long room = value.packs == 0 || this == REDIS_6 ? 0 : Math.max(0, STREAM_ROOM - value.lastPack);
        return STREAM
                + value.packMemory
                + room
                + node * value.packs
                + (isOld() ? PENDING : PENDING_VALKEY) * value.pending;
    }
}
