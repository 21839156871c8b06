package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;

/** A replica of a master, found in the master's INFO. */
final class KnownReplica extends WatchedServer {
    private final MonitoredMaster master;

    /** The {@code master_host} that the replica reports; empty while unknown. */
    String masterHost = "";

    int masterPort;
    boolean masterLinkUp;
    /** How long its link to its master has been down; -1000 if it never was up. */
    long masterLinkDownMillis;
    /** When it began to follow another master, or to be a replica. */
    long masterChangedAt;
    /** {@code replica-priority}: the lowest is promoted first, 0 never. */
    int priority = 100;

    long offset;
    /** {@code replica-announced}. */
    boolean announced = true;

    ReconfState reconfState = ReconfState.AS_BEFORE;
    long reconfSentAt;

    /** The progress of reconfiguring a replica to the new master during a failover. */
    enum ReconfState {
        AS_BEFORE(""),
        TOLD("reconf_sent"),
        SYNCHRONISING("reconf_inprog"),
        DONE("reconf_done");

        final String flag;

        ReconfState(String flag) {
            this.flag = flag;
        }

        boolean isUnderWay() {
            return this == TOLD || this == SYNCHRONISING;
        }
    }

    KnownReplica(String name, InstanceAddress address, InstanceLink link, MonitoredMaster master, long now) {
        super(name, address, link, false, now);
        this.master = master;
        this.masterChangedAt = now;
    }

    @Override
    MonitoredMaster master() {
        return master;
    }

    @Override
    String type() {
        return "slave";
    }

    /** Whether the failover of its master has chosen it. */
    boolean isPromoted() {
        Failover failover = master.failover;
        return failover != null && failover.promoted() == this;
    }

    /** Whether the replica reports this address as its master. */
    boolean follows(InstanceAddress wanted) {
        return masterPort == wanted.port()
                && (masterHost.equalsIgnoreCase(wanted.ip()) || masterHost.equalsIgnoreCase(wanted.host()));
    }

    @Override
    void addMoreFlags(List<String> flags) {
        add(flags, isPromoted(), "promoted");
        add(flags, reconfState != ReconfState.AS_BEFORE, reconfState.flag);
    }
}
