package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.jspecify.annotations.Nullable;

/**
 * A received bus message with its link and sender.
 *
 * @param <M> kind of message
 * @param sender the member that sent it; null if the node is unknown or still in handshake
 */
record IncomingMessage<M extends BusMessage>(
        M message, ClusterLink link, @Nullable KnownNode sender) {}
