package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/** Handles PONG: the reply to our ping, or an unsolicited state update. */
final class PongHandler implements MessageHandler<BusMessage.Pong> {
    private final ClusterState state;
    private final HeartbeatProcessing heartbeats;
    private final FailureDetection failures;

    PongHandler(ClusterState state, HeartbeatProcessing heartbeats, FailureDetection failures) {
        this.state = state;
        this.heartbeats = heartbeats;
        this.failures = failures;
    }

    @Override
    public void handle(IncomingMessage<BusMessage.Pong> incoming) {
        ClusterLink link = incoming.link();
        if (!heartbeats.identify(incoming.message(), link, incoming.sender())) {
            return;
        }
        KnownNode answering = link.node;
        if (!link.inbound && answering != null) {
            answering.answered(state.now());
            failures.answered(answering);
        }
        if (incoming.sender() != null) {
            heartbeats.learn(incoming.message(), link, incoming.sender());
        }
    }
}
