package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;
import org.jspecify.annotations.Nullable;

/** Changes the role of this node and of its peers in the node table ({@code clusterSetNodeAsMaster}, {@code clusterSetMaster}). */
final class Roles {
    private final ClusterState state;
    private final ManualFailover manualFailover;

    Roles(ClusterState state, ManualFailover manualFailover) {
        this.state = state;
        this.manualFailover = manualFailover;
    }

    /** Applies the role that a peer announces; {@code masterId} is null if the peer is a master. */
    void observe(KnownNode node, @Nullable NodeId masterId) {
        if (masterId == null) {
            becomeMaster(node);
            return;
        }
        if (!node.isReplica()) {
            state.clearSlots(node);
            state.mark(node, BusFlags.MASTER | BusFlags.MIGRATE_TO, false);
            state.mark(node, BusFlags.REPLICA, true);
            state.todo.saveAndUpdateState();
        }
        KnownNode master = state.node(masterId);
        if (master != null && !master.equals(node.master) && !master.equals(node)) {
            state.detachReplica(node);
            state.attachReplica(master, node);
            state.todo.save();
        }
    }

    /** Makes a node a master in our table. If the node is ourselves, the caller must also switch replication. */
    void becomeMaster(KnownNode node) {
        if (node.isMaster()) {
            return;
        }
        if (node.master != null) {
            state.detachReplica(node);
            if (!node.equals(state.myself)) {
                node.set(BusFlags.MIGRATE_TO, true);
            }
        }
        state.mark(node, BusFlags.REPLICA, false);
        state.mark(node, BusFlags.MASTER, true);
        state.todo.saveAndUpdateState();
    }

    /** Turns this node into a replica of another and starts replication. */
    void follow(KnownNode master) {
        KnownNode myself = state.myself;
        if (myself.isMaster()) {
            state.mark(myself, BusFlags.MASTER | BusFlags.MIGRATE_TO, false);
            state.mark(myself, BusFlags.REPLICA, true);
            state.migrating.clear();
            state.importing.clear();
        } else {
            state.detachReplica(myself);
        }
        state.attachReplica(master, myself);
        if (!master.shardId.isEmpty()) {
            myself.shardId = master.shardId;
        }
        state.env.replication().replicateFrom(master.address.ip(), master.address.port());
        manualFailover.reset();
        state.trace(new TraceEvent.BecameReplica(state.env.nowMicros(), myself.id, master.id));
    }

    /** Follows a master because the configuration of the cluster changed. */
    void reconfigure(KnownNode master) {
        state.log(LogLevel.WARNING, "Configuration change detected. Reconfiguring myself as a replica of " + master.id);
        follow(master);
        state.todo.saveDurably();
        state.todo.updateState = true;
    }
}
