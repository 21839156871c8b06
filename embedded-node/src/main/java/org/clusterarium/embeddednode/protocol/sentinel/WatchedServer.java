package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** A monitored master or replica, with the data of its last INFO reply. */
abstract class WatchedServer extends Instance {
    /** When INFO was answered last. */
    long infoAt;
    /** The whole last answer; empty before the first. */
    String info = "";

    /** The connection with a pending INFO request; null if none is pending. */
    @Nullable
    ServerConnection infoAskedOn;

    /** The role it says it has; at first the one it is expected to have. */
    boolean reportsMaster;

    long roleReportedAt;

    WatchedServer(String name, InstanceAddress address, InstanceLink link, boolean master, long now) {
        super(name, address, link);
        this.reportsMaster = master;
        this.roleReportedAt = now;
    }

    boolean isInfoUnderWay() {
        return infoAskedOn != null && infoAskedOn == link.commands;
    }

    /** Clears the run id, INFO time and reported role, because a different process may answer at this address. */
    void forgetProcess(boolean master, long now) {
        runId = "";
        infoAt = 0;
        infoAskedOn = null;
        reportsMaster = master;
        roleReportedAt = now;
    }
}
