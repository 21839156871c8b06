package org.clusterarium.embeddednode.data.keyspace;

import java.util.List;

/** The databases of a node with their per-slot index, as the cluster, replication and persistence parts see them. */
public interface Keyspace {
    /** An empty server needs memory too: {@code maxmemory 1} refuses every write. */
    long EMPTY_BYTES = 2;

    /** Keys in all databases, expired ones not yet removed included. */
    long size();

    /** Number of databases ({@code databases} directive). */
    int databases();

    /** Keys of one database, expired ones not yet removed included. */
    long size(int db);

    /** Keys of one database that have an expiry. */
    long volatileSize(int db);

    /** Whether any key is an array, expired ones not yet removed included. It can visit all keys. */
    boolean hasArrays();

    /** Whether the key exists (and is not expired) in database 0. */
    boolean exists(byte[] key);

    int countKeysInSlot(int slot);

    /** Up to {@code max} keys of the slot, in no particular but deterministic order. */
    List<byte[]> keysInSlot(int slot, int max);

    /** Visits the keys of a slot that are not expired. */
    void forEachInSlot(int slot, KeyspaceVisitor visitor);

    /** Removes all keys of a slot; returns how many. Not propagated. */
    int deleteSlot(int slot);

    void flushAll();

    /** Visits every key that is not expired, by ascending database, otherwise in no particular but deterministic order. */
    void forEach(KeyspaceVisitor visitor);

    /** Starts an incremental point-in-time snapshot of all keys. The previous snapshot must have ended. */
    KeyspaceSnapshot snapshot(KeyspaceVisitor visitor);

    /** Makes empty values of the types that are changed in place. */
    ValueFactory values();

    /** A visitor that stores the entries it receives, for loading an RDB image. It replaces existing keys and propagates nothing. */
    KeyspaceVisitor loader();
}
