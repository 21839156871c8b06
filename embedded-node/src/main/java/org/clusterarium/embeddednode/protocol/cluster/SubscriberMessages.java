package org.clusterarium.embeddednode.protocol.cluster;

/** Delivers messages published on other nodes to this node's subscribers. */
@FunctionalInterface
public interface SubscriberMessages {
    /**
     * A message for local subscribers.
     *
     * @param sharded it came by SPUBLISH
     */
    void published(byte[] channel, byte[] message, boolean sharded);
}
