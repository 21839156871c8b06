package org.clusterarium.embeddednode.data.keyspace;

import java.util.Locale;

/** Data types with the word the TYPE command answers. */
public enum ValueType {
    STRING,
    LIST,
    SET,
    ZSET,
    HASH,
    STREAM,
    ARRAY;

    /** Lower case, as on the wire. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
