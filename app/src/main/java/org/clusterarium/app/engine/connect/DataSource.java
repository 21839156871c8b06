package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.OutputStream;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** Reads and writes all data of servers. */
@FunctionalInterface
public interface DataSource {
    /**
     * Writes the data of a server as an RDB file. Blocks until all are there; safe to call from any thread.
     *
     * @param node by the address it announces
     * @return size in bytes
     * @throws IOException if the server does not send them, or not all
     */
    long download(NodeAddress node, OutputStream sink) throws IOException;

    /** Downloads the data of a server in every mode. The person has asked for just this, and knows that the server may have to fork. */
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

    /** A connection over which one thread writes keys. Any thread may close it, which ends what the other one waits for. */
    interface KeyWriter extends AutoCloseable {
        /** Writes what the buffer has, and empties it. Blocks while the server does not take it. */
        void write(CommandBuffer commands) throws IOException;

        /** Blocks until the next reply is there. */
        NodeReply reply() throws IOException;

        @Override
        void close();
    }
}
