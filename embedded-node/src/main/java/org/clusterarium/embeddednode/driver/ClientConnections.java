package org.clusterarium.embeddednode.driver;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;

/** The sockets of clients. */
final class ClientConnections {
    /** redis-server's default hard output limit for replicas. A client with more pending output is closed at its next reply. */
    private static final long MAX_PENDING_OUTPUT = 256L * 1024 * 1024;

    private final Map<Long, ClientConnection> connections = new LinkedHashMap<>();
    private final NodeDriver driver;
    private long accepted;

    ClientConnections(NodeDriver driver) {
        this.driver = driver;
    }

    /** Handler for a socket just accepted. */
    ClientConnection accept() {
        accepted++;
        return new ClientConnection(driver, this, -accepted);
    }

    void opened(ClientConnection connection) {
        connections.put(connection.id(), connection);
    }

    void closed(ClientConnection connection) {
        connections.remove(connection.id());
    }

    void reply(Effect.Reply reply) {
        ClientConnection connection = connections.get(reply.client());
        Channel channel = connection == null ? null : connection.channel();
        if (connection == null || channel == null) {
            return;
        }
        ChannelOutboundBuffer output = channel.unsafe().outboundBuffer();
        long pending = output == null ? 0 : output.totalPendingWriteBytes();
        if (pending > MAX_PENDING_OUTPUT || connection.exceedsSubscriberLimit(pending)) {
            driver.log(
                    LogLevel.WARNING,
                    "Client " + Sockets.text(channel.remoteAddress())
                            + " scheduled to be closed ASAP for overcoming of output buffer limits.");
            channel.close();
            return;
        }
        ByteBuf sent = channel.alloc().directBuffer(reply.length());
        sent.writeBytes(reply.bytes(), reply.offset(), reply.length());
        channel.write(sent, channel.voidPromise());
        driver.flusher.add(channel);
    }

    void close(long client) {
        ClientConnection connection = connections.get(client);
        Channel channel = connection == null ? null : connection.channel();
        if (channel != null) {
            channel.write(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            driver.flusher.add(channel);
        }
    }

    /** Runs the action on the client's connection, if it is still open. */
    void ifOpen(long client, Consumer<ClientConnection> action) {
        ClientConnection connection = connections.get(client);
        if (connection != null) {
            action.accept(connection);
        }
    }

    Iterable<ClientConnection> all() {
        return new ArrayList<>(connections.values());
    }
}
