package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A master that this Sentinel was told to watch, with its replicas and the other Sentinels that watch it. */
final class MonitoredMaster extends WatchedServer {
    final MasterSettings settings;
    /** The known replicas, by name. */
    final Map<String, KnownReplica> replicas = new LinkedHashMap<>();
    /** The other known Sentinels, by id. */
    final Map<String, KnownSentinel> sentinels = new LinkedHashMap<>();
    /** Enough Sentinels find it down: the opinion of the quorum. */
    boolean objectivelyDown;

    long objectivelyDownSince;
    /** Epoch of the failover that gave the master its present address: the greater one wins where Sentinels disagree. */
    long configEpoch;
    /** The Sentinel that this one voted for in its {@link #leaderEpoch}, to lead a failover of this master; empty for none. */
    String leader = "";

    long leaderEpoch;
    /** The failover that this Sentinel is running; null if there is none. */
    @Nullable
    Failover failover;
    /** When a failover was last begun here, or another Sentinel got our vote to begin one. */
    long lastAttemptAt;

    boolean delayLogged;

    /** The address that {@link DiscoveryReports} has seen last; null before. */
    @Nullable
    InstanceAddress reportedAddress;

    /** When a new run id revealed a restart of the master, which may still be loading; 0 once it answers PONG. */
    long rebootedAt;

    MonitoredMaster(String name, InstanceAddress address, InstanceLink link, MasterSettings settings, long now) {
        super(name, address, link, true, now);
        this.settings = settings;
    }

    @Override
    MonitoredMaster master() {
        return this;
    }

    @Override
    String type() {
        return "master";
    }

    /** The address given to clients: that of the promoted replica as soon as it reports the master role. */
    InstanceAddress currentAddress() {
        Failover running = failover;
        KnownReplica promoted = running == null || !running.isPromotionSeen() ? null : running.promoted();
        return promoted == null ? address : promoted.address;
    }

    @Override
    void addMoreFlags(List<String> flags) {
        add(flags, failover != null, "failover_in_progress");
        add(flags, failover != null && failover.isForced(), "force_failover");
        add(flags, failover != null && failover.isCoordinated(), "coordinated_failover");
    }
}
