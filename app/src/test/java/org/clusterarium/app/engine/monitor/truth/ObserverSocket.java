package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.RespReader;
import org.clusterarium.model.deployment.RespReader.ReplyBound;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.network.Endpoint;
import org.clusterarium.simulator.network.SimulatedConnection;
import org.clusterarium.simulator.network.SimulatedNetwork;
import org.jspecify.annotations.Nullable;

/** One TCP connection of the observer to a simulated node. */
final class ObserverSocket {
    static final NodeReply NO_ANSWER = new NodeReply.Unreachable("no answer in time", TroubleKind.NO_ANSWER);
    private static final NodeReply REFUSED = new NodeReply.Unreachable("connection refused", TroubleKind.REFUSED);
    private static final NodeReply TIMED_OUT =
            new NodeReply.Unreachable("no connection in time", TroubleKind.TIMED_OUT);

    private final ObserverRoute route;
    private final ObserverGateway.Timer timer;
    private final Endpoint end = new End();
    private final RespReader reader = new RespReader();
    private final Deque<CompletableFuture<NodeReply>> expected = new ArrayDeque<>();
    private final CompletableFuture<NodeReply> opened = new CompletableFuture<>();
    private @Nullable SimulatedConnection connection;
    private Consumer<NodeReply> onPush = reply -> {};
    private Runnable onLoss = () -> {};
    private boolean isClosed;

    ObserverSocket(ObserverRoute route, ObserverGateway.Timer timer) {
        this.route = route;
        this.timer = timer;
    }

    /** Connects from where the clients are. Completes with OK, or with the reason for the failure. */
    CompletableFuture<NodeReply> open(
            SimulatedNetwork network, NodeAddress node, NodeRandom random, long timeoutMicros) {
        route.toNode(() -> {
            if (!isClosed) {
                connection = network.connectObserver(end, SimulatedNetwork.CLIENTS, node.host(), node.port(), random);
            }
        });
        timer.after(timeoutMicros, () -> opened.complete(TIMED_OUT));
        return opened;
    }

    /** Sends the commands in one write. A reply that comes after the timeout is dropped. */
    CompletableFuture<List<NodeReply>> exchange(List<NodeCommand> commands, long timeoutMicros) {
        if (isClosed || commands.isEmpty()) {
            return CompletableFuture.completedFuture(commands.stream()
                    .<NodeReply>map(command -> NodeReply.Unreachable.CLOSED)
                    .toList());
        }
        List<CompletableFuture<NodeReply>> replies = commands.stream()
                .map(command -> new CompletableFuture<NodeReply>())
                .toList();
        expected.addAll(replies);
        write(commands);
        timer.after(timeoutMicros, () -> replies.forEach(reply -> reply.complete(NO_ANSWER)));
        return replies.getLast()
                .thenApply(last -> replies.stream().map(CompletableFuture::join).toList());
    }

    /** Sends commands whose replies count as pushes. */
    void write(List<NodeCommand> commands) {
        List<byte[][]> words = commands.stream()
                .map(command -> command.arguments().toArray(byte[][]::new))
                .toList();
        toNode(wire -> wire.send(end, words));
    }

    /** The listener gets what the node sends without being asked. */
    void setOnPush(Consumer<NodeReply> listener) {
        onPush = listener;
    }

    /** The listener is called when the connection ends, unless {@link #close} has ended it. */
    void setOnLoss(Runnable listener) {
        onLoss = listener;
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        if (!isClosed) {
            isClosed = true;
            toNode(wire -> wire.close(end));
            opened.complete(NodeReply.Unreachable.CLOSED);
            while (!expected.isEmpty()) {
                expected.remove().complete(NodeReply.Unreachable.CLOSED);
            }
        }
    }

    /** Ends the connection from outside the program, as a firewall does. */
    void reset() {
        timer.after(0, this::lost);
    }

    private void lost() {
        if (!isClosed) {
            close();
            onLoss.run();
        }
    }

    private void toNode(Consumer<SimulatedConnection> packet) {
        route.toNode(() -> {
            if (connection != null) {
                packet.accept(connection);
            }
        });
    }

    private void read(byte[] bytes) {
        reader.feed(bytes);
        try {
            for (NodeReply reply = reader.next(ReplyBound.DATA);
                    reply != null && !isClosed;
                    reply = reader.next(ReplyBound.DATA)) {
                if (expected.isEmpty()) {
                    onPush.accept(reply);
                } else {
                    expected.remove().complete(reply);
                }
            }
        } catch (TroubleException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    /** What arrives goes through the timer, because a program that is suspended reads nothing. */
    private final class End implements Endpoint {
        @Override
        public void connected() {
            arrive(() -> opened.complete(NodeReply.Text.OK));
        }

        @Override
        public void received(Object payload) {
            arrive(() -> read((byte[]) payload));
        }

        @Override
        public void closed() {
            arrive(() -> {
                opened.complete(REFUSED);
                lost();
            });
        }

        private void arrive(Runnable event) {
            route.toObserver(() -> timer.after(0, event));
        }
    }
}
