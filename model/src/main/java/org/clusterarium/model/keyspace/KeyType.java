package org.clusterarium.model.keyspace;

/** What a key holds, as TYPE answers it. */
public enum KeyType {
    STRING,
    LIST,
    SET,
    SORTED_SET,
    HASH,
    STREAM,
    /** The array type, since Redis 8.8. */
    ARRAY,
    /** A compressed bitmap, since Redis 8.12. Other bitmaps are strings. */
    BITMAP,
    /** The path hash, since Valkey 9.2. */
    PATH_HASH,
    /** A type of a module, or one that is newer than this program. */
    MODULE;

    private static final KeyType[] ALL = values();

    /** @param type as TYPE answers it */
    public static KeyType named(String type) {
        return switch (type) {
            case "string" -> STRING;
            case "list" -> LIST;
            case "set" -> SET;
            case "zset" -> SORTED_SET;
            case "hash" -> HASH;
            case "stream" -> STREAM;
            case "array" -> ARRAY;
            case "bitmap" -> BITMAP;
            case "pathhash" -> PATH_HASH;
            default -> MODULE;
        };
    }

    /** Whether an element is shown as a name with a value. Members, set bits and paths are shown alone. */
    public boolean hasNamedValues() {
        return this != STRING && this != SET && this != BITMAP && this != PATH_HASH;
    }

    static KeyType of(int ordinal) {
        return ALL[ordinal];
    }
}
