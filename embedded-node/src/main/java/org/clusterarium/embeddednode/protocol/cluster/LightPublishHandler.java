package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/** Handles a publish with the light header, which names no sender. Accepts it only on a link of an identified member; otherwise closes the link. */
final class LightPublishHandler implements MessageHandler<BusMessage.LightPublish> {
    private final BusLinks links;
    private final SubscriberMessages subscribers;

    LightPublishHandler(BusLinks links, SubscriberMessages subscribers) {
        this.links = links;
        this.subscribers = subscribers;
    }

    @Override
    public void handle(IncomingMessage<BusMessage.LightPublish> incoming) {
        if (incoming.sender() == null) {
            links.close(incoming.link());
            return;
        }
        BusMessage.LightPublish message = incoming.message();
        subscribers.published(message.channel(), message.message(), message.sharded());
    }
}
