package org.clusterarium.embeddednode.protocol.sentinel;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.jspecify.annotations.Nullable;

/** One connection to the client port of an instance. Commands are buffered until it is connected. */
final class ServerConnection {
    final long number;
    final long openedAt;
    /** When anything arrived last. */
    long lastReceivedAt;

    private final SentinelLinks connections;
    private final InstanceLink link;
    private final Consumer<List<NodeReply>> messages;
    private final Deque<Consumer<NodeReply>> waiting = new ArrayDeque<>();
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private final RespReader reader = new RespReader();
    private @Nullable String localIp;

    ServerConnection(
            SentinelLinks connections, long number, long now, InstanceLink link, Consumer<List<NodeReply>> messages) {
        this.connections = connections;
        this.number = number;
        this.openedAt = now;
        this.lastReceivedAt = now;
        this.link = link;
        this.messages = messages;
    }

    InstanceLink link() {
        return link;
    }

    /** The address it leaves this machine from; null before it is connected. */
    @Nullable
    String localIp() {
        return localIp;
    }

    /** The number of commands that await a reply. */
    int pending() {
        return waiting.size();
    }

    /** Sends a command. The consumer gets the answer; nothing if the connection ends before. */
    void send(Consumer<NodeReply> answered, String... command) {
        waiting.add(answered);
        byte[] bytes = CommandEncoder.encode(command);
        if (localIp == null) {
            unsent.writeBytes(bytes);
        } else {
            connections.send(number, bytes);
        }
    }

    void connected(String local) {
        localIp = local;
        if (unsent.size() > 0) {
            connections.send(number, unsent.toByteArray());
            unsent.reset();
        }
    }

    /** @throws TroubleException if the bytes are not valid RESP */
    void received(byte[] bytes, long now) throws TroubleException {
        lastReceivedAt = now;
        reader.feed(bytes);
        for (NodeReply reply = reader.next(ReplyBound.QUESTION);
                reply != null;
                reply = reader.next(ReplyBound.QUESTION)) {
            if (isMessage(reply)) {
                messages.accept(reply.items());
            } else {
                Consumer<NodeReply> answered = waiting.poll();
                if (answered != null) {
                    answered.accept(reply);
                }
            }
        }
    }

    private static boolean isMessage(NodeReply reply) {
        return reply.items().size() == 3 && reply.items().get(0).exact().equals("message");
    }
}
