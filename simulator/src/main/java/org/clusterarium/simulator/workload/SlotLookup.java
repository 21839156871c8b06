package org.clusterarium.simulator.workload;

import io.lettuce.core.api.async.RedisAsyncCommands;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;

/** Discovers which node to write to for each slot, as a cluster or Sentinel client does. */
@FunctionalInterface
interface SlotLookup {
    /** Asks the known nodes; answers go to the routes. Never blocks. */
    void refresh(ProbeRoutes routes, ProbeConnections connections);

    /** A lookup that sends CLUSTER SLOTS to every known node. */
    static SlotLookup inCluster() {
        LookupThrottle throttle = new LookupThrottle(System::nanoTime);
        return (routes, connections) -> {
            for (String node : routes.known()) {
                RedisAsyncCommands<String, String> commands = connections.to(node);
                if (commands != null) {
                    throttle.askIfDue(node, () -> commands.clusterSlots().thenAccept(routes::learn));
                }
            }
        };
    }

    /**
     * A lookup that asks the Sentinels for each master's address. Each master gets an equal share of the slots.
     *
     * @param names the names of the masters
     */
    static SlotLookup throughSentinels(List<NodeAddress> sentinels, List<String> names) {
        return (routes, connections) -> {
            for (NodeAddress sentinel : sentinels) {
                for (int i = 0; i < names.size(); i++) {
                    SlotRange share = ProbeKeys.share(i, names.size());
                    connections.askSentinel(sentinel.hostAndPort(), names.get(i), master -> {
                        if (master instanceof InetSocketAddress at) {
                            routes.assign(share, at.getHostString() + ":" + at.getPort());
                        }
                    });
                }
            }
        };
    }

    /**
     * A lookup that asks every server for its role. A server that starts later is a master before it joins, so it also needs a replication offset.
     *
     * @param servers those that exist at the time of the call
     */
    static SlotLookup byRole(Supplier<List<NodeAddress>> servers) {
        List<NodeAddress> first = servers.get();
        return (routes, connections) -> {
            for (NodeAddress server : servers.get()) {
                RedisAsyncCommands<String, String> commands = connections.to(server.hostAndPort());
                if (commands != null) {
                    commands.role().thenAccept(role -> {
                        if ("master".equals(role.getFirst())
                                && (first.contains(server) || role.get(1) instanceof Long offset && offset > 0)) {
                            routes.assign(ProbeKeys.share(0, 1), server.hostAndPort());
                        }
                    });
                }
            }
        };
    }
}
