package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.jspecify.annotations.Nullable;

/** Tells observers which Sentinels, replicas and masters this Sentinel knows, and which hello message or INFO reply has told it. It changes nothing. */
final class DiscoveryReports {
    private final ServerEnvironment server;
    private final SentinelState state;
    private boolean hasStarted;

    DiscoveryReports(ServerEnvironment server, SentinelState state) {
        this.server = server;
        this.state = state;
    }

    /** Call it once the configuration is read: what a Sentinel knew before its start is no news. */
    void start() {
        hasStarted = NodeId.isValid(state.myId);
        state.masters.values().forEach(master -> master(master, Optional.empty()));
    }

    /** @param via the server on whose channel the message came; null if another Sentinel has sent it to this one */
    Optional<Carrier> carrier(HelloMessage hello, @Nullable Instance via) {
        return Optional.of(hello.id())
                .filter(NodeId::isValid)
                .map(id -> new Carrier.Hello(
                        new NodeId(id),
                        Optional.ofNullable(via).map(one -> id(one.address)),
                        AddressId.of(new NodeAddress(hello.masterHost(), hello.masterPort(), 0)),
                        hello.currentEpoch(),
                        hello.configEpoch()));
    }

    /** Reports whether another Sentinel is known now, for any master. */
    void sentinel(String id, Optional<Carrier> carrier) {
        if (NodeId.isValid(id)) {
            report(NewsKind.SENTINEL, new NodeId(id), !state.sentinels(id).isEmpty(), carrier);
        }
    }

    /** Reports the replicas that a master's INFO has added. */
    void found(MonitoredMaster master, List<InstanceAddress> listed, List<KnownReplica> added) {
        for (KnownReplica replica : added) {
            report(
                    NewsKind.REPLICA,
                    id(replica.address),
                    true,
                    Optional.of(new Carrier.Info(
                            id(master.address), listed.stream().map(this::id).toList())));
        }
    }

    void replica(KnownReplica replica, boolean isKnown) {
        report(NewsKind.REPLICA, id(replica.address), isKnown, Optional.empty());
    }

    /** Reports it if clients are sent to another address than at the last call. */
    void master(MonitoredMaster master, Optional<Carrier> carrier) {
        InstanceAddress former = master.reportedAddress;
        InstanceAddress current = master.currentAddress();
        master.reportedAddress = current;
        if (former != null && !former.isSameAs(current)) {
            report(NewsKind.MASTER, id(former), false, Optional.empty());
            report(NewsKind.MASTER, id(current), true, carrier);
        }
    }

    private void report(NewsKind kind, NodeId subject, boolean holds, Optional<Carrier> carrier) {
        if (hasStarted) {
            server.emit(new Effect.Trace(
                    new BeliefChanged(server.nowMicros(), new NodeId(state.myId), kind, subject, holds, carrier)));
        }
    }

    private NodeId id(InstanceAddress address) {
        return AddressId.of(new NodeAddress(state.settings.announcedHost(address), address.port(), 0));
    }
}
