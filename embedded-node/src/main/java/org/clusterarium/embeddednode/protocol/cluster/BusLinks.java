package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LinkTable;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.jspecify.annotations.Nullable;

/** The connections of the cluster bus. Outgoing messages are buffered until the step ends, so votes and epochs reach nodes.conf before other nodes. */
final class BusLinks {
    /** Far above the numbers of master links, which replication counts from 1: a number is never used twice. */
    private static final long FIRST_NUMBER = 1L << 40;

    private final ClusterState state;
    private final LinkTable<ClusterLink> links = new LinkTable<>();
    private final List<Effect> outbox = new ArrayList<>();
    private long lastNumber = FIRST_NUMBER;

    BusLinks(ClusterState state) {
        this.state = state;
    }

    @Nullable
    ClusterLink link(long number) {
        return links.get(number);
    }

    void accepted(long number, String remoteIp, String localIp) {
        links.put(number, ClusterLink.accepted(number, state.now(), remoteIp, localIp));
    }

    /** Starts connecting to a node that has an address and no link. */
    void open(KnownNode node) {
        ClusterLink link = ClusterLink.outbound(++lastNumber, state.now(), node);
        links.put(link.number, link);
        node.evictFromQuietCache();
        node.link = link;
        String sourceIp = state.config(Directives.BIND_SOURCE_ADDR);
        outbox.add(new Effect.OpenBusLink(link.number, node.address.ip(), node.address.busPort(), sourceIp));
    }

    /** Sends, or keeps the message until the link is connected. */
    void send(ClusterLink link, BusMessage message) {
        if (links.get(link.number) != null) {
            state.counters.countSent(message.type());
            if (link.connected()) {
                outbox.add(new Effect.SendBus(link.number, message));
            } else {
                link.enqueue(message);
            }
        }
    }

    /** Marks the link as connected and sends the messages that were queued for it. */
    void connected(ClusterLink link, String localIp) {
        link.connect(localIp).forEach(message -> outbox.add(new Effect.SendBus(link.number, message)));
    }

    void close(@Nullable ClusterLink link) {
        if (link != null && links.get(link.number) != null) {
            forget(link);
            outbox.add(new Effect.CloseBusLink(link.number));
        }
    }

    /** Removes a link from the tables without closing its connection. */
    void forget(ClusterLink link) {
        links.remove(link.number);
        KnownNode node = link.node;
        if (node != null) {
            if (link.equals(node.link)) {
                node.evictFromQuietCache();
                node.link = null;
            }
            if (link.equals(node.inboundLink)) {
                node.inboundLink = null;
            }
        }
        link.node = null;
    }

    /** Closes all links of a node. */
    void closeAll(KnownNode node) {
        close(node.link);
        close(node.inboundLink);
    }

    /** Associates an inbound link with its node. An older inbound link of that node is stale and is closed. */
    void identify(ClusterLink link, KnownNode node) {
        if (!link.inbound || node.equals(link.node)) {
            return;
        }
        if (link.node != null && link.equals(link.node.inboundLink)) {
            link.node.inboundLink = null;
        }
        if (node.inboundLink != null) {
            close(node.inboundLink);
        }
        link.node = node;
        node.inboundLink = link;
        node.unheardSinceMillis = 0;
    }

    /** Emits the effects buffered during this step. */
    void flush() {
        outbox.forEach(state.env::emit);
        outbox.clear();
    }

    int size() {
        return links.size();
    }
}
