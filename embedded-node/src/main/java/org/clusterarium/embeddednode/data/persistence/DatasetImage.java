package org.clusterarium.embeddednode.data.persistence;

import java.util.function.BiConsumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.rdb.DatasetParts;
import org.clusterarium.embeddednode.data.rdb.RdbParts;
import org.clusterarium.embeddednode.data.rdb.RdbWriter;

/** Makes RDB images of a node's dataset ({@code rdbSaveInfoAuxFields}). */
public final class DatasetImage {
    private DatasetImage() {}

    /** A complete RDB image that records the given replication id and offset. */
    public static byte[] of(NodeEnvironment node, String replicationId, long offset) {
        RdbWriter writer = new RdbWriter(node.config().get(Directives.RDBCOMPRESSION));
        describe(node, writer::aux);
        history(replicationId, offset, writer::aux);
        writer.aux("aof-base", "0");
        node.functions().code().forEach(writer::library);
        node.keyspace().forEach(writer);
        return writer.finish();
    }

    /** Starts an RDB file with its AUX fields and function libraries. */
    static DatasetParts file(NodeEnvironment node) {
        RdbParts parts = begin(node);
        String id = node.replication().historyId();
        if (id != null) {
            history(id, node.replication().offset(), parts::aux);
        }
        parts.aux("aof-base", "0");
        node.functions().code().forEach(parts::library);
        return parts;
    }

    /** Starts the RDB base file of an AOF. */
    static DatasetParts base(NodeEnvironment node) {
        RdbParts parts = begin(node);
        parts.aux("aof-base", "1");
        return parts;
    }

    private static RdbParts begin(NodeEnvironment node) {
        RdbParts parts = new RdbParts(node.keyspace(), node.config().get(Directives.RDBCOMPRESSION));
        describe(node, parts::aux);
        return parts;
    }

    private static void describe(NodeEnvironment node, BiConsumer<String, String> aux) {
        ServerVersion version = node.config().get(Directives.ANSWER_AS);
        aux.accept(version.server() + "-ver", version.version());
        aux.accept("redis-bits", "64");
        aux.accept("ctime", Long.toString(node.nowMillis() / 1000));
    }

    private static void history(String id, long offset, BiConsumer<String, String> aux) {
        aux.accept("repl-stream-db", "0");
        aux.accept("repl-id", id);
        aux.accept("repl-offset", Long.toString(offset));
    }
}
