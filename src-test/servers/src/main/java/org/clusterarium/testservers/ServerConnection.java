package org.clusterarium.testservers;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** A connection that opens with its first command and reconnects when needed. It stays open, so SELECT and ASKING apply to later commands. */
final class ServerConnection implements AutoCloseable {
    private final NodeAddress address;
    private final int timeoutMillis;
    private final List<NodeCommand> handshake;
    private RespReader reader = new RespReader();
    private @Nullable SocketChannel channel;

    /** @param handshake sent after each connect; the replies are ignored */
    ServerConnection(NodeAddress address, Duration timeout, List<NodeCommand> handshake) {
        this.address = address;
        this.timeoutMillis = (int) timeout.toMillis();
        this.handshake = handshake;
    }

    /** Returns the reply, or {@link NodeReply.Unreachable} if none comes. */
    synchronized NodeReply send(NodeCommand command) {
        try {
            return exchange(channel != null && isUsable(channel) ? channel : connect(), command);
        } catch (IOException e) {
            close();
            return new NodeReply.Unreachable(e.toString(), kindOf(e));
        }
    }

    private static TroubleKind kindOf(IOException failure) {
        if (failure instanceof ConnectException) {
            return TroubleKind.REFUSED;
        }
        return failure instanceof SocketTimeoutException ? TroubleKind.NO_ANSWER : TroubleKind.LOST;
    }

    /** False if the server has closed the connection since the last command. */
    private static boolean isUsable(SocketChannel open) {
        try {
            open.configureBlocking(false);
            int unexpected = open.read(ByteBuffer.allocate(1));
            open.configureBlocking(true);
            return unexpected == 0;
        } catch (IOException reset) {
            return false;
        }
    }

    private SocketChannel connect() throws IOException {
        close();
        SocketChannel fresh = SocketChannel.open();
        channel = fresh;
        reader = new RespReader();
        fresh.socket().connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
        fresh.socket().setSoTimeout(timeoutMillis);
        fresh.socket().setTcpNoDelay(true);
        for (NodeCommand command : handshake) {
            exchange(fresh, command);
        }
        return fresh;
    }

    private NodeReply exchange(SocketChannel open, NodeCommand command) throws IOException {
        open.socket().getOutputStream().write(command.encoded());
        NodeReply reply = reader.next(ReplyBound.DATA);
        while (reply == null) {
            if (reader.fill(open.socket().getInputStream()) < 0) {
                throw new EOFException("closed by the server");
            }
            reply = reader.next(ReplyBound.DATA);
        }
        return reply;
    }

    @Override
    public synchronized void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException ignored) {
            // the connection is not used again
        }
        channel = null;
    }
}
