package org.clusterarium.app.engine.connect;

import io.lettuce.core.protocol.RedisCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;

/**
 * Closes a Lettuce connection whose server sends an oversized reply, or invalid RESP2. Lettuce has no such limit, so one broken server could fill the
 * memory. All other bytes reach Lettuce unchanged. Runs on the event loop of its connection.
 */
final class ReplyGuard extends SimpleChannelInboundHandler<ByteBuf> {

    private final RespReader reader = RespReader.withoutValues();

    /** The commands that were sent and may still wait for their reply, the oldest first. */
    private final Deque<RedisCommand<?, ?, ?>> pending = new ArrayDeque<>();

    /** Adds the guard to a new connection, behind TLS. */
    void addTo(ChannelPipeline pipeline) {
        ChannelHandlerContext tls = pipeline.context(SslHandler.class);
        if (tls == null) {
            pipeline.addFirst(this);
        } else {
            pipeline.addAfter(tls.name(), "reply-guard", this);
        }
        pipeline.addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                noteSent(message instanceof Collection<?> batch ? batch : List.of(message));
                context.write(message, promise);
            }
        });
    }

    private void noteSent(Collection<?> messages) {
        for (Object message : messages) {
            // Lettuce does not send a command that has timed out
            if (message instanceof RedisCommand<?, ?, ?> command && !command.isDone()) {
                pending.add(command);
            }
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        if (!context.channel().isOpen()) {
            return;
        }
        reader.feed(ByteBufUtil.getBytes(bytes));
        try {
            while (reader.next(bound()) != null) {
                pending.poll();
            }
            context.fireChannelRead(bytes.retain());
        } catch (TroubleException refused) {
            pending.forEach(command -> command.completeExceptionally(refused));
            context.close();
        }
    }

    /** The size limit for the next reply. A server can also send an error without a command, to turn a new client away. */
    private ReplyBound bound() {
        RedisCommand<?, ?, ?> oldest = pending.peek();
        return oldest == null
                ? ReplyBound.QUESTION
                : ReplyOutput.original(oldest).map(CommandPolicy::bound).orElse(ReplyBound.QUESTION);
    }
}
