package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.protocol.bus.BusAddress;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.model.topology.NodeAddress;

/** Ten times a second: applies CONFIG SET changes to our own entry in the node table ({@code clusterUpdateMyself*}). */
final class MyselfTimer {
    private final ClusterState state;

    MyselfTimer(ClusterState state) {
        this.state = state;
    }

    void run() {
        KnownNode myself = state.myself;
        myself.set(BusFlags.NOFAILOVER, state.config(Directives.CLUSTER_REPLICA_NO_FAILOVER));
        String announcedIp = state.config(Directives.CLUSTER_ANNOUNCE_IP);
        String ip = announcedIp.isEmpty() ? myself.address.ip() : announcedIp;
        BusAddress address = new BusAddress(ip, clientPort(), plaintextPort(), busPort());
        String hostname = state.config(Directives.CLUSTER_ANNOUNCE_HOSTNAME);
        String nodename = state.config(Directives.CLUSTER_ANNOUNCE_HUMAN_NODENAME);
        boolean changed = !address.equals(myself.address)
                || !hostname.equals(myself.hostname)
                || !nodename.equals(myself.nodename);
        if (changed) {
            myself.address = address;
            myself.hostname = hostname;
            myself.nodename = nodename;
            state.todo.save();
        }
    }

    private int clientPort() {
        long announced = state.config(
                announcesTlsPort() ? Directives.TLS.clusterAnnouncePort : Directives.CLUSTER_ANNOUNCE_PORT);
        return announced != 0 ? (int) announced : ownPort();
    }

    /** 0 unless the cluster uses TLS. */
    private int plaintextPort() {
        return state.config(Directives.TLS.cluster)
                ? state.config(announcesTlsPort() ? Directives.CLUSTER_ANNOUNCE_PORT : Directives.PORT)
                        .intValue()
                : 0;
    }

    private boolean announcesTlsPort() {
        return state.config(Directives.TLS.cluster) && state.config(Directives.TLS.clusterAnnouncePort) != 0;
    }

    private int ownPort() {
        return Directives.TLS.portFor(Directives.TLS.cluster, state.env.config());
    }

    private int busPort() {
        long announced = state.config(Directives.CLUSTER_ANNOUNCE_BUS_PORT);
        long configured = state.config(Directives.CLUSTER_PORT);
        if (announced != 0) {
            return (int) announced;
        }
        return (int) (configured != 0 ? configured : ownPort() + NodeAddress.BUS_PORT_OFFSET);
    }
}
