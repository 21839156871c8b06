package org.clusterarium.simulator.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.simulator.network.Endpoint;
import org.clusterarium.simulator.network.SimulatedConnection;
import org.jspecify.annotations.Nullable;

/** A client connection to one node of a simulation. Commands are answered in order; when the connection ends, the rest fails. */
public final class SimulatedClient implements Endpoint {
    private final Deque<Consumer<NodeReply>> expected = new ArrayDeque<>();
    private final RespReader reader = new RespReader();
    private @Nullable SimulatedConnection connection;
    private boolean open = true;

    SimulatedClient() {}

    void attach(SimulatedConnection attached) {
        connection = attached;
    }

    /** Whether commands can still be answered. */
    public boolean isOpen() {
        return open;
    }

    /** Sends a command; the consumer gets the reply, or {@link NodeReply.Unreachable#CLOSED} if the connection ends before. */
    public void send(Consumer<NodeReply> whenAnswered, String... command) {
        send(
                whenAnswered,
                Arrays.stream(command)
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new));
    }

    /** Sends a command whose arguments need not be text. The consumer gets the reply. */
    public void send(Consumer<NodeReply> whenAnswered, byte[][] arguments) {
        if (!open || connection == null) {
            whenAnswered.accept(NodeReply.Unreachable.CLOSED);
            return;
        }
        expected.add(whenAnswered);
        connection.send(this, List.<byte[][]>of(arguments));
    }

    /** Closes the connection; outstanding commands are answered with {@link NodeReply.Unreachable#CLOSED}. */
    public void close() {
        if (open && connection != null) {
            connection.close(this);
            closed();
        }
    }

    @Override
    public void connected() {}

    @Override
    public void received(Object payload) {
        reader.feed((byte[]) payload);
        try {
            for (NodeReply reply = reader.next(ReplyBound.DATA); reply != null; reply = reader.next(ReplyBound.DATA)) {
                Consumer<NodeReply> consumer = expected.poll();
                if (consumer != null) {
                    consumer.accept(reply);
                }
            }
        } catch (TroubleException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    @Override
    public void closed() {
        open = false;
        while (!expected.isEmpty()) {
            expected.poll().accept(NodeReply.Unreachable.CLOSED);
        }
    }
}
