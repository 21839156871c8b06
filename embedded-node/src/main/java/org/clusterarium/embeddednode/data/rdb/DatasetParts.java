package org.clusterarium.embeddednode.data.rdb;

import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;

/** A file with a whole dataset that is made piece by piece. */
public interface DatasetParts extends KeyspaceVisitor {
    /** A library of functions; before the first key. */
    void library(byte[] code);

    /** Bytes that {@link #take} would give. */
    int pending();

    /** The bytes made since the last time. */
    byte[] take();

    /** Makes what comes after the last key. */
    void end();
}
