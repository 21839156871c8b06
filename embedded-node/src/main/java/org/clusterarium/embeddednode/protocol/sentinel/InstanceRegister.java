package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.core.HostFacts;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.jspecify.annotations.Nullable;

/** The registry of monitored instances: adds and removes masters, replicas and Sentinels, and resolves their host names. */
final class InstanceRegister {
    private final SentinelContext sentinel;
    private final HostFacts host;

    InstanceRegister(SentinelContext sentinel, HostFacts host) {
        this.sentinel = sentinel;
        this.host = host;
    }

    /**
     * The address of a host, which may be a name with {@code resolve-hostnames yes}.
     *
     * @return null if it is neither an IP address nor a name that is allowed and has an address now
     */
    @Nullable
    InstanceAddress resolved(String name, int port) {
        if (IpText.normalised(name) != null) {
            return new InstanceAddress(name, name, port);
        }
        String ip = sentinel.state.settings.resolveHostnames ? host.addressOf(name) : null;
        return ip == null ? null : new InstanceAddress(name, ip, port);
    }

    /** Resolves a host name as {@link #resolved} does. A name without an address is kept, since it may get one later. */
    @Nullable
    InstanceAddress resolvedOrName(String name, int port) {
        InstanceAddress address = resolved(name, port);
        return address == null && sentinel.state.settings.resolveHostnames && !name.isEmpty()
                ? new InstanceAddress(name, name, port)
                : address;
    }

    /** Retries resolving a host name that had no address. */
    void resolveAgain(Instance instance) {
        InstanceAddress address = instance.address;
        if (address.ip().equals(address.host()) && IpText.normalised(address.ip()) == null) {
            InstanceAddress found = resolved(address.host(), address.port());
            if (found != null) {
                instance.address = found;
            }
        }
    }

    MonitoredMaster addMaster(String name, InstanceAddress address, int quorum) {
        long now = sentinel.now();
        MasterSettings settings = new MasterSettings(quorum, sentinel.state.timings);
        MonitoredMaster master = new MonitoredMaster(name, address, new InstanceLink(now), settings, now);
        sentinel.state.masters.put(name, master);
        return master;
    }

    void removeMaster(MonitoredMaster master) {
        forgetReplicas(master);
        forgetSentinels(master);
        sentinel.connections.closeBoth(master.link);
        sentinel.state.masters.remove(master.name);
    }

    /** Adds a replica to a master; returns null if it is already known. */
    @Nullable
    KnownReplica addReplica(MonitoredMaster master, InstanceAddress address) {
        String name = sentinel.state.settings.announcedHost(address) + ":" + address.port();
        if (master.replicas.values().stream().anyMatch(known -> known.address.isSameAs(address))) {
            return null;
        }
        long now = sentinel.now();
        KnownReplica replica = new KnownReplica(name, address, new InstanceLink(now), master, now);
        master.replicas.put(name, replica);
        return replica;
    }

    void forgetReplicas(MonitoredMaster master) {
        master.replicas.values().forEach(replica -> sentinel.connections.closeBoth(replica.link));
        master.replicas.values().forEach(replica -> sentinel.discoveries.replica(replica, false));
        master.replicas.clear();
    }

    /** Adds a Sentinel to a master. If it is already known for another master, the link is shared. */
    KnownSentinel addSentinel(MonitoredMaster master, String id, InstanceAddress address) {
        long now = sentinel.now();
        InstanceLink link = sentinel.state.sentinels(id).stream()
                .filter(known -> known.address.isSameAs(address))
                .map(known -> known.link)
                .findFirst()
                .orElse(null);
        if (link == null) {
            link = new InstanceLink(now);
        } else {
            link.refCount++;
        }
        KnownSentinel added = new KnownSentinel(id, address, link, master, now);
        master.sentinels.put(id, added);
        return added;
    }

    void forgetSentinel(KnownSentinel known) {
        known.master().sentinels.remove(known.runId);
        known.link.refCount--;
        if (known.link.refCount == 0) {
            sentinel.connections.closeBoth(known.link);
        }
    }

    void forgetSentinels(MonitoredMaster master) {
        for (KnownSentinel known : List.copyOf(master.sentinels.values())) {
            forgetSentinel(known);
            sentinel.discoveries.sentinel(known.runId, Optional.empty());
        }
    }

    /** Applies the new address of a Sentinel to all other masters that it monitors. */
    void moved(KnownSentinel moved) {
        int others = 0;
        for (KnownSentinel known : sentinel.state.sentinels(moved.runId)) {
            if (!known.address.isSameAs(moved.address)) {
                forgetSentinel(known);
                addSentinel(known.master(), known.runId, moved.address);
                others++;
            }
        }
        if (others > 0) {
            sentinel.events.notice("+sentinel-address-update", moved, others + " additional matching instances");
        }
    }

    /** Resets the state of a master and forgets its replicas, but keeps its configuration and the other Sentinels. */
    void resetMaster(MonitoredMaster master) {
        long now = sentinel.now();
        forgetReplicas(master);
        sentinel.connections.closeBoth(master.link);
        master.link.reset(now);
        master.link.triedAt = 0;
        master.forgetProcess(true, now);
        master.subjectivelyDown = false;
        master.subjectivelyDownSince = 0;
        master.objectivelyDown = false;
        master.objectivelyDownSince = 0;
        master.scriptKillSent = false;
        master.rebootedAt = 0;
        master.leader = "";
        master.failover = null;
        master.lastAttemptAt = 0;
        master.delayLogged = false;
    }
}
