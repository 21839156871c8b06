package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;

/** Ten times a second: gives up old handshakes, connects to nodes without a link ({@code clusterNodeCronHandleReconnect}). */
final class ReconnectTimer {
    /**
     * Connection attempts per node timeout in Valkey 9, counted with valkey-server 9.1.2 at three different timeouts. redis-server and older Valkey retry in every
     * round, which keeps them busy when hundreds of nodes are dead.
     */
    private static final int VALKEY_ATTEMPTS = 20;

    private final ClusterState state;
    private final BusLinks links;
    private final MemberChanges membership;
    private final BusSender sender;
    /** Only nodes whose last connection attempt was at or before this time are tried again. */
    private long triedBeforeMillis;

    ReconnectTimer(ClusterState state, BusLinks links, MemberChanges membership, BusSender sender) {
        this.state = state;
        this.links = links;
        this.membership = membership;
        this.sender = sender;
    }

    void run() {
        triedBeforeMillis = state.now() - (state.isValkey() ? state.nodeTimeoutMillis() / VALKEY_ATTEMPTS : 0);
        for (KnownNode node : state.nodesInHandshake()) {
            if (membership.handshakeExpired(node)) {
                membership.remove(node);
            } else {
                connect(node);
            }
        }
        assert state.nodes().stream().allMatch(state.quiet()::isConsistent);
        int numbers = state.numbers();
        for (int number = 0; number < numbers; number++) {
            KnownNode node = state.quiet().isLinked(number) ? null : state.member(number);
            if (node != null) {
                connect(node);
            }
        }
    }

    private void connect(KnownNode node) {
        if (node.link == null) {
            if (hasAddress(node) && node.lastConnectMillis <= triedBeforeMillis) {
                node.lastConnectMillis = state.now();
                links.open(node);
                state.keepIfQuiet(node);
            }
        } else if (membership.mustMeetAgain(node)) {
            sender.meet(node.link);
        }
    }

    private static boolean hasAddress(KnownNode node) {
        return !node.has(BusFlags.MYSELF | BusFlags.NOADDR)
                && !node.address.ip().isEmpty();
    }
}
