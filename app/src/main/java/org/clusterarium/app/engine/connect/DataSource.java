package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.OutputStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Bulk access to the data of servers: downloads RDB snapshots, and writes keys for a restore. */
@FunctionalInterface
public interface DataSource {
    /**
     * Writes the data of a server to the sink in RDB format. Blocks until the end; safe to call from any thread.
     *
     * @param node the address that the node announces
     * @return size in bytes
     * @throws IOException if the server does not send all its data
     */
    long download(NodeAddress node, OutputStream sink) throws IOException;

    /** False for simulated nodes, whose data exist only in the simulation. */
    default boolean hasRealData() {
        return true;
    }

    /** Downloads the data of a server, also on a read-only connection. The user has explicitly asked for it, and knows that the server may have to fork. */
    default long downloadOnRequest(NodeAddress node, OutputStream sink) throws IOException {
        return download(node, sink);
    }

    /**
     * Connects to a server to write keys of a backup. Blocks; the connection is for one thread.
     *
     * @param node by the address it announces
     * @throws IOException if the server cannot be reached, or nothing can be written here
     */
    default KeyWriter writer(NodeAddress node) throws IOException {
        throw new IOException("Keys cannot be written to " + node.hostAndPort());
    }

    /** A connection over which one thread writes keys. Any thread may close it, which aborts a blocked read or write. */
    interface KeyWriter extends AutoCloseable {
        /** The command with which keys are written. */
        NodeCommand RESTORE = NodeCommand.of("RESTORE-ASKING");

        /** Sends the buffered commands and empties the buffer. Blocks while the server does not read. */
        void write(CommandBuffer commands) throws IOException;

        /** Blocks until the next reply is there. */
        NodeReply reply() throws IOException;

        @Override
        void close();
    }
}
