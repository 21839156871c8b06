package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.List;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** Opens a connection for one thread on first use, and reopens it after a loss. During the retry delay after a failure, it throws that failure again. */
final class DirectConnector implements AutoCloseable {
    private final GatewayOptions options;
    private final NodeAddress node;
    private @Nullable DirectSocket socket;
    private @Nullable IOException lastFailure;
    private long notBeforeNanos;
    private boolean closed;

    /** @param node the address at which the node is reachable */
    DirectConnector(GatewayOptions options, NodeAddress node) {
        this.options = options;
        this.node = node;
    }

    /** Returns the connection, and opens it if needed. Blocks. Only one thread may call this. */
    DirectSocket connection() throws IOException {
        return send(List.of(), options.limits().connectTimeout().toMillis());
    }

    /**
     * Writes commands to the {@link #connection}, and returns it. On a new connection, commands that change something wait for the proof of the server's identity.
     *
     * @param timeoutMillis for the replies of that proof
     */
    DirectSocket send(List<NodeCommand> commands, long timeoutMillis) throws IOException {
        DirectSocket open = current();
        if (open == null) {
            boolean changesNothing = commands.stream().allMatch(CommandPolicy::changesNothing);
            open = open(changesNothing ? commands : List.of(), timeoutMillis);
            if (changesNothing) {
                return open;
            }
        }
        open.timeout(timeoutMillis);
        open.requireExpected(options.servers(), node);
        open.write(commands);
        return open;
    }

    private synchronized @Nullable DirectSocket current() throws IOException {
        if (closed) {
            throw new IOException("The connection was closed");
        }
        if (socket == null && lastFailure != null && System.nanoTime() - notBeforeNanos < 0) {
            throw lastFailure;
        }
        return socket;
    }

    private DirectSocket open(List<NodeCommand> first, long timeoutMillis) throws IOException {
        try {
            return opened(DirectSocket.open(options, node, ClientName.COMMANDS, first, timeoutMillis));
        } catch (IOException e) {
            failed(e);
            throw e;
        }
    }

    private synchronized DirectSocket opened(DirectSocket fresh) throws IOException {
        lastFailure = null;
        if (closed) {
            fresh.close();
        }
        socket = fresh;
        return fresh;
    }

    private synchronized void failed(IOException failure) {
        lastFailure = failure;
        notBeforeNanos = System.nanoTime() + options.limits().shortestRetry().toNanos();
    }

    /** Drops an idle connection that the server has closed in the meantime, for example by a restart. */
    synchronized void dropIfEnded() {
        if (socket != null && socket.endsWithin(1)) {
            disconnect();
        }
    }

    /** Makes the current or next use of the connection fail. Unlike {@link #disconnect}, it cannot replace a connection unnoticed, which would lose a WATCH. */
    synchronized void abort() {
        if (socket != null) {
            socket.close();
        }
    }

    /** Closes the current connection. A thread that waits on it gets an error. */
    synchronized void disconnect() {
        DirectSocket known = socket;
        socket = null;
        if (known != null) {
            known.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }
}
