package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Another Sentinel that watches the same master, found by its hello messages. One that watches several masters is known once for each. */
final class KnownSentinel extends Instance {
    private final MonitoredMaster master;
    long helloReceivedAt;
    /** Whether its last reply reported the master as down. A reply is valid for five seconds. */
    boolean saysMasterDown;

    long answeredAt;
    /** The connection with a pending IS-MASTER-DOWN-BY-ADDR request; null if none is pending. */
    @Nullable
    ServerConnection askedOn;

    /** The Sentinel that it voted for in its {@link #votedEpoch}; empty for none. */
    String votedLeader = "";

    long votedEpoch;

    KnownSentinel(String id, InstanceAddress address, InstanceLink link, MonitoredMaster master, long now) {
        super(id, address, link);
        this.master = master;
        this.runId = id;
        this.helloReceivedAt = now;
    }

    @Override
    MonitoredMaster master() {
        return master;
    }

    @Override
    String type() {
        return "sentinel";
    }

    @Override
    void addMoreFlags(List<String> flags) {
        add(flags, saysMasterDown, "master_down");
    }
}
