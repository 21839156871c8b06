package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusMessage;

/**
 * Handles one kind of bus message.
 *
 * @param <M> kind of message
 */
interface MessageHandler<M extends BusMessage> {
    /** Handles a message. The sender has already been identified, and its epochs and the time of its last message updated. */
    void handle(IncomingMessage<M> incoming);
}
