package org.clusterarium.app.servers;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/** A connection on which one thread sends any command, or follows the server as a replica. Any thread may close it. All methods block. */
public final class ServerConnection implements AutoCloseable {
    private final DirectSocket socket;
    private final RdbDownload download;
    private final Consumer<NodeCommand> log;

    ServerConnection(GatewayOptions options, NodeAddress server, Consumer<NodeCommand> log) throws IOException {
        this.socket = DirectSocket.open(options, server);
        this.download = new RdbDownload(options, server);
        this.log = log;
    }

    /** Why a connection failed: the server's error if it refused the login, otherwise {@link NodeReply.Unreachable}. */
    public static NodeReply why(IOException failure) {
        return FailureText.reply(failure);
    }

    /** Writes a command into the audit log, before it is sent. */
    public void log(NodeCommand command) {
        log.accept(command);
    }

    /** @param millis between two bytes from the server */
    public void patience(long millis) throws IOException {
        socket.patience(millis);
    }

    public void write(CommandBuffer commands) throws IOException {
        socket.write(commands);
    }

    /** The next reply, which may hold values. */
    public NodeReply reply() throws IOException {
        return socket.reply(ReplyBound.DATA);
    }

    /** The next line, without its end. */
    public String line() throws IOException {
        return socket.line();
    }

    /** Reads the RDB file that follows FULLRESYNC. Returns its size in bytes. */
    public long snapshot(OutputStream sink) throws IOException {
        return download.receive(socket, sink);
    }

    /** Reads what has arrived of the replication stream. Returns the number of bytes, or -1 at its end. */
    public int read(byte[] into) throws IOException {
        return socket.in().read(into, 0, into.length);
    }

    @Override
    public void close() {
        socket.close();
    }
}
