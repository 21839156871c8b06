package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.jspecify.annotations.Nullable;

/** A bus connection to or from a peer ({@code clusterLink}). We send on our outbound link, and replies come back on it. */
final class ClusterLink {
    final long number;
    final boolean inbound;
    final long createdMillis;
    /** IP of the other end. */
    final String remoteIp;
    /** IP of our end; empty until connected. */
    String localIp;
    /** The peer; null on an inbound link until the peer has identified itself. */
    @Nullable
    KnownNode node;

    private boolean connected;
    private List<BusMessage> waiting = List.of();

    private ClusterLink(long number, boolean inbound, long createdMillis, String remoteIp, String localIp) {
        this.number = number;
        this.inbound = inbound;
        this.createdMillis = createdMillis;
        this.remoteIp = remoteIp;
        this.localIp = localIp;
        this.connected = inbound;
    }

    static ClusterLink accepted(long number, long nowMillis, String remoteIp, String localIp) {
        return new ClusterLink(number, true, nowMillis, remoteIp, localIp);
    }

    static ClusterLink outbound(long number, long nowMillis, KnownNode node) {
        ClusterLink link = new ClusterLink(number, false, nowMillis, node.address.ip(), "");
        link.node = node;
        return link;
    }

    boolean connected() {
        return connected;
    }

    /** Queues a message until the link is connected. */
    void enqueue(BusMessage message) {
        if (waiting.isEmpty()) {
            waiting = new ArrayList<>(1);
        }
        waiting.add(message);
    }

    /** Marks the link as connected and returns the queued messages. */
    List<BusMessage> connect(String ip) {
        connected = true;
        localIp = ip;
        List<BusMessage> ready = waiting;
        waiting = List.of();
        return ready;
    }
}
