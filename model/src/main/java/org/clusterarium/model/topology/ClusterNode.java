package org.clusterarium.model.topology;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One node as one view of the cluster describes it: a line of CLUSTER NODES.
 *
 * @param hostname announced host name, or in a merged topology the name of its pod; empty if none
 * @param masterId id of the master for a replica
 * @param pingSentMillis Unix time of the pending ping, 0 if none is pending
 * @param pongReceivedMillis Unix time of the last pong, 0 if never
 * @param configEpoch of a master its own; of a replica its master's
 * @param linkConnected whether the viewing node's outbound bus link to it is up
 * @param openSlots only filled for the viewing node itself
 */
public record ClusterNode(
        NodeId id,
        NodeAddress address,
        String hostname,
        Set<NodeFlag> flags,
        Optional<NodeId> masterId,
        long pingSentMillis,
        long pongReceivedMillis,
        long configEpoch,
        boolean linkConnected,
        SlotSet slots,
        List<OpenSlot> openSlots) {
    /** Orders nodes by their first slot; nodes without slots come last. */
    public static final Comparator<ClusterNode> BY_LOWEST_SLOT =
            Comparator.comparingInt(node -> node.slots().lowest());

    public ClusterNode {
        flags = Set.copyOf(flags);
        openSlots = List.copyOf(openSlots);
    }

    /** A node of which only address, role and slots are known, as outside a cluster. */
    public static ClusterNode of(
            NodeId id, NodeAddress address, NodeFlag role, Optional<NodeId> master, SlotSet slots) {
        return new ClusterNode(id, address, "", Set.of(role), master, 0, 0, 0, true, slots, List.of());
    }

    /** The display name: its address, or the beginning of its id while the address is unknown. */
    public String name() {
        return address.host().isEmpty() ? id.shortForm() : address.hostAndPort();
    }

    /** Its announced host name with its client port; empty if it announces no name. */
    public Optional<NodeAddress> namedAddress() {
        return hostname.isEmpty() ? Optional.empty() : Optional.of(new NodeAddress(hostname, address.port(), 0));
    }

    /** Its host name and port if it announces a name, and else its address. A name outlasts a change of the IP address. */
    public NodeAddress lastingAddress() {
        return namedAddress().orElse(address);
    }

    public boolean has(NodeFlag flag) {
        return flags.contains(flag);
    }

    public boolean isMaster() {
        return has(NodeFlag.MASTER);
    }

    public boolean isReplica() {
        return has(NodeFlag.REPLICA);
    }

    /** Returns a copy with other slots. */
    public ClusterNode withSlots(SlotSet owned) {
        return copy(address, flags, masterId, owned, openSlots);
    }

    /** Returns a copy with other open slots. */
    public ClusterNode withOpenSlots(List<OpenSlot> open) {
        return copy(address, flags, masterId, slots, open);
    }

    /** Returns a copy at another address. */
    public ClusterNode at(NodeAddress other) {
        return copy(other, flags, masterId, slots, openSlots);
    }

    /** Returns a copy with another host name. */
    public ClusterNode named(String other) {
        return new ClusterNode(
                id,
                address,
                other,
                flags,
                masterId,
                pingSentMillis,
                pongReceivedMillis,
                configEpoch,
                linkConnected,
                slots,
                openSlots);
    }

    /** Returns a copy with other flags. */
    public ClusterNode withFlags(Set<NodeFlag> other) {
        return copy(address, other, masterId, slots, openSlots);
    }

    /** Returns a copy with a flag set or cleared. */
    public ClusterNode with(NodeFlag flag, boolean isSet) {
        Set<NodeFlag> changed = EnumSet.of(flag);
        changed.addAll(flags);
        changed.removeIf(one -> one == flag && !isSet);
        return has(flag) == isSet ? this : withFlags(changed);
    }

    /** Returns a copy without the times of its ping and pong, which differ in every reply. */
    public ClusterNode withoutTimes() {
        return withTimes(0, 0);
    }

    /** Returns a copy with other Unix times of its ping and pong, in milliseconds. */
    public ClusterNode withTimes(long ping, long pong) {
        return pingSentMillis == ping && pongReceivedMillis == pong
                ? this
                : new ClusterNode(
                        id,
                        address,
                        hostname,
                        flags,
                        masterId,
                        ping,
                        pong,
                        configEpoch,
                        linkConnected,
                        slots,
                        openSlots);
    }

    /** Returns a copy that is a replica of the master, without slots. */
    public ClusterNode asReplicaOf(NodeId master) {
        return withRole(NodeFlag.REPLICA, Optional.of(master), SlotSet.EMPTY);
    }

    /** Returns a copy that is a master of the slots. */
    public ClusterNode asMaster(SlotSet owned) {
        return withRole(NodeFlag.MASTER, Optional.empty(), owned);
    }

    private ClusterNode withRole(NodeFlag role, Optional<NodeId> master, SlotSet owned) {
        Set<NodeFlag> changed = EnumSet.copyOf(flags.isEmpty() ? EnumSet.of(role) : flags);
        changed.removeAll(EnumSet.of(NodeFlag.MASTER, NodeFlag.REPLICA));
        changed.add(role);
        return copy(address, changed, master, owned, List.of());
    }

    private ClusterNode copy(
            NodeAddress at, Set<NodeFlag> marks, Optional<NodeId> followed, SlotSet owned, List<OpenSlot> open) {
        return new ClusterNode(
                id,
                at,
                hostname,
                marks,
                followed,
                pingSentMillis,
                pongReceivedMillis,
                configEpoch,
                linkConnected,
                owned,
                open);
    }

    /** Whether the viewing node gets replies from it. The link state alone is not enough: a link that is still connecting is reported as connected. */
    public boolean isReached() {
        return linkConnected && isUsable();
    }

    /** Whether it has completed the handshake. */
    public boolean isMember() {
        return !has(NodeFlag.HANDSHAKE);
    }

    /** Whether it is flagged PFAIL or FAIL. */
    public boolean isFlagged() {
        return has(NodeFlag.PFAIL) || has(NodeFlag.FAIL);
    }

    /** Whether it is a known member that counts as alive: neither FAIL, PFAIL, in handshake nor without address. */
    public boolean isUsable() {
        return !has(NodeFlag.FAIL) && !has(NodeFlag.PFAIL) && !has(NodeFlag.HANDSHAKE) && !has(NodeFlag.NOADDR);
    }

    /** The slots that it has marked as migrating or importing. */
    public SlotSet markedSlots() {
        return SlotSet.ofSlots(openSlots.stream().map(OpenSlot::slot).toList());
    }

    /**
     * A slot in migration: MIGRATING on the node that gives it away, IMPORTING on the node that receives it.
     *
     * @param slot 0 … 16383
     * @param peer the other end
     */
    public record OpenSlot(int slot, Direction direction, NodeId peer) {
        /** Which end of the move the describing node is. */
        public enum Direction {
            MIGRATING,
            IMPORTING
        }
    }
}
