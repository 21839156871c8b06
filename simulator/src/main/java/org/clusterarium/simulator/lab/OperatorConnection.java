package org.clusterarium.simulator.lab;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.topology.NodeAddress;

/** A blocking connection for the few commands that form a lab: it is up long before a client library would be loaded. */
public final class OperatorConnection implements Closeable {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Socket socket;
    private final InputStream input;
    private final RespReader reader = new RespReader();

    /** @throws IOException if the node does not accept the connection within 5 s */
    public OperatorConnection(NodeAddress node) throws IOException {
        this(node, LabTransport.PLAIN);
    }

    /** Connects to a node of a lab that may use TLS. */
    public OperatorConnection(NodeAddress node, LabTransport transport) throws IOException {
        socket = transport.newSocket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        try {
            socket.connect(new InetSocketAddress(node.host(), node.port()), TIMEOUT_MILLIS);
            input = socket.getInputStream();
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    /** Sends a command and waits for its reply. */
    public NodeReply call(String... command) throws IOException {
        return call(NodeCommand.of((Object[]) command));
    }

    /** Sends a command whose arguments need not be text, and waits for its reply. */
    public NodeReply call(NodeCommand command) throws IOException {
        socket.getOutputStream().write(command.encoded());
        NodeReply reply;
        while ((reply = reader.next(ReplyBound.DATA)) == null) {
            if (reader.fill(input) < 0) {
                throw new IOException("The node closed the connection");
            }
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
