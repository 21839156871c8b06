package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayList;
import java.util.List;

/** An instance that this Sentinel watches: a master, a replica or another Sentinel. Times are Unix milliseconds, 0 for never. */
abstract class Instance {
    /** The configured name of a master, {@code host:port} of a replica, or the id of a Sentinel. */
    final String name;

    InstanceAddress address;
    /** The run id of a server process, or the permanent id of a Sentinel; empty while unknown. */
    String runId = "";

    InstanceLink link;
    /** Silent for longer than {@code down-after-milliseconds}: the opinion of this Sentinel alone. */
    boolean subjectivelyDown;

    long subjectivelyDownSince;
    long helloSentAt;
    /** SCRIPT KILL was sent, because a script kept the instance busy. */
    boolean scriptKillSent;

    Instance(String name, InstanceAddress address, InstanceLink link) {
        this.name = name;
        this.address = address;
        this.link = link;
    }

    /** The master itself, or the one that this replica or Sentinel belongs to. */
    abstract MonitoredMaster master();

    /** {@code master}, {@code slave} or {@code sentinel}, as events and flags say it. */
    abstract String type();

    /** The description used in events: type, name and address, followed by {@code @} and the master unless this is a master. */
    final String described(GlobalSettings settings) {
        String own = type() + " " + name + " " + settings.announcedHost(address) + " " + address.port();
        MonitoredMaster master = master();
        return master == this
                ? own
                : own + " @ " + master.name + " " + settings.announcedHost(master.address) + " "
                        + master.address.port();
    }

    /** The flags as SENTINEL MASTER and its like show them, separated by commas. */
    final String flags() {
        List<String> flags = new ArrayList<>();
        add(flags, subjectivelyDown, "s_down");
        add(flags, this instanceof MonitoredMaster master && master.objectivelyDown, "o_down");
        flags.add(type());
        add(flags, !link.isConnected(), "disconnected");
        addMoreFlags(flags);
        add(flags, scriptKillSent, "script_kill_sent");
        return String.join(",", flags);
    }

    void addMoreFlags(List<String> flags) {}

    static void add(List<String> flags, boolean isSet, String flag) {
        if (isSet) {
            flags.add(flag);
        }
    }
}
