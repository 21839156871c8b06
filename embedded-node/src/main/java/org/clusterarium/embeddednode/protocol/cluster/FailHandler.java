package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/** Handles FAIL: a member reports that a majority considers a node down. */
final class FailHandler implements MessageHandler<BusMessage.Fail> {
    private final ClusterState state;
    private final FailureDetection failures;

    FailHandler(ClusterState state, FailureDetection failures) {
        this.state = state;
        this.failures = failures;
    }

    @Override
    public void handle(IncomingMessage<BusMessage.Fail> incoming) {
        KnownNode failed = state.node(incoming.message().failed());
        if (incoming.sender() != null && failed != null) {
            failures.failByMessage(failed, incoming.sender());
        }
    }
}
