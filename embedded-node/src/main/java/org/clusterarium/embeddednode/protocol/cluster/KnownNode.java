package org.clusterarium.embeddednode.protocol.cluster;

import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.Carrier;
import org.jspecify.annotations.Nullable;

/**
 * A row of the node table ({@code clusterNode}): what this node knows of itself or of a peer. Mutable, owned by {@link ClusterState};
 * all times are Unix milliseconds, 0 = never.
 */
final class KnownNode extends HeartbeatFields {
    /** A moment long before any other, also in virtual time that starts at zero. */
    static final long NEVER = -1_000_000_000_000L;

    final long createdMillis;
    /** The state under which {@link Tally} last counted this node. */
    int counted;

    String hostname = "";
    String nodename = "";
    /** The id of its shard, which stays the same after a failover; empty when it is not known. */
    String shardId = "";

    long configEpoch;

    @Nullable
    KnownNode master;

    /** The replicas of a master; only {@link ClusterState} changes the list. */
    List<KnownNode> replicas = Collections.emptyList();

    /** When we last tried to connect to it. */
    long lastConnectMillis = NEVER;
    /** Last message of any kind from it. */
    long dataReceivedMillis;

    /** The beginning of the node timeout that {@link BeliefReports} has reported; 0 for none. */
    long awaitedSinceMillis;

    /** The MEET that has begun our handshake with the node; empty if we have begun it ourselves. */
    Optional<Carrier> meet = Optional.empty();

    long failMillis;
    /** When we last voted for one of its replicas. */
    long votedMillis = NEVER;
    /** The time since which this node has been a master without working replicas. */
    long orphanedMillis;

    long offset;
    /** Whether this node has sent a message that shows that it understands ping extensions. */
    boolean sentExtensions;

    @Nullable
    ClusterLink inboundLink;

    /** The slots as of the last request. Often the instance from the node's own message, which all peers share. */
    private SlotSet slotSet = SlotSet.EMPTY;
    /** The current slots if they have changed since the last request, otherwise null. */
    private @Nullable BitSet changedSlots;

    private int slotCount;

    KnownNode(NodeId id, int flags, long createdMillis) {
        super(id, flags);
        this.createdMillis = createdMillis;
    }

    boolean isMaster() {
        return has(BusFlags.MASTER);
    }

    boolean isReplica() {
        return has(BusFlags.REPLICA);
    }

    boolean isFailed() {
        return has(BusFlags.FAIL);
    }

    boolean isSuspected() {
        return has(BusFlags.PFAIL);
    }

    boolean inHandshake() {
        return has(BusFlags.HANDSHAKE);
    }

    boolean isConnected() {
        return link != null && link.connected();
    }

    /** Epoch that belongs to its slots: its own, or its master's if it is a replica. */
    long effectiveEpoch() {
        return isReplica() && master != null ? master.configEpoch : configEpoch;
    }

    int slotCount() {
        return slotCount;
    }

    boolean ownsSlot(int slot) {
        return changedSlots == null ? slotSet.contains(slot) : changedSlots.get(slot);
    }

    SlotSet slots() {
        if (changedSlots != null) {
            slotSet = SlotSet.ofBits(changedSlots);
            changedSlots = null;
        }
        return slotSet;
    }

    /** Replaces the slot set with an equal shared instance, so that a cluster of thousands of nodes stores each set only once. */
    void share(SlotSet same) {
        slotSet = same;
        changedSlots = null;
    }

    /** Adds slots to this node or removes them. Only {@link ClusterState} calls this, together with updating the owner table. */
    void setOwned(BitSet slots, boolean owned) {
        BitSet all = changedSlots == null ? slotSet.toBits() : changedSlots;
        if (owned) {
            all.or(slots);
        } else {
            all.andNot(slots);
        }
        changedSlots = all;
        slotCount = all.cardinality();
        if (link == null) {
            evictFromQuietCache();
        }
    }

    int workingReplicas() {
        int working = 0;
        for (KnownNode replica : replicas) {
            working += replica.isFailed() ? 0 : 1;
        }
        return working;
    }

    @Override
    public String toString() {
        return id.value();
    }
}
