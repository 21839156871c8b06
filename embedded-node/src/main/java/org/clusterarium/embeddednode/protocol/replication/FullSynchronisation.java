package org.clusterarium.embeddednode.protocol.replication;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.keyspace.KeyspaceVisitor;
import org.clusterarium.embeddednode.data.rdb.RdbReader;

/** Replaces a dataset by an image, all or nothing. */
final class FullSynchronisation {
    private FullSynchronisation() {}

    /** @throws org.clusterarium.embeddednode.data.rdb.RdbFormatException if the image cannot be read; the old dataset is still there then */
    static void load(NodeEnvironment node, byte[] image) {
        KeyspaceVisitor onlyChecking = (db, key, value, expireAtMillis) -> {};
        RdbReader.read(image, node.keyspace().values(), onlyChecking).loadLibraries(node.functions());
        node.keyspace().flushAll();
        node.log(LogLevel.NOTICE, "MASTER <-> REPLICA sync: Loading DB in memory");
        RdbReader.read(image, node.keyspace().values(), node.keyspace().loader());
    }
}
