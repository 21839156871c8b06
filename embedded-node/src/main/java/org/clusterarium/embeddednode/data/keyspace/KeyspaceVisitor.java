package org.clusterarium.embeddednode.data.keyspace;

/** Receives whole entries, either from the keyspace for serialization or from a file for loading. */
@FunctionalInterface
public interface KeyspaceVisitor {
    /** Expiry of a key that has none. */
    long NO_EXPIRY = -1;

    /**
     * Receives a key with its value. A visitor that reads the keyspace must not modify them; a caller that loads them must not use them afterwards.
     *
     * @param expireAtMillis Unix time, or {@link #NO_EXPIRY}
     */
    void entry(int db, byte[] key, Value value, long expireAtMillis);
}
