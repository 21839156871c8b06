package org.clusterarium.app.engine.connect;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.jspecify.annotations.Nullable;

/**
 * A command for lettuce. Lettuce keeps the connection, the order of commands and their timeouts. The bytes are ours in both directions, so that the same
 * bounds hold for every reply.
 */
final class WireCommand extends Command<byte[], byte[], NodeReply> {
    private final NodeCommand command;

    WireCommand(NodeCommand command) {
        super(new Name(command.name()), new Output(command));
        this.command = command;
    }

    @Override
    public void encode(ByteBuf buffer) {
        buffer.writeBytes(command.encoded());
    }

    /** As {@link DirectSocket#ownMillis}, for a command that lettuce has wrapped. */
    static long ownMillis(RedisCommand<?, ?, ?> wrapped) {
        return wrapped.getOutput() instanceof Output output ? DirectSocket.ownMillis(output.command) : 0;
    }

    /** Puts a {@link ReplyHandler} into each connection. */
    static NettyCustomizer customizer() {
        return new NettyCustomizer() {
            @Override
            public void afterChannelInitialized(Channel channel) {
                CommandHandler commands = channel.pipeline().get(CommandHandler.class);
                channel.pipeline()
                        .addBefore(channel.pipeline().context(commands).name(), "replies", new ReplyHandler(commands));
            }
        };
    }

    private record Name(String name) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return name.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Holds the reply. Errors are replies, too, so that lettuce does not turn them into exceptions. */
    private static final class Output extends CommandOutput<byte[], byte[], NodeReply> {
        private final NodeCommand command;

        Output(NodeCommand command) {
            super(ByteArrayCodec.INSTANCE, new NodeReply.Nil());
            this.command = command;
        }

        void answered(NodeReply reply) {
            output = reply;
        }

        @Override
        public void set(@Nullable ByteBuffer receipt) {
            // the reply is there already
        }
    }

    /** Reads the replies before lettuce, which would keep all that a server sends. Lettuce gets +OK as a receipt for each one. */
    private static final class ReplyHandler extends SimpleChannelInboundHandler<ByteBuf> {
        private final CommandHandler commands;
        private final RespReader reader = new RespReader();

        ReplyHandler(CommandHandler commands) {
            this.commands = commands;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            reader.feed(ByteBufUtil.getBytes(bytes));
            boolean hasMore = true;
            while (hasMore && context.channel().isOpen()) {
                RedisCommand<?, ?, ?> command = commands.getStack().peek();
                try {
                    hasMore = pass(context, command != null && command.getOutput() instanceof Output own ? own : null);
                } catch (TroubleException unreadable) {
                    if (command != null) {
                        command.completeExceptionally(unreadable);
                    }
                    context.close();
                    return;
                }
            }
        }

        /**
         * Returns whether a whole reply had arrived.
         *
         * @param waiting null if no command waits: a server may turn a new client away with an error
         */
        private boolean pass(ChannelHandlerContext context, @Nullable Output waiting) throws TroubleException {
            NodeReply reply = reader.next(waiting == null ? ReplyBound.QUESTION : CommandPolicy.bound(waiting.command));
            if (reply == null) {
                return false;
            } else if (waiting != null) {
                waiting.answered(reply);
            }
            String receipt = waiting != null || reply.isOk() ? "+OK" : "-" + reply.complaint();
            context.fireChannelRead(Unpooled.wrappedBuffer((receipt + "\r\n").getBytes(StandardCharsets.UTF_8)));
            return true;
        }
    }
}
