package org.clusterarium.app.engine.monitor.truth;

import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.app.engine.connect.Subscription;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;

/** A subscription of the observer. Like a real one it pings a silent server, and gives up if the silence goes on. */
final class ObserverSubscription implements Subscription {
    private static final long SILENCE_MICROS = 10_000_000;

    private final ObserverSocket socket;
    private final ObserverGateway.Timer timer;
    private final BiConsumer<String, String> onMessage;
    private long replies;

    ObserverSubscription(ObserverSocket socket, ObserverGateway.Timer timer, BiConsumer<String, String> onMessage) {
        this.socket = socket;
        this.timer = timer;
        this.onMessage = onMessage;
    }

    void begin(NodeCommand command) {
        socket.setOnPush(this::hear);
        socket.write(List.of(command));
        pingAfterSilence();
    }

    private void hear(NodeReply reply) {
        replies++;
        pingAfterSilence();
        List<NodeReply> items = reply.items();
        if (items.size() > 2 && items.getFirst().exact().endsWith("message")) {
            onMessage.accept(
                    items.get(items.size() - 2).name().orElse(""),
                    items.getLast().name().orElse(""));
        } else if (reply instanceof NodeReply.Error) {
            close();
        }
    }

    private void pingAfterSilence() {
        afterSilence(() -> {
            socket.write(List.of(NodeCommand.of("PING")));
            afterSilence(this::close);
        });
    }

    private void afterSilence(Runnable action) {
        long before = replies;
        timer.after(SILENCE_MICROS, () -> {
            if (replies == before && !isOver()) {
                action.run();
            }
        });
    }

    @Override
    public boolean isOver() {
        return socket.isClosed();
    }

    @Override
    public void close() {
        socket.close();
    }
}
