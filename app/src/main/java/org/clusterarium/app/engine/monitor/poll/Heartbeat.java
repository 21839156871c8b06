package org.clusterarium.app.engine.monitor.poll;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Asks each server for its state between the polls of a deployment that no view shows. A heartbeat is much cheaper than a poll: it reads no CLUSTER NODES and makes
 * no snapshot. It detects that a server has stopped or refuses writes, that a master may be cut off from its replicas, or that roles or the cluster state have changed. Not thread-safe.
 */
final class Heartbeat {
    private static final NodeCommand INFO = NodeCommand.of("INFO");
    private static final List<NodeCommand> CLUSTER_NODE_COMMANDS = List.of(INFO, NodeCommand.of("CLUSTER", "INFO"));

    /** Beginnings of the fields that stay the same while nothing happens. */
    private static final List<String> STEADY_FIELD_PREFIXES = List.of(
            "cluster_state",
            "cluster_slots_",
            "cluster_known_nodes",
            "cluster_current_epoch",
            "run_id",
            "role",
            "master_host",
            "master_port",
            "master_link_status",
            "connected_slaves",
            "min_slaves_good_slaves");

    private final ClusterGateway gateway;
    private final Time time;
    private Map<NodeAddress, State> last = Map.of();

    private record State(Map<String, String> fields, Set<WriteObstacle> obstacles, boolean hasLateReplica) {}

    Heartbeat(ClusterGateway gateway, Time time) {
        this.time = time;
        this.gateway = gateway;
    }

    /** Whether all servers reply in time, with the same state as at the last heartbeat. Blocks for at most {@code timeout}. */
    boolean isSteady(Collection<NodeObservation> servers, Duration timeout) {
        // force a poll if a server uses min-replicas-to-write: INFO does not show how many replicas it asks for.
        // Nor does it show whether a failed snapshot stops writes
        if (servers.stream()
                .map(NodeObservation::info)
                .anyMatch(info -> info.goodReplicas() >= 0 || info.obstacles().contains(WriteObstacle.SNAPSHOT))) {
            return false;
        }
        Map<NodeAddress, State> current = new ConcurrentHashMap<>();
        time.awaitAtMost(
                timeout,
                CompletableFuture.allOf(servers.stream()
                                .map(server -> ask(server, current))
                                .toArray(CompletableFuture[]::new))
                        .exceptionally(malformed -> null));
        Map<NodeAddress, State> before = last;
        last = Map.copyOf(current);
        return last.size() == servers.size()
                && last.equals(before)
                && last.values().stream()
                        .noneMatch(state ->
                                state.hasLateReplica() || state.obstacles().contains(WriteObstacle.CLIENTS_WAIT));
    }

    /** Call this when a poll has seen a change. Otherwise a return to the state of the last heartbeat would look like no change. */
    void forget() {
        last = Map.of();
    }

    private CompletableFuture<Void> ask(NodeObservation server, Map<NodeAddress, State> states) {
        return gateway.sendAll(
                        server.address(), server.shape().has(Capability.BUS) ? CLUSTER_NODE_COMMANDS : List.of(INFO))
                .thenAccept(replies -> {
                    if (replies.stream().allMatch(NodeReply::answered)) {
                        states.put(
                                server.address(),
                                state(replies.stream().map(InfoReply::of).toList()));
                    }
                })
                .toCompletableFuture();
    }

    private static State state(List<InfoReply> replies) {
        Map<String, String> fields = new HashMap<>();
        replies.forEach(reply -> fields.putAll(reply.fields()));
        fields.keySet().removeIf(name -> STEADY_FIELD_PREFIXES.stream().noneMatch(name::startsWith));
        Set<WriteObstacle> obstacles =
                new HashSet<>(NodeInfo.of(replies.getFirst()).obstacles());
        if (!mayBePaused(replies.getFirst())) {
            obstacles.remove(WriteObstacle.CLIENTS_WAIT);
        }
        return new State(fields, obstacles, replies.getFirst().hasLateReplica());
    }

    /**
     * Whether blocked clients may wait for the end of CLIENT PAUSE WRITE. Workers that wait for jobs come and go all the time. They wait for keys, which servers
     * count since 7.2, and most of them have a timeout.
     */
    private static boolean mayBePaused(InfoReply info) {
        return info.number("total_blocking_keys").orElse(0) == 0
                && info.number("clients_in_timeout_table").orElse(1) == 0;
    }
}
