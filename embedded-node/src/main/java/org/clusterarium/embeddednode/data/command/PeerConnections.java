package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.jspecify.annotations.Nullable;

/** A cache of the connections to MIGRATE targets ({@code migrateGetSocket}, cluster.c). */
final class PeerConnections {
    private static final int MAX = 64;
    private static final long MAX_IDLE_MILLIS = 10_000;

    private final NodeEnvironment node;
    private final Map<String, Peer> peers = new LinkedHashMap<>();
    /** Link ids must be unique within a node, so these start far above those of the cluster bus and the master link. */
    private long lastLink = 1L << 44;

    PeerConnections(NodeEnvironment node) {
        this.node = node;
    }

    /** A connection to one target. */
    static final class Peer {
        final long link;
        final String name;
        boolean connected;
        /** Database selected there, -1 when it is not known. */
        long db = -1;

        private long usedMillis;

        private Peer(long link, String name) {
            this.link = link;
            this.name = name;
        }
    }

    /** The connection to that server, opened if there is none. */
    Peer to(MigrateRequest.Target target) {
        Peer known = peers.get(target.name());
        if (known == null) {
            if (peers.size() >= MAX) {
                close(peers.values().iterator().next());
            }
            known = new Peer(++lastLink, target.name());
            peers.put(known.name, known);
            String source = node.config().get(Directives.BIND_SOURCE_ADDR);
            node.emit(new Effect.OpenPeerLink(known.link, target.host(), target.port(), source));
        }
        known.usedMillis = node.nowMillis();
        return known;
    }

    int size() {
        return peers.size();
    }

    void close(Peer peer) {
        if (peers.remove(peer.name, peer)) {
            node.emit(new Effect.ClosePeerLink(peer.link));
        }
    }

    /** Forgets a connection that the target has closed. */
    void lost(long link) {
        peers.values().removeIf(peer -> peer.link == link);
    }

    @Nullable
    Peer byLink(long link) {
        for (Peer peer : peers.values()) {
            if (peer.link == link) {
                return peer;
            }
        }
        return null;
    }

    /** Closes connections that have been idle for over 10 seconds, except the one in use. */
    void closeIdle(@Nullable Peer inUse) {
        List<Peer> idle = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (peer != inUse && node.nowMillis() - peer.usedMillis > MAX_IDLE_MILLIS) {
                idle.add(peer);
            }
        }
        idle.forEach(this::close);
    }
}
