package org.clusterarium.embeddednode.data.keyspace;

/** How a lookup treats an expired key (expireIfNeeded, db.c). */
public enum ExpiryMode {
    /** On a master: the key is deleted, and the deletion is propagated to replicas and the AOF. */
    DELETE,
    /** A replica: readers do not see the key; it stays until the master deletes it. */
    HIDE,
    /** For the master's replication stream and while loading files: the key stays visible until a command deletes it. */
    IGNORE
}
