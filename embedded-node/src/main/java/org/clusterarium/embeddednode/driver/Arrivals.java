package org.clusterarium.embeddednode.driver;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Everything that arrives on a connection, its beginning and its end included, passes when the {@link NodeNetwork} lets it, in order. */
final class Arrivals extends ChannelInboundHandlerAdapter {
    private static final long LOOK_AGAIN_NANOS = 10_000_000;
    /** So much waits here; the rest waits at the sender, as if its window were full. */
    private static final long MOST_BYTES = 1 << 20;

    private final NodeNetwork network;
    private final Deque<Arrival> waiting = new ArrayDeque<>();
    private String from = "";
    private String to = "";
    private long waitingBytes;

    /** An arrival has started a slow script, which may call {@link #passDue} again. */
    private boolean passing;

    private record Arrival(Runnable passing, int bytes, long dueNanos) {}

    Arrivals(NodeNetwork network) {
        this.network = network;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        from = Sockets.ip((InetSocketAddress) context.channel().remoteAddress());
        to = Sockets.ip((InetSocketAddress) context.channel().localAddress());
        long delay = network.delayMicros(from, to, 0);
        if (delay == 0 && !network.isCut(from, to)) {
            context.fireChannelActive();
        } else {
            keep(context, context::fireChannelActive, 0, delay);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        long delay = network.delayMicros(from, to, bytes.readableBytes());
        if (delay == 0 && waiting.isEmpty() && !network.isCut(from, to)) {
            context.fireChannelRead(message);
            return;
        }
        // the buffer is used again for the next read
        ByteBuf kept = Unpooled.copiedBuffer(bytes);
        bytes.release();
        keep(context, () -> context.fireChannelRead(kept), kept.readableBytes(), delay);
        context.channel().config().setAutoRead(waitingBytes < MOST_BYTES);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (waiting.isEmpty() && !network.isCut(from, to)) {
            context.fireChannelInactive();
        } else {
            keep(context, context::fireChannelInactive, 0, 0);
        }
    }

    private void keep(ChannelHandlerContext context, Runnable passing, int bytes, long delayMicros) {
        long delayNanos = TimeUnit.MICROSECONDS.toNanos(delayMicros);
        waiting.add(new Arrival(passing, bytes, System.nanoTime() + delayNanos));
        waitingBytes += bytes;
        if (waiting.size() == 1) {
            lookAgain(context, network.isCut(from, to) ? LOOK_AGAIN_NANOS : delayNanos);
        }
    }

    private void lookAgain(ChannelHandlerContext context, long afterNanos) {
        context.executor().schedule(() -> letPass(context), afterNanos, TimeUnit.NANOSECONDS);
    }

    /** Lets everything pass whose time has come. */
    void passDue() {
        boolean isCut = network.isCut(from, to);
        long now = System.nanoTime();
        Arrival next = waiting.peek();
        while (!isCut && !passing && next != null && next.dueNanos() - now <= 0) {
            // stays the first until it has passed: what arrives meanwhile comes after it
            passing = true;
            next.passing().run();
            passing = false;
            waiting.poll();
            waitingBytes -= next.bytes();
            next = waiting.peek();
        }
    }

    private void letPass(ChannelHandlerContext context) {
        passDue();
        Arrival next = waiting.peek();
        if (next != null) {
            lookAgain(
                    context,
                    network.isCut(from, to) ? LOOK_AGAIN_NANOS : Math.max(0, next.dueNanos() - System.nanoTime()));
        } else if (!context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(true);
        }
    }
}
