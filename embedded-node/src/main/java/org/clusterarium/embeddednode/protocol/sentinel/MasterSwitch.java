package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;

/** Switches a master to a new address after a failover. Clients are sent there, and all other servers, including the old master, count as its replicas. */
final class MasterSwitch {
    private final SentinelContext sentinel;
    private final InstanceRegister register;
    private final Scripts scripts;

    MasterSwitch(SentinelContext sentinel, InstanceRegister register, Scripts scripts) {
        this.sentinel = sentinel;
        this.register = register;
        this.scripts = scripts;
    }

    /** @param scriptsNotified true if this Sentinel led the failover, and so already ran the reconfiguration script at the promotion */
    void toAddress(MonitoredMaster master, InstanceAddress next, boolean scriptsNotified) {
        InstanceAddress former = master.address;
        GlobalSettings settings = sentinel.state.settings;
        sentinel.events.warningOf(
                master,
                "+switch-master",
                String.join(
                        " ",
                        master.name,
                        settings.announcedHost(former),
                        Integer.toString(former.port()),
                        settings.announcedHost(next),
                        Integer.toString(next.port())));
        if (!scriptsNotified) {
            scripts.addressChanged(master, false, former, next);
        }
        List<InstanceAddress> others = new ArrayList<>();
        master.replicas.values().forEach(replica -> others.add(replica.address));
        others.add(former);
        register.resetMaster(master);
        master.address = next;
        for (InstanceAddress other : others) {
            KnownReplica replica = other.isSameAs(next) ? null : register.addReplica(master, other);
            if (replica != null) {
                sentinel.events.notice("+slave", replica);
                sentinel.discoveries.replica(replica, true);
            }
        }
        sentinel.configuration.changed();
    }
}
