package org.clusterarium.embeddednode.driver;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Input;

/** Connections to the client ports of other servers, such as the master or MIGRATE targets. */
final class OutboundConnections {
    private final Map<Long, Channel> channels = new LinkedHashMap<>();
    private final NodeDriver driver;
    private final Kind kind;

    OutboundConnections(NodeDriver driver, Kind kind) {
        this.driver = driver;
        this.kind = kind;
    }

    /** Creates the core's inputs for one kind of connection: connected (with the local IP), bytes received, and closed (with the reason). */
    record Kind(
            BiFunction<Long, String, Input> connected,
            BiFunction<Long, byte[], Input> received,
            BiFunction<Long, String, Input> closed) {
        static final Kind MASTER = new Kind(
                (link, localIp) -> new Input.MasterLinkConnected(link),
                Input.MasterLinkReceived::new,
                Input.MasterLinkClosed::new);
        static final Kind PEER =
                new Kind(Input.PeerLinkConnected::new, Input.PeerLinkReceived::new, Input.PeerLinkClosed::new);
    }

    void open(long link, String host, int port, String sourceIp) {
        InetSocketAddress server = new InetSocketAddress(host, port);
        if (server.isUnresolved() || !driver.mayConnectTo(server)) {
            String reason = server.isUnresolved() ? "Unknown host " + host : "This node may not connect to " + host;
            driver.handle(kind.closed().apply(link, reason));
            return;
        }
        boolean isReplication = kind.equals(Kind.MASTER) || driver.config.isForSentinel();
        Bootstrap bootstrap = driver.outbound(
                new Connection(link), isReplication ? Directives.TLS.replication : Directives.TLS.cluster, sourceIp);
        Channel channel = bootstrap
                .connect(server)
                .addListener(done -> {
                    Throwable cause = done.cause();
                    if (cause != null) {
                        lost(link, cause.getMessage() == null ? cause.toString() : cause.getMessage());
                    }
                })
                .channel();
        channels.put(link, channel);
    }

    void send(long link, byte[] bytes) {
        Channel channel = channels.get(link);
        if (channel != null && channel.isActive()) {
            channel.write(Unpooled.wrappedBuffer(bytes), channel.voidPromise());
            driver.flusher.add(channel);
        }
    }

    void close(long link) {
        Channel channel = channels.remove(link);
        if (channel != null) {
            channel.close();
        }
    }

    List<Channel> all() {
        return new ArrayList<>(channels.values());
    }

    private void lost(long link, String reason) {
        if (channels.remove(link) != null) {
            driver.handle(kind.closed().apply(link, reason));
        }
    }

    private final class Connection extends ChannelInboundHandlerAdapter {
        private final long link;

        Connection(long link) {
            this.link = link;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            String local = Sockets.ip((InetSocketAddress) context.channel().localAddress());
            driver.handle(kind.connected().apply(link, local));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            byte[] copy = new byte[bytes.readableBytes()];
            bytes.readBytes(copy);
            bytes.release();
            if (channels.containsKey(link)) {
                driver.handle(kind.received().apply(link, copy));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            lost(link, "Connection reset by peer");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            driver.socketFailed(cause);
            context.close();
        }
    }
}
