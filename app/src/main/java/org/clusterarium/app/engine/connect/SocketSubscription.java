package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/** A Pub/Sub subscription on one server. It receives messages on its own thread until it is closed or the connection is lost. */
final class SocketSubscription implements Subscription {
    /** After this long without a message, a PING is sent. After twice this time, the connection counts as lost. */
    private static final int SILENCE_MILLIS = 10_000;

    private static final List<NodeCommand> PING = List.of(NodeCommand.of("PING"));

    private final NodeAddress server;
    private final NodeCommand command;
    private final BiConsumer<String, String> onMessage;
    private @Nullable DirectSocket socket;
    private boolean closed;

    private SocketSubscription(NodeAddress server, NodeCommand command, BiConsumer<String, String> onMessage) {
        this.server = server;
        this.command = command;
        this.onMessage = onMessage;
    }

    /**
     * Starts to connect. Never blocks and never fails: if the subscription fails, {@link #isOver()} becomes true.
     *
     * @param server the address at which the server is reachable
     * @param command SUBSCRIBE or PSUBSCRIBE
     * @param onMessage receives the channel and text of each message
     */
    static SocketSubscription begin(
            GatewayOptions options, NodeAddress server, NodeCommand command, BiConsumer<String, String> onMessage) {
        SocketSubscription subscription = new SocketSubscription(server, command, onMessage);
        Thread.ofVirtual().name("hears-" + server.hostAndPort()).start(() -> subscription.run(options));
        return subscription;
    }

    private void run(GatewayOptions options) {
        try (DirectSocket opened = DirectSocket.open(options, server)) {
            if (!registerSocket(opened)) {
                return;
            }
            opened.timeout(SILENCE_MILLIS);
            opened.write(List.of(command));
            boolean isPingPending = false;
            while (!isOver()) {
                try {
                    handleReply(opened.reply());
                    isPingPending = false;
                } catch (SocketTimeoutException silence) {
                    if (isPingPending) {
                        return;
                    }
                    opened.write(PING);
                    isPingPending = true;
                }
            }
        } catch (IOException | RuntimeException lost) {
            System.getLogger(SocketSubscription.class.getName())
                    .log(System.Logger.Level.DEBUG, "{0} is not heard any more: {1}", server.hostAndPort(), lost);
        } finally {
            close();
        }
    }

    /** Stores the socket for {@link #close}. Returns false if the subscription was closed while it connected. */
    private synchronized boolean registerSocket(DirectSocket fresh) {
        socket = fresh;
        return !closed;
    }

    /** Passes on {@code message <channel> <text>} and {@code pmessage <pattern> <channel> <text>}. Ignores confirmations, and closes on an error. */
    private void handleReply(NodeReply reply) {
        List<NodeReply> items = reply.items();
        if (items.size() > 2) {
            String kind = items.get(0).text().orElse("");
            if (kind.endsWith("message")) {
                String channel = items.get(items.size() - 2).name().orElse("");
                onMessage.accept(channel, items.getLast().name().orElse(""));
            }
        } else if (reply instanceof NodeReply.Error) {
            close();
        }
    }

    @Override
    public synchronized boolean isOver() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (socket != null) {
            socket.close();
        }
    }
}
