package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeId;

/** Changes the cluster membership: handshakes, adding and forgetting nodes, and address updates. */
final class MemberChanges {
    private static final long MIN_HANDSHAKE_MILLIS = 1000;

    private final ClusterState state;
    private final BusLinks links;
    private final NodeBlacklist blacklist;

    MemberChanges(ClusterState state, BusLinks links, NodeBlacklist blacklist) {
        this.state = state;
        this.links = links;
        this.blacklist = blacklist;
    }

    /** Begins a handshake on behalf of CLUSTER MEET, unless one with the same address is running ({@code clusterStartHandshake}). */
    void meet(BusAddress address) {
        for (KnownNode node : state.nodes()) {
            if (node.inHandshake() && isSameBusAddress(node.address, address)) {
                return;
            }
        }
        addHandshake(address, BusFlags.HANDSHAKE | BusFlags.MEET);
    }

    /** Starts a handshake, under a temporary id, with an unknown node that sent MEET. */
    void metBy(BusAddress address) {
        addHandshake(address, BusFlags.HANDSHAKE).meet = state.beliefs.carrier();
        state.todo.save();
    }

    private KnownNode addHandshake(BusAddress address, int flags) {
        NodeId temporary = new NodeId(state.env.random().nextHex(NodeId.LENGTH));
        KnownNode node = new KnownNode(temporary, flags, state.now());
        node.moveTo(address);
        state.add(node);
        return node;
    }

    private static boolean isSameBusAddress(BusAddress one, BusAddress other) {
        return one.ip().equals(other.ip()) && one.port() == other.port() && one.busPort() == other.busPort();
    }

    boolean handshakeExpired(KnownNode node) {
        return node.inHandshake() && isHandshakeTimeoutOver(node.createdMillis);
    }

    private boolean isHandshakeTimeoutOver(long sinceMillis) {
        return state.now() - sinceMillis > Math.max(state.nodeTimeoutMillis(), MIN_HANDSHAKE_MILLIS);
    }

    /**
     * Whether to resend MEET because the peer seems to have abandoned the handshake that we completed, as happens on busy machines.
     * The peer would otherwise answer our pings but never learn about us. Valkey resends since 8.1; redis 7.0 does not.
     * True at most once per handshake timeout.
     */
    boolean mustMeetAgain(KnownNode node) {
        boolean must =
                node.unheardSinceMillis != 0 && node.isConnected() && isHandshakeTimeoutOver(node.unheardSinceMillis);
        if (must) {
            node.unheardSinceMillis = state.now();
        }
        return must;
    }

    /** Completes a handshake: gives the node its real id and role. */
    void completeHandshake(KnownNode node, NodeId id, int senderFlags) {
        state.log(LogLevel.DEBUG, "Handshake with node " + id + " completed.");
        node.set(BusFlags.HANDSHAKE, false);
        state.rename(node, id);
        state.mark(node, oneRole(senderFlags) & (BusFlags.MASTER | BusFlags.REPLICA), true);
        node.unheardSinceMillis = state.now();
        state.todo.save();
        state.beliefs.joined(node);
    }

    /** Adds an unknown node from gossip as a member at once, unless it has no address or is on the blacklist. */
    void addFromGossip(NodeId id, int flags, BusAddress address) {
        if ((flags & BusFlags.NOADDR) == 0 && !blacklist.isBanned(id, state.now())) {
            int kept = flags & ~(BusFlags.MYSELF | BusFlags.HANDSHAKE | BusFlags.MEET);
            KnownNode node = new KnownNode(id, oneRole(kept), state.now());
            node.moveTo(address);
            state.add(node);
            state.beliefs.joined(node);
        }
    }

    /** Clears the MASTER flag if REPLICA is set too, so that a node never has both roles. */
    private static int oneRole(int flags) {
        return (flags & BusFlags.REPLICA) != 0 ? flags & ~BusFlags.MASTER : flags;
    }

    /** Removes a node and keeps gossip from bringing it back. */
    void forget(KnownNode node, long banMillis) {
        blacklist.ban(node.id, state.now(), banMillis);
        remove(node);
        state.todo.saveAndUpdateState();
    }

    void remove(KnownNode node) {
        links.closeAll(node);
        state.remove(node);
    }

    /** Clears a node's address and closes its link, because another node answers at that address. */
    void lostAddress(KnownNode node) {
        node.set(BusFlags.NOADDR, true);
        node.moveTo(BusAddress.NONE);
        links.close(node.link);
        state.todo.save();
    }

    /** Changes a node's address and closes our link to the old one. */
    void moved(KnownNode node, BusAddress address) {
        links.close(node.link);
        node.moveTo(address);
        node.set(BusFlags.NOADDR, false);
    }

    /** Adopts the address from a node's message, unless the message came on our outbound link to it ({@code nodeUpdateAddressIfNeeded}). */
    void updateAddress(KnownNode node, ClusterLink link, BusAddress announced) {
        if (link.equals(node.link)) {
            return;
        }
        BusAddress address = announced.ip().isEmpty() ? announced.withIp(link.remoteIp) : announced;
        if (address.equals(node.address)) {
            return;
        }
        moved(node, address);
        state.log(
                LogLevel.WARNING,
                "Address updated for node " + node.id + ", now " + address.ip() + ":" + address.port());
        if (state.myself.isReplica() && node.equals(state.myself.master)) {
            state.env.replication().replicateFrom(address.ip(), address.port());
        }
        state.todo.saveAndUpdateState();
    }
}
