package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/** Handles MEET: starts a handshake with an unknown node on which an operator ran CLUSTER MEET. */
final class MeetHandler implements MessageHandler<BusMessage.Meet> {
    private final HeartbeatProcessing heartbeats;
    private final MemberChanges membership;
    private final BusSender sender;

    MeetHandler(HeartbeatProcessing heartbeats, MemberChanges membership, BusSender sender) {
        this.heartbeats = heartbeats;
        this.membership = membership;
        this.sender = sender;
    }

    @Override
    public void handle(IncomingMessage<BusMessage.Meet> incoming) {
        ClusterLink link = incoming.link();
        heartbeats.learnOwnAddress(link);
        if (incoming.sender() == null && link.inbound && !heartbeats.isMyself(incoming.message())) {
            BusAddress announced = incoming.message().header().address();
            membership.metBy(announced.ip().isEmpty() ? announced.withIp(link.remoteIp) : announced);
        }
        sender.pong(link);
        if (heartbeats.identify(incoming.message(), link, incoming.sender()) && incoming.sender() != null) {
            heartbeats.learn(incoming.message(), link, incoming.sender());
        }
    }
}
