package org.clusterarium.embeddednode.driver;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Arrays;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.Input;
import org.clusterarium.embeddednode.resp.RequestDecoder;
import org.jspecify.annotations.Nullable;

/** The Netty handler of one client: decodes incoming bytes into commands. Reading pauses while the client does not read its replies. */
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private final NodeDriver driver;
    private final ClientConnections connections;
    private final long id;
    private final RequestDecoder decoder;
    private @Nullable Channel channel;
    private boolean suspended;
    private @Nullable SubscriberLimit limit;

    ClientConnection(NodeDriver driver, ClientConnections connections, long id) {
        this.driver = driver;
        this.connections = connections;
        this.id = id;
        this.decoder = new RequestDecoder(
                driver.config.get(Directives.CLIENT_QUERY_BUFFER_LIMIT),
                driver.config.get(Directives.PROTO_MAX_BULK_LEN));
    }

    long id() {
        return id;
    }

    @Nullable
    Channel channel() {
        return channel;
    }

    void authenticated() {
        decoder.authenticated(true);
    }

    /** Turns the pub/sub output buffer limit on or off for this client. */
    void subscribes(boolean subscribed) {
        limit = subscribed ? new SubscriberLimit(driver.config) : null;
    }

    boolean exceedsSubscriberLimit(long pendingBytes) {
        return limit != null && limit.isExceeded(pendingBytes, driver.nowMicros());
    }

    void suspend(boolean wanted) {
        if (suspended != wanted) {
            suspended = wanted;
            updateAutoRead();
        }
    }

    private void updateAutoRead() {
        if (channel != null) {
            channel.config().setAutoRead(!suspended && channel.isWritable());
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        // TLS keeps the beginning of a record in its buffer until the rest arrives
        if (!Pipelines.isSecured(channel)) {
            channel.config().setRecvByteBufAllocator(driver.readBuffer);
        }
        connections.opened(this);
        driver.handle(new Input.ClientOpened(
                id, Sockets.text(channel.remoteAddress()), Sockets.text(channel.localAddress())));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            feed(bytes);
        } finally {
            bytes.release();
        }
        List<byte[][]> commands = decoder.drain();
        while (!commands.isEmpty()) {
            driver.handle(new Input.ClientCommands(id, commands));
            commands = decoder.drain();
        }
        String error = decoder.error();
        if (error != null) {
            driver.handle(new Input.ClientProtocolError(id, error));
        }
    }

    private void feed(ByteBuf bytes) {
        byte[] scratch = driver.scratch;
        while (bytes.isReadable()) {
            int count = Math.min(scratch.length, bytes.readableBytes());
            bytes.readBytes(scratch, 0, count);
            decoder.feed(scratch, 0, count);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        updateAutoRead();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        connections.closed(this);
        driver.handle(new Input.ClientClosed(id));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        driver.socketFailed(cause);
        context.close();
    }

    /**
     * How much output may wait for one subscriber: the class {@code pubsub} of {@code client-output-buffer-limit}
     * (checkClientOutputBufferLimits, networking.c).
     */
    static final class SubscriberLimit {
        private static final long MICROS_PER_SECOND = 1_000_000;

        private final NodeConfig config;
        private long overSoftSinceMicros;

        SubscriberLimit(NodeConfig config) {
            this.config = config;
        }

        /** Whether that many bytes are too many: above the hard limit, or above the soft one for longer than its seconds. */
        boolean isExceeded(long pendingBytes, long nowMicros) {
            List<String> words = Arrays.asList(
                    config.get(Directives.CLIENT_OUTPUT_BUFFER_LIMIT).split(" "));
            int at = words.indexOf("pubsub") + 1;
            long hard = Long.parseLong(words.get(at));
            long soft = Long.parseLong(words.get(at + 1));
            long seconds = Long.parseLong(words.get(at + 2));
            if (hard > 0 && pendingBytes >= hard) {
                return true;
            }
            if (soft == 0 || pendingBytes < soft) {
                overSoftSinceMicros = 0;
                return false;
            }
            if (overSoftSinceMicros == 0) {
                overSoftSinceMicros = nowMicros;
                return false;
            }
            return nowMicros - overSoftSinceMicros > seconds * MICROS_PER_SECOND;
        }
    }
}
