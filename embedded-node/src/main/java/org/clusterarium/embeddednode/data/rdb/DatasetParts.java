package org.clusterarium.embeddednode.data.rdb;

import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;

/** A serializer that produces a file of the whole dataset part by part. */
public interface DatasetParts extends KeyspaceVisitor {
    /** Writes a function library; call it before the first key. */
    void library(byte[] code);

    /** Bytes that {@link #take} would give. */
    int pending();

    /** Returns and clears the bytes produced since the last call. */
    byte[] take();

    /** Writes the file's trailer, after the last key. */
    void end();
}
