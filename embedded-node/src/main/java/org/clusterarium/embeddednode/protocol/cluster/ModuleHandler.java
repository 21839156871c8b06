package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/** Handles MODULE messages. This node loads no modules, so it only logs the message, like a server that lacks the addressed module. */
final class ModuleHandler implements MessageHandler<BusMessage.Module> {
    private final ClusterState state;

    ModuleHandler(ClusterState state) {
        this.state = state;
    }

    @Override
    public void handle(IncomingMessage<BusMessage.Module> incoming) {
        state.log(
                LogLevel.DEBUG,
                "Message for module " + Long.toHexString(incoming.message().moduleId()) + " which is not loaded here");
    }
}
