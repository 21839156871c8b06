package org.clusterarium.model.serverlog;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The state of a node at one moment, as reconstructed from the logs. */
final class Member {
    final NodeId id;
    final NodeAddress address;
    Optional<NodeId> master = Optional.empty();
    boolean isReplica;
    boolean isSuspected;
    boolean hasFailed;

    /** Since when the logs miss it; empty while it answers. */
    Optional<Silence> silence = Optional.empty();
    /** Whether its log says that it has lost its master or has begun a sync, and has not synchronized since. */
    boolean isLinkDown;

    /** Whether it reports the cluster state as fail, and so refuses commands. */
    boolean isRefusing;
    /** Whether it stands for a log that belongs to one of the other members, but does not say to which. */
    boolean isUnmatched;

    /** Whether its log says that it was created later. */
    boolean isCreatedLater;

    /** Whether it was removed from its cluster, and has not joined again. */
    boolean hasLeft;

    /** The node that replaced it as master, if any. */
    Optional<NodeId> successor = Optional.empty();

    /** When its log begins. */
    long firstLineMicros = Long.MAX_VALUE;

    /** When its log ends. */
    long lastLineMicros = Long.MAX_VALUE;

    long epoch;
    SlotSet slots = SlotSet.EMPTY;
    String version = "";
    private long syncStartMicros;

    Member(NodeId id, NodeAddress address) {
        this.id = id;
        this.address = address;
    }

    /** Makes it a replica of the master; returns whether that is a change. */
    boolean follow(NodeId newMaster) {
        boolean isNew = !isReplica || !master.equals(Optional.of(newMaster));
        isReplica = true;
        master = Optional.of(newMaster);
        successor = Optional.empty();
        slots = SlotSet.EMPTY;
        return isNew;
    }

    /** Makes it a master. It takes over the slots of the former master, if that is known. */
    void promote(Optional<Member> former) {
        isReplica = false;
        isLinkDown = false;
        master = Optional.empty();
        successor = Optional.empty();
        former.ifPresent(other -> {
            slots = slots.plus(other.slots);
            other.slots = SlotSet.EMPTY;
            other.successor = Optional.of(id);
        });
    }

    /** An unmatched log is no further node, and a later or removed node is no member now. But slots, and a failure that others report, must not vanish. */
    boolean isDrawn() {
        return !(isUnmatched || isCreatedLater || hasLeft && !hasFailed) || !slots.isEmpty();
    }

    /** The slots that it serves; none while it is down, suspected or refusing commands. */
    SlotSet covered() {
        return isSilent() || isSuspected || hasFailed || isRefusing ? SlotSet.EMPTY : slots;
    }

    /** Whether it is drawn as silent. One that others only report as failed may still run. */
    boolean isSilent() {
        return silence.filter(since -> since.kind() == Silence.Kind.GONE).isPresent();
    }

    /** What the ledger is told of its silence. Without slots, clients are sent to a master until a replica replaces it. */
    Optional<LogTestimony.Missed> missed(boolean hasSlots) {
        return silence.map(since -> new LogTestimony.Missed(
                since, hasSlots || since.role() == Silence.Role.OTHER || successor.isPresent() ? slots : SlotSet.ALL));
    }

    void beginSync(long micros) {
        syncStartMicros = micros;
        isLinkDown = true;
    }

    /** Returns the microseconds from the start of its last sync until the given time; 0 if the logs show no start. */
    long syncedIn(long micros) {
        return syncStartMicros == 0 ? 0 : micros - syncStartMicros;
    }

    /**
     * Describes it as a cluster node.
     *
     * @param hasSlots whether slot owners are known; if not, a replaced master is shown as a replica, so that it does not seem to serve clients
     */
    ClusterNode node(boolean hasSlots) {
        Set<NodeFlag> flags = EnumSet.of(isReplica ? NodeFlag.REPLICA : NodeFlag.MASTER);
        if (hasFailed) {
            flags.add(NodeFlag.FAIL);
        } else if (isSuspected) {
            flags.add(NodeFlag.PFAIL);
        }
        ClusterNode node = new ClusterNode(id, address, "", flags, master, 0, 0, epoch, !isSilent(), slots, List.of());
        return hasSlots || successor.isEmpty() ? node : node.asReplicaOf(successor.get());
    }

    /** Returns the member's status, without metrics: logs contain none. */
    NodeStatus status(boolean isMasterDown) {
        NodeStatus status = new NodeStatus(
                id,
                ProcessState.UNKNOWN,
                !isSilent(),
                0,
                0,
                0,
                Double.NaN,
                0,
                OptionalLong.empty(),
                !isSilent() && !isLinkDown && !isMasterDown,
                version,
                false);
        return isRefusing && !isReplica && !isSilent() ? status.with(WriteObstacle.CLUSTER_DOWN) : status;
    }
}
