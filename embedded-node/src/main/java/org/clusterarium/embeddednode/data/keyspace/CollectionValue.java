package org.clusterarium.embeddednode.data.keyspace;

/** A hash, list, set or sorted set. Its key is deleted together with its last element. */
public interface CollectionValue extends Value {
    /** The number of elements. */
    int size();
}
