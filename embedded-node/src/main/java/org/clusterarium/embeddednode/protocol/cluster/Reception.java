package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.BusHeader;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Receives bus messages: identifies the sender, updates its epochs and offset, then calls the handler ({@code clusterProcessPacket}, first part). */
final class Reception {
    private final ClusterState state;
    private final BusLinks links;
    private final EpochRules epochs;
    private final ManualFailover manualFailover;
    private final MessageHandlers handlers;

    Reception(
            ClusterState state,
            BusLinks links,
            EpochRules epochs,
            ManualFailover manualFailover,
            MessageHandlers handlers) {
        this.state = state;
        this.links = links;
        this.epochs = epochs;
        this.manualFailover = manualFailover;
        this.handlers = handlers;
    }

    void received(ClusterLink link, BusMessage message) {
        state.counters.countReceived(message.type());
        KnownNode sender = sender(link, message);
        if (sender != null) {
            sender.dataReceivedMillis = state.now();
            if (message instanceof BusMessage.Identified identified) {
                observe(sender, identified.header());
            }
        }
        state.beliefs.receiving(message);
        handlers.handle(new IncomingMessage<>(message, link, sender));
        state.beliefs.receiving(null);
    }

    private @Nullable KnownNode sender(ClusterLink link, BusMessage message) {
        KnownNode usual = link.node == null || link.node.inHandshake() ? null : link.node;
        if (message instanceof BusMessage.Identified identified) {
            NodeId id = identified.header().sender();
            KnownNode sender = usual != null && usual.id.equals(id) ? usual : state.node(id);
            if (sender == null || sender.equals(state.myself)) {
                return null;
            }
            links.identify(link, sender);
            return sender;
        }
        return usual;
    }

    private void observe(KnownNode sender, BusHeader header) {
        if (header.hasMessageFlag(BusFlags.MESSAGE_EXT_DATA)) {
            sender.sentExtensions = true;
        }
        epochs.observe(sender, header);
        sender.offset = header.offset();
        manualFailover.observe(sender, header);
    }
}
