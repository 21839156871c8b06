package org.clusterarium.app.engine.connect;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.protocol.RedisCommand;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress.AnnouncedHost;
import org.jspecify.annotations.Nullable;

/** Builds a {@link NodeReply} from the RESP2 values that Lettuce decodes. An error of the server is a reply too, not an exception. */
final class ReplyOutput extends CommandOutput<byte[], byte[], NodeReply> {

    private final NodeCommand command;

    /** The arrays that still wait for items, the innermost first. */
    private final Deque<OpenArray> open = new ArrayDeque<>();

    private record OpenArray(int length, List<NodeReply> items) {}

    private ReplyOutput(NodeCommand command) {
        super(ByteArrayCodec.INSTANCE, new NodeReply.Nil());
        this.command = command;
    }

    /** Makes a Lettuce command of any command, also of one that Lettuce has no method for. */
    static RedisCommand<byte[], byte[], NodeReply> toLettuce(NodeCommand command) {
        CommandArgs<byte[], byte[]> arguments = new CommandArgs<>(ByteArrayCodec.INSTANCE);
        for (int i = 1; i < command.size(); i++) {
            arguments.add(command.word(i));
        }
        return new Command<>(new CommandName(command), new ReplyOutput(command), arguments);
    }

    /** The command that was passed to {@link #toLettuce}; empty for a command of Lettuce itself. */
    static Optional<NodeCommand> original(RedisCommand<?, ?, ?> sent) {
        return sent.getOutput() instanceof ReplyOutput own ? Optional.of(own.command) : Optional.empty();
    }

    @Override
    public void set(@Nullable ByteBuffer bytes) {
        add(bytes == null ? new NodeReply.Nil() : new NodeReply.Text(codec.decodeValue(bytes)));
    }

    @Override
    public void set(long number) {
        add(new NodeReply.Int(number));
    }

    @Override
    public void setError(ByteBuffer message) {
        add(new NodeReply.Error(
                AnnouncedHost.maskSecrets(StandardCharsets.UTF_8.decode(message).toString())));
    }

    @Override
    public void multi(int length) {
        if (length > 0) {
            open.push(new OpenArray(length, new ArrayList<>()));
        } else {
            add(length == 0 ? new NodeReply.Array(List.of()) : new NodeReply.Nil());
        }
    }

    private void add(NodeReply item) {
        OpenArray array = open.peek();
        if (array == null) {
            output = item;
            return;
        }
        array.items().add(item);
        if (array.items().size() == array.length()) {
            add(new NodeReply.Array(open.pop().items()));
        }
    }

    private record CommandName(NodeCommand command) implements ProtocolKeyword {

        @Override
        public byte[] getBytes() {
            return command.word(0);
        }

        @Override
        public String toString() {
            return command.name();
        }
    }
}
