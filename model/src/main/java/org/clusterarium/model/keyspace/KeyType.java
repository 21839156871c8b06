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
            default -> MODULE;
        };
    }

    static KeyType of(int ordinal) {
        return ALL[ordinal];
    }
}
