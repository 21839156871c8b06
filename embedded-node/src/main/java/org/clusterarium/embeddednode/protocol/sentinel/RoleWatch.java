package org.clusterarium.embeddednode.protocol.sentinel;

import org.clusterarium.embeddednode.protocol.sentinel.KnownReplica.ReconfState;
import org.jspecify.annotations.Nullable;

/**
 * Compares the roles that servers report with the expected ones, and corrects them outside of failovers.
 * Typically an old master returns after a failover, accepts writes that will be lost, and is made a replica after eight seconds.
 * The delay leaves time for hello messages, in case this Sentinel is the one that missed a failover.
 */
final class RoleWatch {
    private static final int HELLO_ROUNDS = 4;

    private final SentinelContext sentinel;
    private @Nullable RoleCommands orders;

    RoleWatch(SentinelContext sentinel) {
        this.sentinel = sentinel;
    }

    void wire(RoleCommands serverOrders) {
        orders = serverOrders;
    }

    /** Handles the role that a server reported in INFO. */
    void reported(WatchedServer server, boolean isMaster) {
        if (server.reportsMaster != isMaster) {
            server.reportsMaster = isMaster;
            server.roleReportedAt = sentinel.now();
            boolean asExpected = isMaster == (server instanceof MonitoredMaster);
            sentinel.events.detail(
                    asExpected ? "+role-change" : "-role-change",
                    server,
                    "new reported role is " + (isMaster ? "master" : "slave"));
            if (server instanceof KnownReplica replica) {
                replica.masterChangedAt = sentinel.now();
            }
        }
        if (server instanceof KnownReplica replica && !sentinel.tilt.isOn()) {
            if (isMaster) {
                convertToReplica(replica);
            } else {
                fixWrongMaster(replica);
                trackReconfiguration(replica);
            }
        }
    }

    private void convertToReplica(KnownReplica replica) {
        long wait = HELLO_ROUNDS * sentinel.millis(Timing.PUBLISH_PERIOD);
        if (!replica.isPromoted()
                && isSane(replica.master())
                && hasBeenUpFor(replica, wait)
                && sentinel.now() - replica.roleReportedAt > wait) {
            follow(replica, "+convert-to-slave");
        }
    }

    private void fixWrongMaster(KnownReplica replica) {
        MonitoredMaster master = replica.master();
        long wait = master.settings.failoverTimeoutMillis;
        if (!replica.follows(master.address)
                && isSane(master)
                && hasBeenUpFor(replica, wait)
                && sentinel.now() - replica.masterChangedAt > wait) {
            follow(replica, "+fix-slave-config");
        }
    }

    private void follow(KnownReplica replica, String event) {
        if (orders != null && orders.follow(replica, replica.master().address)) {
            sentinel.events.notice(event, replica);
        }
    }

    /** Whether the master is beyond doubt the master: no replica is told to follow a server that may be replaced next. */
    private boolean isSane(MonitoredMaster master) {
        return master.reportsMaster
                && !master.subjectivelyDown
                && !master.objectivelyDown
                && master.failover == null
                && sentinel.now() - master.infoAt < 2 * sentinel.millis(Timing.INFO_PERIOD);
    }

    private boolean hasBeenUpFor(Instance instance, long millis) {
        return instance.subjectivelyDownSince == 0 || sentinel.now() - instance.subjectivelyDownSince > millis;
    }

    /** Tracks the progress of a replica that is being reconfigured to follow the promoted one. */
    private void trackReconfiguration(KnownReplica replica) {
        Failover failover = replica.master().failover;
        KnownReplica promoted = failover == null ? null : failover.promoted();
        if (replica.reconfState == ReconfState.TOLD && promoted != null && replica.follows(promoted.address)) {
            replica.reconfState = ReconfState.SYNCHRONISING;
            sentinel.events.notice("+slave-reconf-inprog", replica);
        }
        if (replica.reconfState == ReconfState.SYNCHRONISING && replica.masterLinkUp) {
            replica.reconfState = ReconfState.DONE;
            sentinel.events.notice("+slave-reconf-done", replica);
        }
    }
}
