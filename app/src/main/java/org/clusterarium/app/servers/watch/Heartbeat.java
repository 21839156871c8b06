package org.clusterarium.app.servers.watch;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Asks each server one short question between the polls of a deployment that no view shows. A heartbeat costs a small part of a poll, and tells within a
 * second that a server has stopped, or that roles or the state of the cluster have changed. One thread at a time.
 */
final class Heartbeat {
    private static final NodeCommand OF_MEMBERS = NodeCommand.of("CLUSTER", "INFO");
    private static final NodeCommand OF_OTHERS = NodeCommand.of("INFO", "replication");
    /** Beginnings of the lines that stay the same while nothing happens. */
    private static final List<String> STEADY = List.of(
            "cluster_state",
            "cluster_slots_",
            "cluster_known_nodes",
            "cluster_current_epoch",
            "role",
            "master_host",
            "master_port",
            "master_link_status",
            "connected_slaves");

    private final ClusterGateway gateway;
    private Map<NodeAddress, List<String>> last = Map.of();

    Heartbeat(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Whether all servers answer in time, and say what they said at the last heartbeat. Blocks for at most {@code patience}. */
    boolean isSteady(Collection<NodeObservation> servers, Duration patience) {
        Map<NodeAddress, List<String>> said = new ConcurrentHashMap<>();
        CompletableFuture.allOf(servers.stream()
                        .map(server -> gateway.send(
                                        server.address(), server.shape().has(Capability.BUS) ? OF_MEMBERS : OF_OTHERS)
                                .thenAccept(reply -> {
                                    if (reply.answered()) {
                                        said.put(server.address(), steadyLines(reply));
                                    }
                                })
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        Map<NodeAddress, List<String>> before = last;
        last = Map.copyOf(said);
        return last.size() == servers.size() && last.equals(before);
    }

    /** The text is only compared, so it needs no cleaning. */
    private static List<String> steadyLines(NodeReply reply) {
        List<String> lines = new ArrayList<>();
        if (reply instanceof NodeReply.Text text) {
            for (String line : new String(text.bytes(), StandardCharsets.ISO_8859_1).split("\n")) {
                for (String start : STEADY) {
                    if (line.startsWith(start)) {
                        lines.add(line);
                    }
                }
            }
        }
        return lines;
    }
}
