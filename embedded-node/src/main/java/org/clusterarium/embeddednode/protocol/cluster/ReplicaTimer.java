package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.protocol.bus.BusFlags;

/** Ten times a second: starts replication, and advances manual failover, election and replica migration. */
final class ReplicaTimer {
    private final ClusterState state;
    private final ManualFailover manualFailover;
    private final Election election;
    private final ReplicaMigration migration;

    ReplicaTimer(ClusterState state, ManualFailover manualFailover, Election election, ReplicaMigration migration) {
        this.state = state;
        this.manualFailover = manualFailover;
        this.election = election;
        this.migration = migration;
    }

    void run() {
        startReplication();
        manualFailover.checkTimeout();
        if (state.myself.isReplica()) {
            manualFailover.step();
            election.step();
            if (state.myself.isReplica()) {
                migration.step();
            }
        }
    }

    /** Starts replication after a restart, when the master is known only from nodes.conf. */
    private void startReplication() {
        KnownNode master = state.myself.master;
        boolean off = state.env.replication().masterHost() == null;
        if (state.myself.isReplica() && master != null && off) {
            boolean reachable = !master.has(BusFlags.NOADDR | BusFlags.HANDSHAKE)
                    && !master.address.ip().isEmpty();
            if (reachable) {
                state.env.replication().replicateFrom(master.address.ip(), master.address.port());
            }
        }
    }
}
