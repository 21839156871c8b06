package org.clusterarium.embeddednode.driver;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelPromise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A Netty handler that delays a connection's inbound events (open, data, close) as the {@link NodeNetwork} demands, keeping their order. */
final class Arrivals extends ChannelDuplexHandler {
    private static final long POLL_NANOS = 10_000_000;
    /** The most bytes to queue. Beyond that, reading stops and the sender blocks, as with a full TCP window. */
    private static final long MAX_BYTES = 1 << 20;

    private final NodeNetwork network;
    private final Deque<Arrival> waiting = new ArrayDeque<>();
    private NodeNetwork.Route route = NodeNetwork.Route.DIRECT;
    private long waitingBytes;

    /** Guards against re-entry: a delivery can start a slow script, which may call {@link #deliverDue} again. */
    private boolean passing;

    private record Arrival(Runnable passing, int bytes, long dueNanos) {}

    Arrivals(NodeNetwork network) {
        this.network = network;
    }

    /** Binds first: the network must know the local port before the server accepts the connection. */
    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, @Nullable SocketAddress source, ChannelPromise done) {
        InetSocketAddress server = (InetSocketAddress) remote;
        if (!Sockets.isLoopback(server)) {
            context.connect(server, source, done);
            return;
        }
        context.bind(source == null ? Sockets.loopbackFor(server) : source).addListener(bound -> {
            if (!bound.isSuccess()) {
                done.tryFailure(bound.cause());
                return;
            }
            InetSocketAddress local = (InetSocketAddress) context.channel().localAddress();
            route = network.connects(local, server);
            context.connect(server, done).addListener(connected -> {
                if (!connected.isSuccess()) {
                    network.connectFailed(local, server);
                }
            });
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        Channel channel = context.channel();
        if (channel.parent() != null) {
            route = network.accepts(
                    (InetSocketAddress) channel.remoteAddress(), (InetSocketAddress) channel.localAddress());
        }
        long delay = route.delayMicros(0);
        if (delay == 0 && !route.isCut()) {
            context.fireChannelActive();
        } else {
            enqueue(context, context::fireChannelActive, 0, delay);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        long delay = route.delayMicros(bytes.readableBytes());
        if (delay == 0 && waiting.isEmpty() && !route.isCut()) {
            context.fireChannelRead(message);
            return;
        }
        // the buffer is used again for the next read
        ByteBuf kept = Unpooled.copiedBuffer(bytes);
        bytes.release();
        enqueue(context, () -> context.fireChannelRead(kept), kept.readableBytes(), delay);
        context.channel().config().setAutoRead(waitingBytes < MAX_BYTES);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (waiting.isEmpty() && !route.isCut()) {
            context.fireChannelInactive();
        } else {
            // Netty empties the pipeline of a closed channel, so an event that is fired later would reach no handler
            ChannelHandlerContext last = context.pipeline().lastContext();
            enqueue(context, () -> passClose(last), 0, 0);
        }
    }

    private static void passClose(ChannelHandlerContext last) {
        try {
            ((ChannelInboundHandler) last.handler()).channelInactive(last);
        } catch (Exception e) {
            throw new IllegalStateException("The end of a connection could not be handled", e);
        }
    }

    private void enqueue(ChannelHandlerContext context, Runnable passing, int bytes, long delayMicros) {
        long delayNanos = TimeUnit.MICROSECONDS.toNanos(delayMicros);
        waiting.add(new Arrival(passing, bytes, System.nanoTime() + delayNanos));
        waitingBytes += bytes;
        if (waiting.size() == 1) {
            scheduleDelivery(context, route.isCut() ? POLL_NANOS : delayNanos);
        }
    }

    private void scheduleDelivery(ChannelHandlerContext context, long afterNanos) {
        context.executor().schedule(() -> deliverAndReschedule(context), afterNanos, TimeUnit.NANOSECONDS);
    }

    /** Delivers all queued events that are due, unless the route is cut. */
    void deliverDue() {
        boolean isCut = route.isCut();
        long now = System.nanoTime();
        Arrival next = waiting.peek();
        while (!isCut && !passing && next != null && next.dueNanos() - now <= 0) {
            // keep it at the head of the queue during delivery, so that new events queue behind it
            passing = true;
            next.passing().run();
            passing = false;
            waiting.poll();
            waitingBytes -= next.bytes();
            next = waiting.peek();
        }
    }

    private void deliverAndReschedule(ChannelHandlerContext context) {
        deliverDue();
        Arrival next = waiting.peek();
        if (next != null) {
            scheduleDelivery(context, route.isCut() ? POLL_NANOS : Math.max(0, next.dueNanos() - System.nanoTime()));
        } else if (!context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(true);
        }
    }
}
